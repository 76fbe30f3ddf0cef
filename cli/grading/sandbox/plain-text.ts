/** Begins the keys of what JSON cannot say. A key of the data's own that begins so gets one more. */
const mark = '~'
const minusZero = '-0'

/** Plain data as one line of text: JSON, with marks for byte arrays and for -0. */
export function toText(data: unknown): string {
  return JSON.stringify(marked(data))
}

/** Makes the data again. Throws for whatever {@link toText} never writes; the text may come from anybody. */
export function fromText(text: string): unknown {
  const data: unknown = JSON.parse(text)
  return text.includes(`"${mark}`) ? unmarked(data) : data
}

// A replacer and a reviver would do the same, but JSON takes several times as long with them. All of this runs beside the code
// under judgement, so it uses no iterators: see holdBuiltins.

function marked(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? { [mark]: minusZero } : value
  if (value instanceof Uint8Array) return { [mark]: lettersOf(value) }
  return converted(value, marked, (key) => mark + key)
}

function unmarked(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (!Object.hasOwn(value, mark) || Object.keys(value).length > 1)
    return converted(value, unmarked, (key) => key.slice(mark.length))
  const field = (value as { readonly [mark]: string })[mark]
  return field === minusZero ? -0 : bytesOf(field)
}

/** An array or an object with each field converted, and with keys renamed that begin with the mark. Itself if nothing changes. */
function converted(value: object, convert: (field: unknown) => unknown, rename: (key: string) => string): unknown {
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
  return keys.some(isMarked) ? renamed(changed ?? fields, rename) : (changed ?? fields)
}

function isMarked(key: string): boolean {
  return key[0] === mark
}

function renamed(fields: Readonly<Record<string, unknown>>, rename: (key: string) => string): object {
  const result = {}
  // Defined, not assigned: a key may be `__proto__`.
  const property = { writable: true, enumerable: true, configurable: true }
  Object.keys(fields).forEach((key) => {
    Object.defineProperty(result, isMarked(key) ? rename(key) : key, { ...property, value: fields[key] })
  })
  return result
}

/** A call can have this many arguments on every system. */
const maxArguments = 4096

/** JSON needs six letters for each of the lowest codes. Zeros are frequent, so they get a higher code. */
const flipped = 0x80

/** One letter per byte. Hexadecimal digits would be twice as long, and slower to write and to read. */
function lettersOf(bytes: Uint8Array): string {
  const length = bytes.byteLength
  // Four bytes per step: in a new realm this loop is not compiled yet.
  const words = new Int32Array(Math.ceil(length / 4))
  new Uint8Array(words.buffer).set(bytes)
  for (let i = words.byteLength / 4; i-- > 0;) words[i]! ^= flipped * 0x01010101
  let letters = ''
  for (let at = 0; at < length; at += maxArguments) {
    const codes = new Uint8Array(words.buffer, at, Math.min(maxArguments, length - at))
    letters += String.fromCharCode.apply(null, codes as never)
  }
  return letters
}

function bytesOf(letters: string): Uint8Array {
  const bytes = new Uint8Array(letters.length)
  for (let i = 0; i < letters.length; i++) bytes[i] = letters.charCodeAt(i) ^ flipped
  return bytes
}
