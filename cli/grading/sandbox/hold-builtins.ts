/**
 * Locks the builtins that a realm's own code uses between a question and its answer. Otherwise the code under judgement could
 * decide what is said about it, such as whether a handler changed its message. Objects still take new properties, except for the
 * one from which all inherit.
 *
 * Locking all builtins would take almost as long as making the realm. A test replaces all unlocked ones, and fails if one is used.
 * Iterators, species and the `length` of typed arrays must stay open: once they are touched, V8 takes its slow paths in all realms.
 * So the realm's own code must not spread or destructure a list, or use `for … of`, `map`, `filter` or `slice` on one.
 */
export function holdBuiltins(): void {
  hold(globalThis, 'Object Array Map String Number Uint8Array JSON')
  hold(
    Object,
    'defineProperty getOwnPropertyDescriptor getOwnPropertyNames getOwnPropertySymbols getPrototypeOf hasOwn is keys',
  )
  hold(JSON, 'parse stringify')
  hold(Array, 'isArray')
  hold(Number, 'isFinite isInteger')
  hold(Function.prototype, 'bind call')
  hold(Array.prototype, 'forEach pop push some with')
  hold(Map.prototype, 'delete get set')
  hold(String.prototype, 'includes slice')
  hold(Object.getPrototypeOf(Uint8Array.prototype) as object, 'set')
  // A new property could otherwise hide one that is locked, or say what is an instance.
  Object.defineProperty(Uint8Array.prototype, 'set', { value: Uint8Array.prototype.set })
  Object.defineProperty(Uint8Array, Symbol.hasInstance, { value: Function.prototype[Symbol.hasInstance] })
  Object.preventExtensions(Object.prototype)
}

const locked = { configurable: false, writable: false }

/** @param names with spaces between them */
function hold(holder: object, names: string): void {
  for (const name of names.split(' ')) Object.defineProperty(holder, name, locked)
}
