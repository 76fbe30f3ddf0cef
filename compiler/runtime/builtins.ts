/** Makes a browser's built-ins match the grader's, because browsers get new ones before Node does. */
import graderBuiltins from './builtins.json' with { type: 'json' }

/** Maps a name such as `Map.prototype` to the names of that object's properties, separated by spaces. */
const allowed: Readonly<Record<string, string>> = graderBuiltins

/** Deletes every global that the grader's realms don't have. */
export function removeExtraGlobals(keptGlobals: readonly string[]): void {
  const globals = [...allowed['globalThis']!.split(' '), ...keptGlobals]
  for (let holder: object = globalThis; holder !== Object.prototype; holder = Object.getPrototypeOf(holder) as object)
    keepOnly(holder, Reflect.ownKeys(holder), globals)
}

/** Deletes every property of a built-in that it doesn't have in the grader's realms. */
export function removeExtraMethods(): void {
  for (const [name, builtin] of listBuiltins(globalThis))
    if (name in allowed) keepOnly(builtin, Object.getOwnPropertyNames(builtin), allowed[name]!.split(' '))
}

/** Lists a realm's classes, their prototypes, and its namespaces such as `Math`, by name. */
export function listBuiltins(realm: typeof globalThis): (readonly [name: string, builtin: object])[] {
  const names = Object.getOwnPropertyNames(realm).filter((name) => /^[A-Z]/.test(name))
  const globals = names.map((name): [string, unknown] => [name, Reflect.get(realm, name)])
  globals.push(['TypedArray', Object.getPrototypeOf(realm.Uint8Array)])
  const prototypes = globals.map(([name, value]): [string, unknown] => [
    `${name}.prototype`,
    Reflect.get(Object(value) as object, 'prototype'),
  ])
  // Firefox keeps `stack` on `Error.prototype`.
  return [...globals, ...prototypes].filter(
    (entry): entry is [string, object] => Object(entry[1]) === entry[1] && entry[0] !== 'Error.prototype',
  )
}

function keepOnly(holder: object, keys: readonly PropertyKey[], kept: readonly PropertyKey[]): void {
  for (const key of keys) if (!kept.includes(key)) Reflect.deleteProperty(holder, key)
}
