/** A failure as plain data, for a browser or a terminal to draw. Any string can quote the student's values. */
import type { Millis } from '../../core/time.ts'

export interface FailureDiagram {
  /** Reads as `${should}, but ${but}.` Neither part ends with punctuation, and `should` starts the sentence. */
  readonly sentence: { readonly should: string; readonly but: string }
  /** An author's plain text, which is shown as written in place of `sentence`. It can have several lines. */
  readonly headline?: string
  /** Further facts and the likely cause, as complete sentences. */
  readonly note?: string
  /** Completes "Check failed …", as in `on a network of 6 nodes (3 shown)` or `on call 4 of 29`. It can be empty. */
  readonly setting: string
  /** Omitted if there's nothing to draw, as with a missing export. */
  readonly figure?: Figure
  readonly comparison?: Comparison
  readonly earlier?: EarlierChange
  /** Omitted if the failure isn't about one handler call, or if no readable state bears on it. */
  readonly state?: HandlerState
  /** Omitted if no single place in the code is responsible. */
  readonly code?: ResponsibleCode
}

export type Figure = SequenceFigure | MeasurementFigure | CallsFigure | StateFigure

/** A figure of a node's state or data, for a failure that its messages don't explain. */
export type StateFigure = LevelFigure | SlotsFigure | RankingFigure | BytesFigure

/** Two values in the same format. They're shown one above the other, with the differences highlighted. */
export interface Comparison {
  /** What the values are, such as `The entry for "coin 3"`. */
  readonly name?: string
  readonly expected: string
  readonly actual: string
  /** Replaces `expected` and `yours`, as when the code produced both values. Each has up to 9 characters. */
  readonly labels?: { readonly expected: string; readonly actual: string }
}

/** The earlier change of state that led to the failure. */
export interface EarlierChange {
  /** A complete sentence, such as "At 3,000 ms, `onTimer` removed piece 14 from `#pending`." */
  readonly text: string
}

/** What the handler at fault saw, and what it changed. */
export interface HandlerState {
  /** The call's position in the trace, or among the calls of a check that has no simulation. */
  readonly event: number
  readonly title: string
  /** One or two short rows, most relevant first. */
  readonly rows: readonly StateRow[]
}

export interface StateRow {
  /** A field such as `#pending`, a field of the wrong output, or `timers`. */
  readonly name: string
  /** The value before the call or the crash, its size, or one entry, as in `includes "m0"`. It's empty if `change` says it all. */
  readonly value: string
  /** What the call did to it, such as `added "m0"`. */
  readonly change?: string
  /** Takes the place of `change`, as in `equal to message.ttl`. */
  readonly remark?: string
}

export interface ResponsibleCode {
  /** The file's name without its directory, such as `gossip.ts`. */
  readonly file: string
  /** Starts at 1. */
  readonly line: number
  /** The method or function that contains the line. */
  readonly method?: string
  /** What the line did, such as `Sent rumor m0 to node 1`. */
  readonly note: string
  /**
   * `entry` means that the run only shows which method was called, `decision` that the check named the method, and
   * `exception` that the line threw or never finished.
   */
  readonly kind?: 'entry' | 'decision' | 'exception'
  /** For an exception, the nearest calls in the same file that led to the line, innermost first. */
  readonly callers?: readonly { readonly method: string; readonly line: number }[]
}

/** A message sequence diagram. At most one of its events, messages, and timers has a `fault`. */
export interface SequenceFigure {
  readonly kind: 'sequence'
  /** One to three lifelines, from left to right. */
  readonly nodes: readonly DiagramNode[]
  /** One to eight rows, oldest first. */
  readonly events: readonly DiagramEvent[]
  /** Ordered by `sentAt`. */
  readonly messages: readonly DiagramMessage[]
  readonly timers?: readonly PendingTimer[]
}

export interface DiagramNode {
  /** The node's index in the run, or -1 for an address that no node has. */
  readonly node: number
  /** Such as `node 3`. */
  readonly label: string
  /** Set if the test plays this node, so it doesn't run the student's code. */
  readonly isScripted?: true
  /** How the code neglected this node, in up to 18 characters, such as `never dialed`. It needs no events. */
  readonly neglected?: string
  /** When the node was down. Without `until`, it was still down at the last row. */
  readonly downtime?: readonly { readonly from: Millis; readonly until?: Millis }[]
}

export interface DiagramEvent {
  /** The event's position in the trace, for the debugger. Omitted if the row isn't a traced event. */
  readonly event?: number
  readonly time: Millis
  /** The `node` of one of the figure's nodes. */
  readonly node: number
  /**
   * `action` is something that the test did, such as crashing the node or sending a message in its name. At a
   * `deadline`, no code ran, but something was due.
   */
  readonly kind: 'start' | 'command' | 'message' | 'timer' | 'action' | 'deadline'
  /** What happened, such as `publish m0` or `reports delivered m0`. It's empty if the arrows say it all. */
  readonly label: string
  /** How many events on these nodes were left out since the previous row, or before the first row. */
  readonly skipped: number
  /** Marks the row of the diagram's earlier change, such as `removes 14 from #pending`. */
  readonly change?: string
  /** Marks the fault in a few words, such as `reported twice`. */
  readonly fault?: string
}

export interface DiagramMessage {
  readonly from: number
  /** Equals `from` if a node sent a message to itself. */
  readonly to: number
  /** The type and the field that identifies the message, such as `rumor m0`. */
  readonly label: string
  /** Other fields, such as `ttl 32`. Leave them out if there's no room. */
  readonly detail?: string
  /** The index in `events` of the row that sent the message, or that should have. */
  readonly sentAt: number
  /** The index of the row that received it. Without one, the arrow ends just below `sentAt`. */
  readonly receivedAt?: number
  /** A `lost` message stops at a cross. A `missing` one was never sent, and is drawn hollow. */
  readonly status: 'sent' | 'lost' | 'missing'
  /** Marks the fault in a few words, such as `sent back` or `never sent`. */
  readonly fault?: string
}

