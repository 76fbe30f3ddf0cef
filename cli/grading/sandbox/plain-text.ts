import { nodeLetters, type Letters } from './letters.ts'

/** Begins the keys of what JSON cannot say. A key of the data's own that begins so gets one more. */
const mark = '~'
const minusZero = '-0'

/** Plain data as one line of text: JSON, with marks for byte arrays and for -0. */
export function toText(data: unknown, letters = nodeLetters): string {
  return JSON.stringify(needsMarks(data) ? marked(data, letters) : data)
}

/** Makes the data again. Throws for whatever {@link toText} never writes; the text may come from anybody. */
export function fromText(text: string, letters = nodeLetters): unknown {
  const data: unknown = JSON.parse(text)
  return text.includes(`"${mark}`) ? unmarked(data, letters) : data
}

// A replacer and a reviver would do the same, but JSON takes several times as long with them. All of this runs beside the code
// under judgement, so it uses no iterators: see lockBuiltins.

/** Most data needs none, and this finds out without making a list of keys. */
function needsMarks(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Object.is(value, -0)
  if (Array.isArray(value)) return value.some(needsMarks)
  if (value instanceof Uint8Array) return true
  for (const key in value) {
    const field = (value as Readonly<Record<string, unknown>>)[key]
    if (key[0] === mark || ((typeof field === 'object' || field === 0) && needsMarks(field))) return true
  }
  return false
}

function marked(value: unknown, letters: Letters): unknown {
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? { [mark]: minusZero } : value
  if (value instanceof Uint8Array) return { [mark]: letters.lettersOf(value) }
  return converted(value, marked, withMark, letters)
}

function unmarked(value: unknown, letters: Letters): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (!Object.hasOwn(value, mark) || Object.keys(value).length > 1)
    return converted(value, unmarked, withoutMark, letters)
  const field = (value as { readonly [mark]: string })[mark]
  return field === minusZero ? -0 : letters.bytesOf(field)
}

/** An array or an object with each field converted, and with keys renamed that begin with the mark. Itself if nothing changes. */
function converted(value: object, convert: typeof marked, rename: typeof withMark, letters: Letters): unknown {
  if (Array.isArray(value)) {
    let items: unknown[] | undefined
    for (let i = 0; i < value.length; i++) {
      const item = convert(value[i], letters)
      if (item !== value[i]) (items ??= value.with(i, item))[i] = item
    }
    return items ?? value
  }
  const fields = value as Readonly<Record<string, unknown>>
  const keys = Object.keys(fields)
  let changed: Record<string, unknown> | undefined
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!
    const field = convert(fields[key], letters)
    if (field !== fields[key]) (changed ??= { ...fields })[key] = field
  }
  return keys.some(isMarked) ? renamed(changed ?? fields, rename) : (changed ?? fields)
}

const withMark = (key: string): string => mark + key
const withoutMark = (key: string): string => key.slice(mark.length)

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
