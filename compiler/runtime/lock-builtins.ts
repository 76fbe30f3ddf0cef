/**
 * Prevents a submission from monkey-patching the built-ins. It shares a realm with the sandbox runtime, so a submission
 * that replaced `JSON.stringify`, for example, could falsify what we report to the grader.
 *
 * We lock existing properties instead of freezing their objects, so that an honest addition such as
 * `BigInt.prototype.toJSON` still works. Only `Object.prototype` rejects new properties.
 *
 * The code that decodes, copies, and compares a received message can't rely on the few properties that stay unlocked,
 * which rules out iterating over an array there. A test patches all of them and fails if that code notices.
 *
 * @param locksMethods Whether to lock the classes' prototypes too, which slows all code by up to a fifth.
 */
export function lockBuiltins(locksMethods = true): void {
  const TypedArray = Object.getPrototypeOf(Uint8Array) as Builtin
  lockProperties(TypedArray, fastPathKeys)
  lockProperties(TypedArray.prototype!, [...fastPathKeys, 'length'])

  for (const name of Object.getOwnPropertyNames(globalThis)) {
    // Reading the descriptor skips globals such as `Date`, which we replaced with getters that throw.
    const builtin: unknown = Object.getOwnPropertyDescriptor(globalThis, name)!.value
    if (!isBuiltin(builtin) || standIns.includes(name)) continue
    Object.defineProperty(globalThis, name, readOnly)
    if (builtin === globalThis || fastPathClasses.includes(name)) continue

    lockProperties(builtin, [...fastPathKeys, ...assignableKeys])
    // A read-only inherited property also rejects assignment on instances, as in `this.name = 'TimeoutError'`.
    if (builtin.prototype === undefined || name === 'Object' || name.endsWith('Error')) continue
    if (locksMethods) lockProperties(builtin.prototype, fastPathKeys)
  }

  // Freezing these objects leaves V8's fast paths intact, whereas locking their properties one by one wouldn't.
  for (const iterable of [[], new Map(), new Set(), ''])
    Object.freeze(Object.getPrototypeOf(iterable[Symbol.iterator]()))

  // Without these two lines, a submission could override `instanceof Uint8Array` or pollute `Object.prototype`.
  Object.defineProperty(Uint8Array, Symbol.hasInstance, { value: Function.prototype[Symbol.hasInstance] })
  Object.preventExtensions(Object.prototype)
}

interface Builtin {
  readonly prototype?: object
}

/**
 * Redefining one of these properties, even with the same value, disables V8's fast paths in every realm of the process.
 */
const fastPathKeys: readonly PropertyKey[] = [Symbol.iterator, Symbol.species, 'constructor', 'valueOf']

/** V8's fast paths require these classes to be entirely untouched. */
const fastPathClasses = ['RegExp', 'Promise']

/**
 * `Error.stackTraceLimit` is meant to be changed, and students may replace our `Math.random` stub with `host.random`.
 */
const assignableKeys = ['stackTraceLimit', 'random']

/** We supply these globals for the submission's convenience, and the runtime doesn't use them. */
const standIns = ['console', 'TextEncoder', 'TextDecoder', 'structuredClone', 'btoa', 'atob']

const readOnly = { configurable: false, writable: false }
const nonConfigurable = { configurable: false }

function isBuiltin(value: unknown): value is Builtin {
  return Object(value) === value
}

function lockProperties(object: object, except: readonly PropertyKey[]): void {
  for (const key of Reflect.ownKeys(object)) {
    if (except.includes(key)) continue
    const isData = 'value' in Object.getOwnPropertyDescriptor(object, key)!
    Object.defineProperty(object, key, isData ? readOnly : nonConfigurable)
  }
}
