import { describe } from './validation.ts'
import { areSameBytes, isBytes, lengthOf } from './typed-array.ts'

/**
 * Plain data: any JSON value, plus byte arrays. Messages, commands, reports, and stored values must all be plain data,
 * so they can't contain `undefined`, `NaN`, infinities, class instances, getters, or cycles.
 *
 * Declare the shape of such a value with `type`, because TypeScript never treats an `interface` as plain data.
 */
export type Data = null | boolean | number | string | Uint8Array | readonly Data[] | { readonly [key: string]: Data }

/** A message between peers. `type` identifies the kind of message, and every other field must be {@link Data}. */
export type Message = {
  readonly type: string
}

/**
 * An instruction from a user or a scenario to a node, such as publish, put, or lookup. `type` identifies the kind of
 * command, and every other field must be {@link Data}.
 */
export type Command = {
  readonly type: string
}

/** The maximum nesting depth of plain data. This limit also catches cycles. */
export const maxDepth = 32

/** The maximum size of plain data, where each value, byte, and string character counts as 1. */
export const maxDataSize = 1 << 20

/** The part of a value that isn't valid {@link Data}. */
export interface InvalidData {
  /** The root's name and the way to the part, such as `message.peers[3].id`. */
  readonly path: string
  /** Continues the path, as in `is a Map`. */
  readonly problem: string
  /** Set if the part is `undefined`. It's the root's field that holds it, or '' for the root, but nothing deeper. */
  readonly undefinedField?: string | undefined
}

/** Thrown when a value isn't valid {@link Data}. The message includes the path, such as `message.peers[3].id`. */
export class NotPlainData extends TypeError {
  override readonly name = 'NotPlainData'
  readonly invalid: InvalidData | undefined

  constructor(message?: string, options?: ErrorOptions & { readonly invalid?: InvalidData }) {
    super(message, options)
    this.invalid = options?.invalid
  }
}

/**
 * Validates and deep-copies plain data, without calling any getters or methods on `value`.
 *
 * @param name what to call the value in error messages
 * @throws {@link NotPlainData} if `value` isn't valid {@link Data}
 */
export function copyData<T>(value: T, name: string): T {
  return copy(value, { name, keys: [], remainingSize: maxDataSize }) as T
}

/** Like {@link copyData}, but also requires an object with a string `type`, as messages and commands have. */
export function copyTyped<T extends Message | Command>(value: T, name: string): T {
  const copied = copyData(value, name) as T | null
  if (typeof copied === 'object' && copied !== null && typeof (copied as Partial<T>).type === 'string') return copied
  throw new NotPlainData(`${name} is ${describe(value)}; it must be an object with a string "type" field`)
}

/**
 * Describes the first difference between two plain values, such as `.ttl: 4 → 3`. Returns `undefined` if they're equal.
 */
export function firstDifference(before: unknown, after: unknown, path = ''): string | undefined {
  const found = findDifference(before, after)
  return found && `${path + found.path || 'the value'}: ${describe(found.before)} → ${describe(found.after)}`
}

interface Difference {
  readonly path: string
  readonly before: unknown
  readonly after: unknown
}

/**
 * The values are almost always equal, so we build the path only while unwinding from a difference. This function avoids
 * iterators because student code in the same realm could monkey-patch them.
 */
function findDifference(before: unknown, after: unknown): Difference | undefined {
  if (Object.is(before, after)) return undefined
  const bothObjects = typeof before === 'object' && before !== null && typeof after === 'object' && after !== null
  if (!bothObjects || containerKind(before) !== containerKind(after)) return { path: '', before, after }
  if (isBytes(before) && areSameBytes(before, after as Uint8Array)) return undefined
  const keys = unionOfKeys(before, after)
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!
    const found = findDifference(fieldOf(before, key), fieldOf(after, key))
    if (found !== undefined) return { ...found, path: (Array.isArray(before) ? `[${key}]` : `.${key}`) + found.path }
  }
  return undefined
}

function unionOfKeys(before: object, after: object): readonly string[] {
  const keys = Object.keys(before)
  Object.keys(after).forEach((key) => Object.hasOwn(before, key) || keys.push(key))
  return keys
}

