import type { Finding } from '../contract.ts'

/** Whether a failure points at something that a student can look at, such as an event, a call, a value that they chose, or a figure. */
export function hasPlace({ kind, why, call, isChoice, focus = {} }: Finding): boolean {
  const { packet, nodes = [], figure, measured, method, field } = focus
  const sentIn = typeof packet === 'object' ? packet.cause : undefined
  const pointers = [why[0], call, isChoice, sentIn, nodes[0], figure, measured, method ?? undefined, field]
  return kind !== 'failed' || pointers.some((pointer) => pointer !== undefined)
}
