/** This code shares a realm with the submission, so it avoids array iterators, which the submission could replace. */
import { isBytes } from '../../core/typed-array.ts'
import {
  stateLimits,
  storageName,
  type NodeState,
  type StateCollection,
  type StateSize,
  type StateValue,
} from './node-state.ts'
import {
  byteLengthOf,
  classNameOf,
  hasContents,
  isOpaque,
  Placeholder,
  readContents,
  readVariables,
} from './read-object.ts'

export interface InspectedNode {
  readonly protocol: object
  readonly storage: object
  /** Labels for the objects that belong to the runtime, such as the host. We don't look inside these. */
  readonly runtime: ReadonlyMap<unknown, string>
  /** Returns the variables that a closure has captured, or a built-in part's state. Only the debugger provides this. */
  readonly capturedBy?: ((object: object) => readonly Variable[]) | undefined
}

type Variable = readonly [name: string, value: unknown]

/** A collection whose entries haven't been copied yet. */
interface Pending {
  readonly object: object
  readonly copy: { -readonly [K in keyof StateCollection]: StateCollection[K] }
  readonly parent: Pending | undefined
  readonly depth: number
  readonly captured: readonly Variable[]
  /** The variables that already appear under this object or one of its methods. */
  readonly listed: Variable[]
}

/** 64 bytes are enough for a key or a signature. */
const defaultLengths = { bytes: 64, text: stateLimits.textLength }

/** The debugger can expand a long value, and its snapshots don't have to cross a process boundary. */
const debuggerLengths = { bytes: 1024, text: 10_000 }

/**
 * Copies breadth-first, so that one huge field can't crowd out the others.
 *
 * @param root The object to copy into `fields`.
 */
export function snapshotState({ protocol, storage, runtime, capturedBy }: InspectedNode, root = protocol): NodeState {
  const lengths = capturedBy === undefined ? defaultLengths : debuggerLengths
  // Most closures capture the node or its host, which would only add noise.
  const capturedState = (object: object): readonly Variable[] =>
    capturedBy?.(object).filter((variable) => variable[1] !== protocol && !runtime.has(variable[1])) ?? []
  const queue: Pending[] = []
  const enqueue = (object: object, parent?: Pending): StateCollection => {
    const copy: Pending['copy'] = { kind: 'object', name: '', size: 0, entries: [] }
    const captured = unlistedState(object, parent)
    if (typeof object === 'function') captured.forEach((variable) => parent?.listed.push(variable))
    queue.push({ object, copy, parent, depth: parent === undefined ? 0 : parent.depth + 1, captured, listed: [] })
    return copy
  }
  // The methods of an object that a factory returns share their variables, so we list each of them once.
  const unlistedState = (object: object, parent: Pending | undefined): readonly Variable[] => {
    if (typeof object !== 'function' || parent?.copy.kind !== 'object') return capturedState(object)
    const isListed = (variable: Variable): boolean =>
      parent.listed.some((each) => each[0] === variable[0] && each[1] === variable[1])
    return capturedState(object).filter((variable) => !isListed(variable))
  }
  const copyValue = (value: unknown, parent: Pending): StateValue => {
    const isClosure = typeof value === 'function' && unlistedState(value, parent).length > 0
    if (!isClosure && !hasContents(value)) return copyPrimitive(value, lengths.text)
    if (value === protocol && root !== protocol) return text('(this node)')
    const isExposed = isClosure || capturedState(value).length > 0
    const label = runtime.get(value) ?? (isExposed ? undefined : describeOpaque(value, lengths.bytes))
    if (label !== undefined) return text(label)
    for (let ancestor: Pending | undefined = parent; ancestor !== undefined; ancestor = ancestor.parent)
      if (ancestor.object === value) return text(`(circular reference to ${ancestor.copy.name || 'a parent'})`)
    return enqueue(value, parent)
  }

  const state = { fields: enqueue(root), variables: enqueue(variablesOf(root)), storage: enqueue(storage) }
  let remaining: number = stateLimits.entries
  for (let next = 0; next < queue.length; next++) {
    const pending = queue[next]!
    const { object, copy, depth, captured, listed } = pending
    try {
      const limit = depth >= stateLimits.depth ? 0 : Math.min(remaining, stateLimits.entriesPerCollection)
      const isClosure = !hasContents(object)
      const { kind, size, keys, values } = readContents(object, limit, isClosure ? 'public' : 'all')
      captured.forEach((variable) => listed.push(variable))
      for (let i = 0; i < captured.length && keys.length < limit; i++) {
        keys.push(captured[i]![0])
        values.push(captured[i]![1])
      }
      const name = isClosure ? 'function' : truncate(classNameOf(object))
      const entries: [StateValue, StateValue][] = []
      remaining -= keys.length
      Object.assign(copy, { kind, size: size + captured.length, entries, name })
      keys.forEach((key, i) => entries.push([copyValue(key, pending), copyValue(values[i], pending)]))
    } catch {
      copy.name = '(unreadable)'
    }
  }
  return state
}