function containerKind(value: object): 'array' | 'bytes' | 'object' {
  if (Array.isArray(value)) return 'array'
  return isBytes(value) ? 'bytes' : 'object'
}

function fieldOf(value: object, key: string): unknown {
  return (value as Record<string, unknown>)[key]
}

interface CopyContext {
  /** The name of the root value, for error messages. */
  readonly name: string
  /** The path from the root to the current value, made of array indexes and property names. */
  readonly keys: (string | number)[]
  /** The unused part of {@link maxDataSize}. */
  remainingSize: number
}

const undefinedProblem = 'is undefined'

function reject({ name, keys }: CopyContext, problem: string, advice?: string): never {
  const path = name + keys.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')
  const undefinedField = problem === undefinedProblem && keys.length <= 1 ? keys.join('') : undefined
  const message = advice === undefined ? `${path} ${problem}` : `${path} ${problem}; ${advice}`
  throw new NotPlainData(message, { invalid: { path, problem, undefinedField } })
}

function copy(value: unknown, context: CopyContext): Data {
  consumeSize(context, 1)
  switch (typeof value) {
    case 'boolean':
      return value
    case 'string':
      consumeSize(context, value.length)
      return value
    case 'number':
      return Number.isFinite(value) ? value : reject(context, `is ${value}`, 'numbers must be finite')
    case 'object':
      if (value === null) return null
      if (context.keys.length >= maxDepth)
        reject(context, `is nested deeper than ${maxDepth} levels or contains a cycle`)
      if (Array.isArray(value)) return copyArray(value, context)
      return isBytes(value) ? copyBytes(value, context) : copyObject(value, context)
    case 'undefined':
      return reject(context, undefinedProblem, 'omit the field or use null')
    default:
      return reject(context, `is ${describe(value)}`, 'only plain data can be sent')
  }
}

function consumeSize(context: CopyContext, amount: number): void {
  context.remainingSize -= amount
  if (context.remainingSize < 0) reject(context, `exceeds the total size limit of ${maxDataSize} values and bytes`)
}

function copyArray(value: readonly unknown[], context: CopyContext): Data {
  if (value.length > context.remainingSize) reject(context, `has ${value.length} items, which exceeds the size limit`)
  const result: Data[] = []
  for (let i = 0; i < value.length; i++) result.push(copyField(value, i, context))
  return result
}

function copyObject(value: object, context: CopyContext): Data {
  const prototype: unknown = Object.getPrototypeOf(value)
  // Don't compare with Object.prototype, because a plain object from another realm has a different one.
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    reject(context, `is ${describeClass(value)}`, 'send a plain object or an array instead')
  const result: Record<string, Data> = {}
  // Reflect.ownKeys returns both symbols and strings in one call, but it's five times slower.
  if (Object.getOwnPropertySymbols(value).length > 0) reject(context, 'has a symbol key', 'keys must be strings')
  const keys = Object.getOwnPropertyNames(value)
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!
    if (key === '__proto__') reject(context, 'has a key named __proto__')
    result[key] = copyField(value, key, context)
  }
  return result
}

/** Reads the property descriptor instead of calling a getter, which could return a different value each time. */
function copyField(value: object, key: string | number, context: CopyContext): Data {
  context.keys.push(key)
  const property = Object.getOwnPropertyDescriptor(value, key)
  if (property === undefined) reject(context, 'is missing', "arrays can't have holes")
  if (!('value' in property)) reject(context, 'is a getter', 'only plain values can be sent')
  const copied = copy(property.value, context)
  context.keys.pop()
  return copied
}

function copyBytes(value: Uint8Array, context: CopyContext): Uint8Array {
  consumeSize(context, lengthOf(value))
  return new Uint8Array(value)
}

/** Describes an object's class, such as `a Map`, without running any code that the object supplies. */
function describeClass(value: object): string {
  const constructor: unknown = Object.getOwnPropertyDescriptor(
    Object.getPrototypeOf(value) as object,
    'constructor',
  )?.value
  const name: unknown =
    typeof constructor === 'function' ? Object.getOwnPropertyDescriptor(constructor, 'name')?.value : ''
  if (typeof name !== 'string' || name === '') return 'an instance of a class'
  return `${'AEIO'.includes(name[0]!) ? 'an' : 'a'} ${name}`
}
