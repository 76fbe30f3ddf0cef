import type { RunLink } from '@peerlab/engine'

/**
 * Returns true if a link replays a failure of the student's code. A stored link may have no failure message. We
 * recognize them by a time without a fingerprint, a combination that the player's own links don't have.
 */
export function opensDebugger({ spec, failure, playhead, fingerprint }: RunLink): boolean {
  return spec.lab !== undefined && (failure !== undefined || (playhead !== undefined && fingerprint === undefined))
}
