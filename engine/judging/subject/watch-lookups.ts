import { readContents } from './read-object.ts'
import { maxLookups, type FieldLookup } from './subject.ts'

const lookupMethods = ['has', 'get', 'delete']
const maxFields = 100
const maxKeyLength = 200

/** Runs a handler, and adds its latest `has`, `get`, and `delete` calls on the node's Maps and Sets to `lookups`. */
export function watchLookups<T>(protocol: object, lookups: FieldLookup[], handle: () => T): T {
  const { keys, values } = readContents(protocol, maxFields)
  const patches: { readonly collection: object; readonly method: string }[] = []
  values.forEach((collection, i) => {
    if (!(collection instanceof Map || collection instanceof Set)) return
    lookupMethods.forEach((method) => {
      const original: unknown = Reflect.get(collection, method)
      if (typeof original !== 'function' || Object.hasOwn(collection, method)) return
      const value = (...args: unknown[]): unknown => {
        const key = args[0]
        const isReadable = typeof key === 'string' ? key.length <= maxKeyLength : Number.isFinite(key)
        if (isReadable)
          lookups.push({ field: String(keys[i]), key: key as FieldLookup['key'], isDeletion: method === 'delete' })
        if (lookups.length > maxLookups) lookups.shift()
        return Reflect.apply(original, collection, args)
      }
      Reflect.defineProperty(collection, method, { value, configurable: true })
      patches.push({ collection, method })
    })
  })
  try {
    return handle()
  } finally {
    patches.forEach(({ collection, method }) => Reflect.deleteProperty(collection, method))
  }
}
