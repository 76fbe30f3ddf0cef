import type { PictureRun } from '@peerlab/ui/pictures'

/** The node that runs the student's code, and the ones that the test plays. */
export const listener = 1
export const dialers = [3, 5, 7, 9]

export function hasReplied(run: PictureRun, node: number, type: string): boolean {
  return run.packets(type, listener).some(({ to }) => to === node)
}
