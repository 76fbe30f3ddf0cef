import { describe } from './errors.ts'
import { areSameBytes, isBytes, lengthOf } from './typed-array.ts'

/**
 * What may cross a boundary (a message, a command, a report, a stored value): what JSON can say, plus byte arrays.
 * No undefined, no NaN or infinity, no class instances, no getters, no cycles.
 */
export type Data = null | boolean | number | string | Uint8Array | readonly Data[] | { readonly [key: string]: Data }

/** What a protocol sends. Messages of one protocol are told apart by `type`; all other fields are {@link Data}. */
export interface Message {
  readonly type: string
}

/** What a person or a scenario tells a protocol to do: publish, put, lookup … All other fields are {@link Data}. */
export interface Command {
  readonly type: string
}

/** Deeper values than this are refused, cycles with them. */
export const maxDepth = 32

/** One value may hold at most this many values and bytes in all. */
export const maxDataSize = 1 << 20

/** Thrown for a value that is not {@link Data}. The message names the place: `message.peers[3].id`. */
export class NotPlainData extends TypeError {
  override readonly name = 'NotPlainData'
}

/** A deep copy of plain data. Throws {@link NotPlainData} for anything else; runs no code of the value's. */
export function copyData<T>(value: T, name: string): T {
  return copy(value, { name, keys: [], left: maxDataSize }) as T
}

/** Like {@link copyData}, for a message or a command: an object that a string `type` tells apart. */
export function copyTyped<T extends Message | Command>(value: T, name: string): T {
  const copied = copyData(value, name) as T | null
  if (typeof copied === 'object' && copied !== null && typeof (copied as Partial<T>).type === 'string') return copied
  throw new NotPlainData(`${name} is ${describe(value)}; it must be an object whose type is a string`)
}

/** The path of the first difference between two plain values (`.ttl: 4 → 3`), or undefined when they are equal. */
export function firstDifference(before: unknown, after: unknown, path = ''): string | undefined {
  const found = differenceBelow(before, after)
  return found && `${path + found.path || 'the value'}: ${describe(found.before)} → ${describe(found.after)}`
}

interface Difference {
  readonly path: string
  readonly before: unknown
  readonly after: unknown
}

/**
 * Nearly always there is none, so its path is put together only on the way back. It uses no iterators, because a student's
 * code in the same realm can replace them.
 */
function differenceBelow(before: unknown, after: unknown): Difference | undefined {
  if (Object.is(before, after)) return undefined
  const bothObjects = typeof before === 'object' && before !== null && typeof after === 'object' && after !== null
  if (!bothObjects || shapeOf(before) !== shapeOf(after)) return { path: '', before, after }
  if (isBytes(before) && areSameBytes(before, after as Uint8Array)) return undefined
  const keys = keysOfBoth(before, after)
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!
    const found = differenceBelow(fieldOf(before, key), fieldOf(after, key))
    if (found !== undefined) return { ...found, path: (Array.isArray(before) ? `[${key}]` : `.${key}`) + found.path }
  }
  return undefined
}

function keysOfBoth(before: object, after: object): readonly string[] {
  const keys = Object.keys(before)
  Object.keys(after).forEach((key) => Object.hasOwn(before, key) || keys.push(key))
  return keys
}

function shapeOf(value: object): 'array' | 'bytes' | 'object' {
  if (Array.isArray(value)) return 'array'
  return isBytes(value) ? 'bytes' : 'object'
}

function fieldOf(value: object, key: string): unknown {
  return (value as Record<string, unknown>)[key]
}

/** A copy while it is made. */
interface Copying {
  /** Of the whole value. */
  readonly name: string
  /** Lead from there to the value at hand: numbers in arrays, strings in objects. */
  readonly keys: (string | number)[]
  /** How many values and bytes may still come. */
  left: number
}

function refuse({ name, keys }: Copying, problem: string): never {
  const path = keys.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')
  throw new NotPlainData(`${name}${path} ${problem}`)
}

function copy(value: unknown, at: Copying): Data {
  spend(at, 1)
  switch (typeof value) {
    case 'boolean':
      return value
    case 'string':
      spend(at, value.length)
      return value
    case 'number':
      return Number.isFinite(value) ? value : refuse(at, `is ${value}; numbers must be finite`)
    case 'object':
      if (value === null) return null
      if (at.keys.length >= maxDepth) refuse(at, `is nested deeper than ${maxDepth} levels, or in a cycle`)
      if (Array.isArray(value)) return copyArray(value, at)
      return isBytes(value) ? copyBytes(value, at) : copyObject(value, at)
    case 'undefined':
      return refuse(at, 'is undefined; leave the field out, or use null')
    default:
      return refuse(at, `is ${describe(value)}; only plain data can be sent`)
  }
}

function spend(at: Copying, amount: number): void {
  at.left -= amount
  if (at.left < 0) refuse(at, `is past the limit of ${maxDataSize} values and bytes in all`)
}

function copyArray(value: readonly unknown[], at: Copying): Data {
  if (value.length > at.left) refuse(at, `has ${value.length} items, over the limit`)
  const result: Data[] = []
  for (let i = 0; i < value.length; i++) result.push(copyField(value, i, at))
  return result
}

function copyObject(value: object, at: Copying): Data {
  const prototype: unknown = Object.getPrototypeOf(value)
  // An object of another realm has that realm's Object.prototype, whose own prototype is null too.
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    refuse(at, `is ${kindOf(value)}; send a plain object or an array instead`)
  const result: Record<string, Data> = {}
  // Reflect.ownKeys would give both kinds of keys, and take five times as long.
  if (Object.getOwnPropertySymbols(value).length > 0) refuse(at, 'has a symbol as a key; keys must be strings')
  const keys = Object.getOwnPropertyNames(value)
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!
    if (key === '__proto__') refuse(at, 'has a key named __proto__')
    result[key] = copyField(value, key, at)
  }
  return result
}

/** Reads a field without running a getter, so that a value cannot change between two reads. */
function copyField(value: object, key: string | number, at: Copying): Data {
  at.keys.push(key)
  const property = Object.getOwnPropertyDescriptor(value, key)
  if (property === undefined) refuse(at, 'is a hole in an array')
  if (!('value' in property)) refuse(at, 'is a getter; only plain values can be sent')
  const copied = copy(property.value, at)
  at.keys.pop()
  return copied
}

function copyBytes(value: Uint8Array, at: Copying): Uint8Array {
  spend(at, lengthOf(value))
  return new Uint8Array(value)
}

/** `a Map`, as far as that is known without running code of the value's. */
function kindOf(value: object): string {
  const constructor: unknown = Object.getOwnPropertyDescriptor(
    Object.getPrototypeOf(value) as object,
    'constructor',
  )?.value
  const name: unknown =
    typeof constructor === 'function' ? Object.getOwnPropertyDescriptor(constructor, 'name')?.value : ''
  return typeof name === 'string' && name !== '' ? `a ${name}` : 'an instance of a class'
}
