/** An event as the queue hands it out. The fields are written again for each event, so that none costs an object. */
export interface QueuedEvent {
  sequence: number
  kind: number
  /** Whose event it is: a node's index, or -1. */
  node: number
  /** The other side: the sender of a message, or -1. */
  peer: number
  /** The number of the dispatched event that brought this one about; 0 = outside. */
  cause: number
  /** The message, the timer's name, the command or the control. */
  subject: unknown
}

/**
 * Is told the nodes of events that are due soon, of some more than once, to read ahead what they will need. Its result depends
 * on all that it reads.
 */
export type Announce = (nodes: Int32Array, count: number) => number

/** So many events at most are announced at once: more would not stay in a processor's cache until they come. */
export const maxAnnounced = 8192
