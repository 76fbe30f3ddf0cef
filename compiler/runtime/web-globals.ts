/** Pure functions from the HTML standard. We write them in JavaScript, because the host's would leak its objects. */

export interface RealmHooks {
  /** Counts one step toward the handler's limit. */
  readonly step: () => void
  readonly isProxy: (object: object) => boolean
}

export function createWebGlobals(hooks: RealmHooks) {
  return {
    structuredClone<T>(value: T, options?: { readonly transfer?: Iterable<unknown> }): T {
      if (arguments.length === 0 || typeof (options ?? {}) !== 'object')
        throw new TypeError('structuredClone takes a value and an optional object, so call structuredClone(value)')
      return cloneValue(value, options?.transfer ?? [], hooks) as T
    },
    btoa: (...args: [text: string]): string => encodeBase64(textArgument('btoa', args), hooks),
    atob: (...args: [text: string]): string => decodeBase64(textArgument('atob', args), hooks),
  }
}

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

function textArgument(name: string, args: readonly string[]): string {
  if (args.length === 0) throw new TypeError(`${name} takes a string, but got no argument`)
  return `${args[0]}`
}

function encodeBase64(text: string, { step }: RealmHooks): string {
  const [wide] = /[\u0100-\u{10ffff}]/u.exec(text) ?? []
  if (wide)
    throw domException('InvalidCharacterError', `btoa can't encode "${wide}", so convert the text to bytes first`)
  let encoded = ''
  for (let bit = 0; bit < 8 * text.length; bit += 6) {
    step()
    const pair = (text.charCodeAt(bit >>> 3) << 8) | text.charCodeAt((bit >>> 3) + 1)
    encoded += alphabet[(pair >> (10 - (bit % 8))) & 63]
  }
  return encoded.padEnd(4 * Math.ceil(text.length / 3), '=')
}

/** The Infra standard's "forgiving-base64 decode". */
function decodeBase64(text: string, { step }: RealmHooks): string {
  const padded = text.replace(/[\t\n\f\r ]/g, '')
  const digits = padded.length % 4 === 0 ? padded.replace(/==?$/, '') : padded
  if (digits.length % 4 === 1 || /[^A-Za-z\d+/]/.test(digits))
    throw domException(
      'InvalidCharacterError',
      `atob takes base64, but got text that starts with "${text.slice(0, 20)}"`,
    )
  let decoded = ''
  for (let bit = 0; bit + 8 <= 6 * digits.length; bit += 8) {
    step()
    const i = Math.floor(bit / 6)
    const pair = (alphabet.indexOf(digits[i]!) << 6) | alphabet.indexOf(digits[i + 1]!)
    decoded += String.fromCharCode((pair >> (4 - (bit % 6))) & 255)
  }
  return decoded
}

function cloneValue(root: unknown, transfer: Iterable<unknown>, { step, isProxy }: RealmHooks): unknown {
  const buffers = [...transfer]
  if (!buffers.every((each) => each instanceof ArrayBuffer) || new Set(buffers).size < buffers.length)
    throw domException('DataCloneError', 'structuredClone can transfer only ArrayBuffers, and each of them once')
  const copies = new Map<unknown, object>()

  function clone(value: unknown): unknown {
    step()
    if (typeof value === 'function' || typeof value === 'symbol') throw uncloneable(`a ${typeof value}`)
    if (typeof value !== 'object' || value === null) return value
    if (copies.has(value)) return copies.get(value)
    if (isProxy(value)) throw uncloneable('a proxy')
    const builtin = createBuiltin(value, clone)
    const copy = builtin ?? (Array.isArray(value) ? Object.assign([], { length: value.length }) : {})
    copies.set(value, copy)
    if (builtin === undefined) {
      // A getter may delete a later property.
      for (const key of Object.keys(value))
        if (Object.hasOwn(value, key)) define(copy, key, clone(Reflect.get(value, key)), true)
    } else if (copy instanceof Map) {
      for (const [key, item] of Array.from(Map.prototype.entries.call(value))) copy.set(clone(key), clone(item))
    } else if (copy instanceof Set) {
      for (const item of Array.from(Set.prototype.values.call(value))) copy.add(clone(item))
    } else if (value instanceof Error && Object.hasOwn(value, 'cause')) define(copy, 'cause', clone(value.cause), false)
    return copy
  }

  const result = clone(root)
  // Safari can't detach a buffer before version 17.4.
  for (const buffer of buffers) buffer.transfer?.(0)
  return result
}

/** Copies a built-in object, without the values that it holds. Returns undefined for an array or an ordinary object. */
function createBuiltin(value: object, clone: (value: unknown) => unknown): object | undefined {
  if (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) return undefined
  if (value instanceof Map) return new Map()
  if (value instanceof Set) return new Set()
  if (value instanceof RegExp) return new RegExp(value)
  if (value instanceof ArrayBuffer) {
    if (value.detached) throw uncloneable('a detached ArrayBuffer')
    const copy = new ArrayBuffer(value.byteLength, value.resizable ? { maxByteLength: value.maxByteLength } : {})
    new Uint8Array(copy).set(new Uint8Array(value))
    return copy
  }
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1)
  if (ArrayBuffer.isView(value)) {
    const length = 'length' in value ? value.length : value.byteLength
    const View = Reflect.get(globalThis, tag) as new (...args: unknown[]) => object
    return new View(clone(value.buffer), value.byteOffset, length)
  }
  if (value instanceof Error) {
    const types = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError]
    const Type = types.find(({ name }) => name === value.name) ?? Error
    return Object.assign(new Type(Object.hasOwn(value, 'message') ? value.message : undefined), { stack: value.stack })
  }
  if ([Boolean, Number, String, BigInt].some((Type) => value instanceof Type)) return Object(value.valueOf()) as object
  const Opaque = [WeakMap, WeakSet, WeakRef, FinalizationRegistry, Promise, Symbol].find(
    (Type) => value instanceof Type,
  )
  if (Opaque !== undefined) throw uncloneable(`a ${Opaque.name}`)
  if (/ Iterator$|^Iterator |Generator$/.test(tag)) throw uncloneable('an iterator')
  return undefined
}

/** An assignment would treat `__proto__` specially. */
function define(object: object, key: string, value: unknown, enumerable: boolean): void {
  Object.defineProperty(object, key, { value, enumerable, writable: true, configurable: true })
}

function uncloneable(kind: string): Error {
  return domException('DataCloneError', `structuredClone can't copy ${kind}, so pass it only data`)
}

function domException(name: 'DataCloneError' | 'InvalidCharacterError', message: string): Error {
  return Object.assign(new Error(message), { name, code: name === 'DataCloneError' ? 25 : 5 })
}