interface Tally {
  readonly name: string
  entries: number
  bytes: number
}

export function measureState({ protocol, storage, runtime }: InspectedNode): StateSize {
  const seen = new Set<object>()
  const stack: { readonly object: object; readonly part: Tally | undefined }[] = []
  const total = { entries: 0, bytes: 0 }
  const parts: Tally[] = []
  const count = (unit: 'entries' | 'bytes', amount: number, part: Tally | undefined): void => {
    total[unit] += amount
    if (part !== undefined) part[unit] += amount
  }
  const startPart = (name: unknown): Tally => {
    const part = { name: typeof name === 'string' ? name.slice(0, 60) : '', entries: 0, bytes: 0 }
    parts.push(part)
    return part
  }
  const visit = (value: unknown, part?: Tally): void => {
    if (typeof value === 'string') count('bytes', value.length, part)
    else if (typeof value === 'bigint') count('bytes', Math.ceil(value.toString(16).length / 2), part)
    else if (hasContents(value) && !seen.has(value) && !runtime.has(value)) {
      seen.add(value)
      stack.push({ object: value, part })
    }
  }
  visit(protocol)
  visit(variablesOf(protocol))
  visit(storage, startPart(storageName))
  while (stack.length > 0 && total.entries < stateLimits.measuredEntries) {
    const { object, part } = stack.pop()!
    try {
      if (object instanceof Placeholder) continue
      const byteLength = byteLengthOf(object)
      if (byteLength !== undefined) {
        count('bytes', byteLength, part)
        continue
      }
      const { keys, values } = readContents(object, stateLimits.measuredEntries - total.entries)
      count('entries', keys.length, part)
      keys.forEach((key) => visit(key, part))
      values.forEach((value, i) => visit(value, part ?? startPart(keys[i])))
    } catch {
      count('entries', 1, part) // An unreadable proxy counts as one entry.
    }
  }
  const weigh = ({ entries, bytes }: Tally): number => entries + bytes
  const largest = parts.filter((part) => weigh(part) > 0).sort((a, b) => weigh(b) - weigh(a))
  return { ...total, parts: largest.slice(0, stateLimits.parts) }
}

function variablesOf(protocol: object): object {
  try {
    return readVariables(protocol)
  } catch {
    return {}
  }
}

function describeOpaque(object: object, maxShownBytes: number): string | undefined {
  try {
    if (object instanceof Placeholder) return truncate(object.text)
    const length = byteLengthOf(object)
    if (length === undefined) return isOpaque(object) ? `${classNameOf(object)} (contents not available)` : undefined
    if (isBytes(object)) return describeBytes(object, length, maxShownBytes)
    return object instanceof ArrayBuffer || object instanceof DataView ? `${classNameOf(object)}(${length})` : undefined
  } catch {
    return '(unreadable)'
  }
}

/** A long array ends with a checksum, so that a change beyond the visible bytes still changes the text. */
function describeBytes(bytes: Uint8Array, length: number, maxShownBytes: number): string {
  let hex = ''
  for (let i = 0; i < length && i < maxShownBytes; i++) hex += bytes[i]!.toString(16).padStart(2, '0')
  if (length <= maxShownBytes) return `Uint8Array(${length}) ${hex}`.trimEnd()
  let checksum = 0
  for (let i = 0; i < length && i < 1 << 16; i++) checksum = (Math.imul(checksum, 31) + bytes[i]!) >>> 0
  return `Uint8Array(${length}) ${hex}… (checksum ${checksum.toString(16)})`
}

function copyPrimitive(value: unknown, textLength: number): StateValue {
  if (value === null || typeof value === 'boolean') return value
  if (typeof value === 'string') return truncate(value, textLength)
  if (typeof value === 'number') return Number.isFinite(value) ? value : text(String(value))
  if (typeof value === 'function') return text('(function)')
  return text(truncate(typeof value === 'bigint' ? `${value}n` : String(value as symbol | undefined), textLength))
}

function text(description: string): StateValue {
  return { kind: 'text', text: description }
}

function truncate(value: string, textLength: number = stateLimits.textLength): string {
  return value.length <= textLength ? value : `${value.slice(0, textLength)}… (${value.length} characters)`
}
