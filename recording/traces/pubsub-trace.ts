import type { Millis } from '@peerlab/engine'

/** What a node of a pubsub network can note. */
export type PubsubEventKind =
  | 'publish'
  | 'deliver'
  | 'duplicate'
  | 'reject'
  | 'join'
  | 'leave'
  | 'graft'
  | 'prune'
  | 'connect'
  | 'disconnect'

/** One thing that a node noted, on its own clock. */
export interface PubsubEvent {
  /** In ms since the trace's first event. */
  readonly time: Millis
  /** Who noted it: an index into the trace's peers. */
  readonly node: number
  readonly kind: PubsubEventKind
  /** The other peer, where there is one and the trace names it; otherwise -1. */
  readonly peer: number
  /** An index into the trace's messages, or -1. */
  readonly message: number
}

/** What the nodes of a real network noted, in the order of time. */
export interface PubsubTrace {
  /** All peers that occur, as people know them (`12D3KooW…`). Those that noted something come first. */
  readonly peers: readonly string[]
  /** How many of the peers noted something. */
  readonly nodes: number
  readonly topics: readonly string[]
  /** The ids of messages, in base64. */
  readonly messages: readonly string[]
  readonly events: readonly PubsubEvent[]
  /** Most lines of a trace are about RPCs. They are only counted. */
  readonly rpcs: { readonly sent: number; readonly received: number; readonly dropped: number }
  /** From the first line to the last, in ms, by the clocks of the nodes. */
  readonly duration: Millis
  /** Says how many events were read from which kinds of files. Like the remarks, it's a sentence without a period. */
  readonly source: string
  /** Says what was skipped, corrected, or missing. */
  readonly remarks: readonly string[]
}

/** None of the files contains a trace event. The message says what's wrong with them. */
export class TraceProblem extends Error {
  override readonly name = 'TraceProblem'
}

/** Formats a count for a remark, as in "1 event" or "1,200 events". */
export function countOf(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString('en-US')} ${count === 1 ? singular : plural}`
}
