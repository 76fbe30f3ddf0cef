/**
 * Schemas that define both a message's TypeScript type and its runtime validator. Peers can be malicious, so every
 * field is checked. Flat arrays and plain loops keep validation to about 50 ns per message, compared with 25 ns for a
 * handwritten type guard.
 */
import { isAddress, type Address } from '../core/address.ts'
import type { Data, Message } from '../core/data.ts'

/** A type guard that validates one value. Its optional properties let a failure message say what the guard expects. */
export interface Shape<T> {
  (value: unknown): value is T
  /** A noun phrase, such as `an integer from 0 to 9`. */
  readonly description?: string
  readonly item?: Shape<unknown>
  readonly fields?: Fields
  readonly unlessNull?: Shape<unknown>
}
/** The shape of a field that may be absent, as returned by {@link optional}. */
export interface OptionalShape<T> extends Shape<T | undefined> {
  readonly isOptional: true
}
/** Maps each field name to its validator. */
export type Fields = { readonly [name: string]: Shape<unknown> }

/** The object type that a set of field validators accepts. */
export type FieldValues<F> = {
  readonly [N in keyof F as F[N] extends OptionalShape<unknown> ? never : N]: F[N] extends Shape<infer T> ? T : never
} & {
  readonly [N in keyof F as F[N] extends OptionalShape<unknown> ? N : never]?: F[N] extends OptionalShape<infer T>
    ? T
    : never
}

/** A protocol's message schemas, as returned by {@link messages}. */
export interface Messages<K> {
  /** The field validators for each message type. */
  readonly kinds: K
  /** Returns true if a message has one of the declared types and all of its fields are valid. */
  readonly has: (message: Message) => message is MessageOf<K>
  /** Returns a guard that accepts only the valid messages of one type. Pass it to a query such as `received`. */
  readonly only: <T extends keyof K & string>(type: T) => (message: Message) => message is MessageOf<K, T>
}

/** The TypeScript type of message `T`, or the union of all declared messages if you omit `T`. */
export type MessageOf<K, T extends keyof K & string = keyof K & string> = {
  [N in T]: Message & { readonly type: N } & FieldValues<K[N]>
}[T]

export const address: Shape<Address> = isAddress
export const flag: Shape<boolean> = (value) => typeof value === 'boolean'
export const bytes: Shape<Uint8Array> = (value) => value instanceof Uint8Array
/** Accepts any value that's present, such as an application's payload. A message can only contain plain data. */
export const anyData: Shape<Data> = (value): value is Data => value !== undefined

/** Creates a custom shape. `description` is a noun phrase for failure messages, such as `a finite number`. */
export const shapeOf = <T>(description: string, accepts: (value: unknown) => boolean): Shape<T> =>
  Object.assign((value: unknown): value is T => accepts(value), { description })

const range = (min: number, max: number): string =>
  min === max ? `${min}` : max >= Number.MAX_SAFE_INTEGER ? `${min} or more` : `${min} to ${max}`

/** Accepts a byte array with a length from `min` to `max`. Omit `max` for a fixed length, such as a key or a hash. */
export const bytesOf = (min: number, max = min): Shape<Uint8Array> =>
  Object.assign(
    (value: unknown): value is Uint8Array => value instanceof Uint8Array && value.length >= min && value.length <= max,
    { description: `a Uint8Array of length ${range(min, max)}` },
  )

/** Accepts an integer from `min` to `max`. By default, it accepts any non-negative safe integer. */
export const whole = (min = 0, max = Number.MAX_SAFE_INTEGER): Shape<number> =>
  Object.assign(
    (value: unknown): value is number =>
      typeof value === 'number' && value >= min && value <= max && Number.isInteger(value),
    { description: `an integer (${range(min, max)})` },
  )

/** Accepts a string of `min` to `max` characters. Note that `max` comes first. */
export const text = (max: number, min = 0): Shape<string> =>
  Object.assign(
    (value: unknown): value is string => typeof value === 'string' && value.length >= min && value.length <= max,
    { description: min === 0 && max === Infinity ? 'a string' : `a string of length ${range(min, max)}` },
  )

export const oneOf = <const T extends string>(choices: readonly T[]): Shape<T> =>
  shapeOf(`"${choices.join('" or "')}"`, (value) => choices.includes(value as T))

export const orNull = <T>(shape: Shape<T>): Shape<T | null> =>
  Object.assign((value: unknown): value is T | null => value === null || shape(value), { unlessNull: shape })

/** Lets a sender omit a field. If the field is present, it must be valid. */
export const optional = <T>(shape: Shape<T>): OptionalShape<T> =>
  Object.assign((value: unknown): value is T | undefined => value === undefined || shape(value), shape, {
    isOptional: true,
  } as const)

/** Accepts an array of `min` to `max` valid items. The bounds are required because a peer could send a huge list. */
export const listOf = <T>(item: Shape<T>, min: number, max: number): Shape<readonly T[]> => {
  const isList = (value: unknown): value is readonly T[] => {
    if (!Array.isArray(value) || value.length < min || value.length > max) return false
    for (let i = 0; i < value.length; i++) if (!item(value[i])) return false
    return true
  }
  const description = min === 0 && max === Infinity ? 'an array' : `an array of length ${range(min, max)}`
  return Object.assign(isList, { description, item })
}

/** Accepts a nested object whose fields pass the given validators. */
export const record = <const F extends Fields>(fields: F): Shape<FieldValues<F>> => {
  const hasValidFields = createFieldValidator(fields)
  return Object.assign(
    (value: unknown): value is FieldValues<F> => typeof value === 'object' && value !== null && hasValidFields(value),
    { fields },
  )
}

/** The fields of a {@link RequestMessage}. Spread this into a request's schema. */
export const request = { requestId: whole() }
/** The fields of a {@link ReplyMessage}. Spread this into a reply's schema. */
export const reply = { replyTo: whole() }

/** Declares a protocol's messages, given the field validators for each message type. */
export function messages<const K extends { readonly [type: string]: Fields }>(kinds: K): Messages<K> {
  const checks = new Map(Object.entries(kinds).map(([type, fields]) => [type, createFieldValidator(fields)]))
  const has = (message: Message): message is MessageOf<K> => checks.get(message.type)?.(message) === true
  const only =
    <T extends keyof K & string>(type: T) =>
    (message: Message): message is MessageOf<K, T> =>
      message.type === type && has(message)
  return { kinds, has, only }
}

/**
 * Like {@link messages}, for fields that depend on a size, such as the number of pieces in a file. The returned function
 * builds the schemas once per size, so you can call it for every message.
 */
export function sizedMessages<const K extends { readonly [type: string]: Fields }>(
  kindsFor: (size: number) => K,
): (size: number) => Messages<K> {
  const bySize = new Map<number, Messages<K>>()
  return (size) => {
    if (!bySize.has(size)) bySize.set(size, messages(kindsFor(size)))
    return bySize.get(size)!
  }
}

function createFieldValidator(fields: Fields): (value: object) => boolean {
  const names = Object.keys(fields)
  const shapes = Object.values(fields)
  return (value) => {
    for (let i = 0; i < names.length; i++) {
      if (!shapes[i]!((value as { readonly [name: string]: unknown })[names[i]!])) return false
    }
    return true
  }
}
