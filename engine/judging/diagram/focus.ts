import type { Message } from '../../core/data.ts'
import type { Millis } from '../../core/time.ts'
import type { TracedReport } from '../../core/trace.ts'
import type { CallsFigure, FailureDiagram, MeasurementFigure, StateFigure } from './failure-diagram.ts'

/** Selects packets. An element of `evidence.sent` or of `sent(evidence)` selects itself. */
export interface PacketPattern {
  /** A message type, or the fields that the message has. */
  readonly message: string | Message | (Message & { readonly [field: string]: unknown })
  readonly to?: number | undefined
  /** The event whose handler sent the packet, or should have. Defaults to the violation's `at`. */
  readonly cause?: number | undefined
}

/**
 * A value to look for in a node's state, under the noun that describes it: `{ piece: 14 }` or `{ rumor: 'm0' }`.
 * `{ node: 3 }` looks for that node's address, and `{ node: 3, piece: 14 }` for the piece in that node's entry.
 */
export type Item = { readonly [noun: string]: string | number }

/** What a violation points at in its diagram. Without any of this, the diagram shows the causal chain of `at`. */
export interface Pointers {
  /** A packet or a message type. It's marked as wrong if the handler sent it, and as missing if it didn't. */
  readonly packet?: PacketPattern | string | undefined
  /** A report or its name, which is marked in the same way. A name selects the handler's last report with it. */
  readonly report?: Pick<TracedReport, 'event' | 'detail'> | string | undefined
  /** Replaces the default words on a wrong packet, a wrong report, or the event, as in `sent back`. */
  readonly mark?: string | undefined
  /** Replaces the note on the line that made a wrong report, if a stand-in reported on the student's behalf. */
  readonly lineNote?: string | undefined
  /** The timing is wrong. Draws the timer that fired at `at`, or those still pending, and marks the `setTimer` call. */
  readonly timer?: boolean | undefined
  /** When a missing packet or report was due, if that's later than the event `at`. */
  readonly due?: Millis | undefined
  /**
   * The student's method that made the decision, such as `#pick` or `TokenBucket.take`, if another one only carries it
   * out. Use null to mark no line.
   */
  readonly method?: string | null | undefined
  /** If a helper with several callers sent the packet or made the report, marks the call to that helper instead. */
  readonly blamesCaller?: boolean | undefined
  /** Other nodes to draw, most important first. The marked event's node and the packet's receiver are always drawn. */
  readonly nodes?: readonly number[] | undefined
  /** The order of the columns, such as a message's path. Nodes that aren't listed follow, by index. */
  readonly nodeOrder?: readonly number[] | undefined
  /** A node that was left out, and a few words for it, such as `never dialed`. */
  readonly neglected?: { readonly node: number; readonly mark: string } | undefined
  /** Earlier events that explain the failure, most important first. */
  readonly related?: readonly (number | undefined)[] | undefined
  /** Use false to draw only the marked event, its sender, and the events that the other pointers name. */
  readonly background?: boolean | undefined
  /** The only fields that labels show after an item's name, such as `['ttl']`. A name also finds a nested field. */
  readonly fields?: readonly string[] | undefined
  /**
   * The state to show, as parts of its names: `['attempt']` selects `#attempts`, and `timers` and `storage` select the
   * host's. Use `[]` for none. If the student has no such field, the default selection applies.
   */
  readonly state?: readonly string[] | undefined
  /** Shows the last change to this item in the node's state before the marked event. */
  readonly about?: Item | undefined
  /** The node should have removed the item in `about`, so the failure also says where it's still kept. */
  readonly isStale?: boolean | undefined
  /**
   * Nothing followed the marked event, so the rest of the run is searched too: for a change to the item in `about`, and
   * for the end of a timer that never fired. `stalledAt` sets this.
   */
  readonly isStalled?: boolean | undefined
  /** The node acts as if it had forgotten this item. If it removed the item from its state, that gets the mark. */
  readonly forgot?: Item | undefined
  /** Two values in the same format. Their difference is highlighted. */
  readonly comparison?: FailureDiagram['comparison'] | undefined
  /** Replaces the sequence diagram or the table of calls. */
  readonly figure?: StateFigure | undefined
  /** Charts a value against its limit instead of drawing messages. */
  readonly measured?: Omit<MeasurementFigure, 'kind' | 'bound'> | undefined
  /** The headline. Without one, `expected` and `happened` are shown as written. */
  readonly sentence?: FailureDiagram['sentence'] | undefined
}

/** Everything that a check knows about a failure's diagram. The rest comes from repeating the run. */
export interface Focus extends Pointers {
  /** Replaces `on a network of 6 nodes`. */
  readonly setting?: string
  /** For a check that calls the code directly, what to show in place of each address in the code's state. */
  readonly addressNames?: { readonly [address: number]: string }
  /** The event whose handler threw. */
  readonly thrownIn?: number
  readonly nodeNames?: readonly string[]
  readonly nodeRoles?: readonly string[]
  /** A field whose declaration gets the mark, and the mark's text. */
  readonly field?: { readonly name: string; readonly note: string }
  readonly calls?: CallsFigure & { readonly position: number; readonly total: number }
}
