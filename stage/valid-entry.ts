/** What a window that leads may say of the room: a slip of a page, or an old one, must not reach the others. */
import * as v from 'valibot'
import {
  agendaEntry,
  answersEntry,
  blackEntry,
  countdownEntry,
  demoEntry,
  handsEntry,
  invitationEntry,
  liveResultsEntry,
  lockedEntry,
  placeEntry,
  pollEntry,
  questionEntry,
  removedEntry,
  resultsEntry,
  shownCodeEntry,
  shownQuestionEntry,
  storiesEntry,
  storyEntry,
  strokeEntry,
  winnersEntry,
  type Entry,
} from './messages.ts'

/** In characters, as JSON. The largest that a deck says has about 20,000. */
const maxEntry = 1_000_000
const maxName = 200
/** Far more than a deck needs, and far less than makes `JSON.stringify` overflow the stack here or in a browser. */
const maxDepth = 64

export const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const texts = v.array(v.string())
const byName = v.record(v.string(), v.string())

const place = v.object({ slide: v.pipe(whole, v.minValue(1)), clicks: whole, title: v.optional(v.string()) })
const run = v.looseObject({ scenario: v.string(), seed: v.number() })
const demo = v.object({ specs: v.array(run), playhead: v.number(), isPlaying: v.boolean(), speed: v.number() })
const hands = v.object({ counts: v.array(whole), isRevealed: v.boolean() })
export const question = v.object({
  id: v.string(),
  slide: whole,
  title: v.string(),
  text: v.string(),
  options: texts,
  typed: v.optional(v.picklist(['number', 'text'])),
  right: v.optional(whole),
})
const stories = v.object({
  slide: whole,
  size: v.pipe(whole, v.minValue(1)),
  acts: byName,
  attacker: v.optional(v.object({ phone: whole, acts: byName })),
})
const moment = v.object({
  time: v.number(),
  label: v.string(),
  tone: v.string(),
  from: v.optional(whole),
  to: v.array(whole),
})

/** Other names hold what a deck of its own wants: any plain data. */
const shapes: readonly (readonly [name: string | ((id: never) => string), shape: v.GenericSchema])[] = [
  [placeEntry, place],
  [demoEntry, demo],
  [handsEntry, hands],
  [invitationEntry, v.boolean()],
  [blackEntry, v.boolean()],
  [questionEntry, question],
  [pollEntry, question],
  [resultsEntry, v.boolean()],
  [liveResultsEntry, v.boolean()],
  [countdownEntry, v.object({ question: v.string(), left: v.number() })],
  [winnersEntry, v.boolean()],
  [lockedEntry, v.boolean()],
  [shownQuestionEntry, whole],
  [shownCodeEntry, v.record(v.string(), whole)],
  [removedEntry, texts],
  [answersEntry, byName],
  [storiesEntry, stories],
  [storyEntry, v.array(moment)],
  [strokeEntry, v.string()],
  [agendaEntry, v.number()],
]

/** Null ends what held under the name. */
export function isValidEntry([name, value]: Entry): boolean {
  if (name.length > maxName || !isPlainData(value) || JSON.stringify(value).length > maxEntry) return false
  const shape = shapeOfEntry(name)
  return value === null || shape === undefined || v.is(shape, value)
}

/** Undefined if the entry may hold any plain data. */
export function shapeOfEntry(name: string): v.GenericSchema | undefined {
  return shapes.find(([each]) => (typeof each === 'string' ? each === name : name.startsWith(each('' as never))))?.[1]
}

/** Whether a parsed value can be serialized again unchanged. JSON can express more than that, such as `1e999`. */
export function isPlainData(value: unknown, depth = 0): boolean {
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || value === null) return true
  return depth < maxDepth && Object.values(value).every((each) => isPlainData(each, depth + 1))
}
