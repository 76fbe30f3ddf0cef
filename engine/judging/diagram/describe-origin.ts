/** Finds where a wrong value may have come from, by looking for it in everything that the handler could read. */
import { isCollection } from '../history/find-item.ts'
import type { HandlerClues } from '../history/investigate.ts'
import { fieldsOf } from '../queries.ts'
import type { StateValue } from '../subject/node-state.ts'

/** A value that's in more places than this says nothing about its origin. */
const maxOrigins = 2

/** Returns a phrase such as `equal to message.ttl`. */
export function describeOrigin(value: unknown, { input, fields }: HandlerClues): string | undefined {
  // 0, 1, booleans, and the like are too often equal by chance.
  const isDistinctive = typeof value === 'number' ? value > 1 : typeof value === 'string' && value !== ''
  if (!isDistinctive) return undefined
  const places = new Map<string, unknown>([['host.now', input.now]])
  if (input.kind === 'message') {
    places.set('the sender', input.from)
    for (const [name, field] of Object.entries(fieldsOf(input.message))) places.set(`message.${name}`, field)
  }
  const addPlace = (path: string, state: StateValue): void => {
    places.set(path, state)
    if (!isCollection(state) || state.kind !== 'object' || state.name !== '') return
    for (const [key, property] of state.entries) addPlace(`${path}.${key as string}`, property)
  }
  for (const { name, before } of fields) addPlace(name, before)
  const origins = [...places.keys()].filter((name) => places.get(name) === value)
  return origins.length === 0 || origins.length > maxOrigins ? undefined : `equal to ${origins.join(' and ')}`
}
