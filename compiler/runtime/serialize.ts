/**
 * The key that tags values that JSON can't represent. If a real key starts with this tag, we escape it by prepending
 * the tag again.
 */
const tag = '~'
const minusZero = '-0'

/** Unpadded base64url is the fastest for JSON, because no character needs escaping. */
const base64url = { alphabet: 'base64url', omitPadding: true }

/** The pages' types stop at ES2024, but their workers polyfill these. A subclass can't override a method that's called this way. */
const base64 = Uint8Array as unknown as {
  readonly prototype: { toBase64(this: Uint8Array, options: object): string }
  fromBase64(text: string, options: object): Uint8Array
}

type Encode = (bytes: Uint8Array) => string

const toBase64: Encode = (bytes) => base64.prototype.toBase64.call(bytes, base64url)

/** Serializes plain data as one line of JSON, with tags for byte arrays and -0. */
export function serialize(data: unknown, encode = toBase64): string {
  return JSON.stringify(needsTags(data) ? addTags(data, encode) : data)
}

/** The length of {@link serialize}'s result, without the cost of encoding any bytes. */
export function serializedLength(data: unknown): number {
  let encodedChars = 0
  const encode = ({ length }: Uint8Array): string => {
    encodedChars += Math.ceil((4 * length) / 3)
    return ''
  }
  return serialize(data, encode).length + encodedChars
}

/** The inverse of {@link serialize}. The input is untrusted, so callers must handle an exception for malformed text. */
export function deserialize(text: string): unknown {
  const data: unknown = JSON.parse(text)
  return text.includes(`"${tag}`) ? removeTags(data) : data
}

// A JSON replacer and reviver would be simpler, but several times slower. This code shares a realm with the submission,
// so it must not use iterators (see lockBuiltins).

/** A fast check that doesn't allocate, since most data needs no tags. */
function needsTags(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Object.is(value, -0)
  if (Array.isArray(value)) return value.some(needsTags)
  if (value instanceof Uint8Array) return true
  for (const key in value) {
    const field = (value as Readonly<Record<string, unknown>>)[key]
    if (key[0] === tag || ((typeof field === 'object' || field === 0) && needsTags(field))) return true
  }
  return false
}

function addTags(value: unknown, encode: Encode): unknown {
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? { [tag]: minusZero } : value
  if (value instanceof Uint8Array) return { [tag]: encode(value) }
  return mapFields(value, (field) => addTags(field, encode), escapeKey)
}

function removeTags(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (!Object.hasOwn(value, tag) || Object.keys(value).length > 1) return mapFields(value, removeTags, unescapeKey)
  const field = (value as { readonly [tag]: string })[tag]
  return field === minusZero ? -0 : base64.fromBase64(field, base64url)
}

/**
 * Converts each element or field, and renames keys that start with the tag. Returns the same object if nothing changes.
 */
function mapFields(value: object, convert: typeof removeTags, rename: typeof escapeKey): unknown {
  if (Array.isArray(value)) {
    let items: unknown[] | undefined
    for (let i = 0; i < value.length; i++) {
      const item = convert(value[i])
      if (item !== value[i]) (items ??= value.with(i, item))[i] = item
    }
    return items ?? value
  }
  const fields = value as Readonly<Record<string, unknown>>
  const keys = Object.keys(fields)
  let changed: Record<string, unknown> | undefined
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!
    const field = convert(fields[key])
    if (field !== fields[key]) (changed ??= { ...fields })[key] = field
  }
  return keys.some(startsWithTag) ? renameKeys(changed ?? fields, rename) : (changed ?? fields)
}

const escapeKey = (key: string): string => tag + key
const unescapeKey = (key: string): string => key.slice(tag.length)

function startsWithTag(key: string): boolean {
  return key[0] === tag
}

function renameKeys(fields: Readonly<Record<string, unknown>>, rename: (key: string) => string): object {
  const result = {}
  // Use defineProperty rather than assignment, because a key could be `__proto__`.
  const property = { writable: true, enumerable: true, configurable: true }
  Object.keys(fields).forEach((key) => {
    Object.defineProperty(result, startsWithTag(key) ? rename(key) : key, { ...property, value: fields[key] })
  })
  return result
}