/** A timer that's still pending at the last row. */
export interface PendingTimer {
  readonly node: number
  /** Such as `timer "probe"`. */
  readonly label: string
  /** The index in `events` of the row that set it, if that row is shown. */
  readonly setAt?: number
  readonly dueTime: Millis
  /** Marks the fault in a few words, such as `220 ms late`. */
  readonly fault?: string
}

/** A measurement that's on the wrong side of its limit. */
export interface MeasurementFigure {
  readonly kind: 'measurement'
  /** A capitalized name that includes the unit, such as `Packets per delivery`. */
  readonly name: string
  readonly value: number
  readonly limit: number
  /** Whether the limit is the highest or the lowest value that passes. */
  readonly bound: 'max' | 'min'
}

/** A failing function call, after up to three calls that passed. */
export interface CallsFigure {
  readonly kind: 'calls'
  /** The last one is the failure. */
  readonly calls: readonly DiagramCall[]
  /** For a function of IDs, the failing call's values in binary. */
  readonly bits?: BitRows
}

export interface DiagramCall {
  /** Formatted as source code, with long values abbreviated. */
  readonly call: string
  readonly expected: string
  readonly actual: string
  readonly passed: boolean
}

/** Up to 16 bits of each value, around the bit that decides the result. */
export interface BitRows {
  /** `bits` is a string of 0s and 1s, with the same length in every row. */
  readonly rows: readonly { readonly label: string; readonly bits: string }[]
  /** The position in the whole value of the first bit shown. It's a multiple of 8. */
  readonly offset: number
  /** The position in the whole value of the first bit that differs. Omitted if none does. */
  readonly firstDifference?: number
}

/** A quantity over time, such as the tokens in a bucket or the size of a map. */
export interface LevelFigure {
  readonly kind: 'level'
  /** A capitalized name that says whose level it is, such as `Tokens that node 4 should have`. */
  readonly name: string
  /** At least one, oldest first. Straight lines join them, so a jump takes two points with the same time. */
  readonly points: readonly { readonly time: Millis; readonly value: number }[]
  /** Up to two horizontal lines, with labels such as `burst`. */
  readonly thresholds?: readonly { readonly value: number; readonly label: string }[]
  /** Up to three rows of events under the chart, with labels of up to 10 characters, such as `refused`. */
  readonly tracks?: readonly { readonly label: string; readonly times: readonly Millis[] }[]
  /** The point at which the check failed, with a few words such as `served with 0.52 tokens`. */
  readonly fault: { readonly time: Millis; readonly value: number; readonly label: string }
}

/** `subject` is what the headline is about, `wrong` shouldn't be there, and `missing` should be there but isn't. */
export type Emphasis = 'subject' | 'wrong' | 'missing'

/** Rows of slots, such as the buckets of a table, or one bucket before and after a call. */
export interface SlotsFigure {
  readonly kind: 'slots'
  /** A capitalized name, such as `Bucket 3 of the tried table`. */
  readonly name: string
  /** One to five rows. */
  readonly rows: readonly SlotRow[]
}

export interface SlotRow {
  /** Up to 14 characters, such as `before` or `bucket 3`. */
  readonly label: string
  /** Up to 8 slots with labels, or up to 64 without. */
  readonly slots: readonly Slot[]
  /** How many more slots were left out. */
  readonly omitted?: number
  /** Marks the fault in a few words, such as `evicted a live peer`. */
  readonly fault?: string
}

export interface Slot {
  readonly label?: string
  /** A second line, such as `offline`. */
  readonly detail?: string
  readonly isEmpty?: true
  readonly emphasis?: Emphasis
}

/** Candidates in the order in which the code should prefer them, and the ones that it chose. */
export interface RankingFigure {
  readonly kind: 'ranking'
  /** A capitalized name for the values, such as `Pieces received in the last round`. */
  readonly name: string
  /** One to eight rows, best first. */
  readonly rows: readonly RankingRow[]
  /** A line below the first `count` rows, with a label such as `top 3`. */
  readonly cutoff?: { readonly count: number; readonly label: string }
}

export interface RankingRow {
  /** Such as `node 8`. */
  readonly label: string
  /** The length of the bar, which is at least 0. */
  readonly value: number
  /** Replaces the number, as in `0x1f…` or `40%`. */
  readonly valueLabel?: string
  /** What the code did with this candidate, such as `unchoked`. Omitted if it wasn't chosen. */
  readonly choice?: string
  /** Marks the row as wrong in a few words, such as `left choked`. */
  readonly fault?: string
}

/** The layout of some bytes, such as a cell or a frame. */
export interface BytesFigure {
  readonly kind: 'bytes'
  /** A capitalized name, such as `The cell that relay 1 received`. */
  readonly name: string
  /** One to three rows. */
  readonly rows: readonly ByteRow[]
}

export interface ByteRow {
  /** Up to 14 characters, such as `expected` or `yours`. */
  readonly label: string
  /** Up to six consecutive fields. */
  readonly fields: readonly ByteField[]
  /** Marks the fault in a few words, such as `67 bytes short`. */
  readonly fault?: string
}

export interface ByteField {
  /** Such as `nonce`. */
  readonly label: string
  /** In bytes. */
  readonly length: number
  /** The first few bytes or their meaning, such as `c6 e2 51…`. */
  readonly content?: string
  readonly emphasis?: Emphasis
}
