/** A node's memory between two events, as plain data. */
export interface NodeState {
  /** The instance's own fields, including `#private` ones if the code was compiled by Peerlab. */
  readonly fields: StateCollection
  /** The mutable module-level variables and static fields. All nodes in the same realm share them. */
  readonly variables: StateCollection
  /** The contents of `host.storage`. */
  readonly storage: StateCollection
}

/** Finite numbers, short strings, booleans, and null represent themselves. */
export type StateValue = null | boolean | number | string | StateText | StateCollection

/** A value that is described rather than copied, such as `undefined`, `12n`, a byte array, a getter, or a cycle. */
export interface StateText {
  readonly kind: 'text'
  readonly text: string
}

export interface StateCollection {
  readonly kind: 'object' | 'array' | 'map' | 'set'
  /** The name of the value's class, or an empty string for a plain object or array. */
  readonly name: string
  /** The actual number of entries. It exceeds `entries.length` if the snapshot was truncated. */
  readonly size: number
  /** The key is a field name, a map key, or the position in an array or set. */
  readonly entries: readonly (readonly [key: StateValue, value: StateValue])[]
}

/** The size of everything that is reachable from a node's fields, module-level variables, and storage. */
export interface StateSize {
  /**
   * The number of fields, array items, and Map and Set entries. An object that's referenced several times counts once.
   */
  readonly entries: number
  /** The total length of strings (in characters), typed arrays, and bigints (in bytes), including keys. */
  readonly bytes: number
  /** The largest fields and variables, and `host.storage`. An object that several of them share counts for one. */
  readonly parts?: readonly StatePart[]
}

export interface StatePart {
  readonly name: string
  readonly entries: number
  readonly bytes: number
}

export const storageName = 'host.storage'

export const stateLimits = {
  /** The maximum number of entries in one snapshot. Shallow entries take precedence over deep ones. */
  entries: 20_000,
  entriesPerCollection: 2000,
  depth: 16,
  /** Longer strings are truncated. */
  textLength: 200,
  /** `Subject.measure` stops counting at this many entries. */
  measuredEntries: 1_000_000,
  /** The most `parts` that `Subject.measure` returns. */
  parts: 12,
} as const

/** The methods that Peerlab's compilers add to each class, because reflection can't reach this state. */
export const stateReaders = { privateFields: 'peerlab:privateFields', variables: 'peerlab:variables' } as const
