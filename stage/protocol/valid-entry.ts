/** Validates entries from presenter windows, so that a buggy or outdated page can't break the other windows. */
import * as v from 'valibot'
import { codeChosenEntry } from './lab-board.ts'
import {
  activityEntry,
  agendaEntry,
  answersEntry,
  attackerEntry,
  blackoutEntry,
  captionsEntry,
  chapterEntry,
  countdownEntry,
  currentLabEntry,
  darkModeEntry,
  demoLinksEntry,
  drawingShownEntry,
  outcomeEntry,
  pendingPredictionEntry,
  markQuestionEntry,
  demoEntry,
  handsEntry,
  invitationEntry,
  invitedEntry,
  liveResultsEntry,
  slidePositionEntry,
  pollEntry,
  presenterViewEntry,
  questionEntry,
  removedEntry,
  resultsEntry,
  retriesEntry,
  scheduleStartEntry,
  shownCodeEntry,
  shownQuestionEntry,
  phoneDemoEntry,
  nodeTimelineEntry,
  strokeEntry,
  leaderboardEntry,
  type Entry,
  type Question,
} from './messages.ts'
import { isValidOrder } from './question-kinds.ts'
import { networkChainEntry, networkFaultsEntry, networkModerationEntry } from './network-messages.ts'

/** The limit on an entry's JSON. The largest entry that our decks send has about 20,000 characters. */
const maxEntryChars = 1_000_000
const maxEntryNameChars = 200
/**
 * The nesting limit is far more than a deck needs, and far below the depth at which `JSON.stringify` overflows the
 * stack in Node or a browser.
 */
const maxDepth = 64

export const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const stringList = v.array(v.string())
const stringRecord = v.record(v.string(), v.string())

const slidePosition = v.object({
  slide: v.pipe(nonNegativeInteger, v.minValue(1)),
  clicks: nonNegativeInteger,
  title: v.optional(v.string()),
})
const run = v.looseObject({ scenario: v.string(), seed: v.number() })
const demo = v.object({
  specs: v.array(run),
  playhead: v.number(),
  isPlaying: v.boolean(),
  speed: v.number(),
  beat: v.optional(nonNegativeInteger),
  showsControls: v.optional(v.boolean()),
})
/** The report writes a row for each raised hand, so the count needs a limit. */
const handCount = v.pipe(nonNegativeInteger, v.maxValue(100_000))
const hands = v.object({ counts: v.array(handCount), isRevealed: v.boolean() })
const links = v.optional(v.array(v.object({ path: v.string(), title: v.string(), text: v.string() })))
const asked = { id: v.string(), slide: nonNegativeInteger, title: v.string(), text: v.string() }
const questionKinds = {
  choice: v.object({
    ...asked,
    kind: v.literal('choice'),
    options: stringList,
    order: v.optional(v.array(nonNegativeInteger)),
    right: v.optional(nonNegativeInteger),
  }),
  number: v.object({
    ...asked,
    kind: v.literal('number'),
    unit: v.optional(v.string()),
    result: v.optional(v.number()),
  }),
  text: v.object({ ...asked, kind: v.literal('text') }),
} satisfies Record<Question['kind'], v.GenericSchema<Question>>
export const question = v.pipe(
  v.variant('kind', Object.values(questionKinds)),
  v.check((each) => each.kind !== 'choice' || !each.order || isValidOrder(each.order, each.options)),
)
const demoLinks = v.object({
  title: v.string(),
  runs: v.array(v.object({ label: v.string(), link: v.pipe(v.string(), v.startsWith('peerlab:')) })),
})
const phoneDemo = v.object({
  slide: nonNegativeInteger,
  size: v.pipe(nonNegativeInteger, v.minValue(1)),
  showsTags: v.optional(v.boolean()),
  acts: stringRecord,
  attacker: v.optional(v.object({ phone: nonNegativeInteger, acts: stringRecord })),
})
const nodeEvent = v.object({
  time: v.number(),
  label: v.string(),
  tone: v.string(),
  from: v.optional(nonNegativeInteger),
  to: v.array(nonNegativeInteger),
})

const networkFaults = v.partial(
  v.strictObject({ isBootnodeDown: v.boolean(), isPartitioned: v.boolean(), hasAttackers: v.boolean() }),
)
const networkModeration = v.partial(
  v.strictObject({
    hidden: v.array(v.pipe(v.string(), v.regex(/^[\da-f]{64}$/))),
    removed: v.array(nonNegativeInteger),
    isLocked: v.boolean(),
  }),
)

/** Entries that aren't listed may hold any JSON value, so that custom decks can define their own. */
const schemas: readonly (readonly [name: string | ((id: never) => string), schema: v.GenericSchema])[] = [
  [slidePositionEntry, slidePosition],
  [demoEntry, demo],
  [handsEntry, hands],
  [invitationEntry, v.boolean()],
  [blackoutEntry, v.boolean()],
  [captionsEntry, v.boolean()],
  [darkModeEntry, v.boolean()],
  [retriesEntry, nonNegativeInteger],
  [presenterViewEntry, v.number()],
  [drawingShownEntry, v.boolean()],
  [questionEntry, question],
  [pollEntry, question],
  [outcomeEntry, question],
  [pendingPredictionEntry, question],
  [chapterEntry, v.string()],
  [demoLinksEntry, demoLinks],
  [markQuestionEntry, v.object({ id: nonNegativeInteger, isAnswered: v.boolean() })],
  [resultsEntry, v.boolean()],
  [liveResultsEntry, v.boolean()],
  [countdownEntry, v.object({ question: v.string(), left: v.number() })],
  [leaderboardEntry, v.boolean()],
  [invitedEntry, nonNegativeInteger],
  [attackerEntry, v.object({ slide: nonNegativeInteger, phone: nonNegativeInteger })],
  [scheduleStartEntry, v.number()],
  [shownQuestionEntry, nonNegativeInteger],
  [shownCodeEntry, v.record(v.string(), v.union([nonNegativeInteger, v.pipe(v.string(), v.startsWith('own '))]))],
  [codeChosenEntry, v.boolean()],
  [removedEntry, stringList],
  [answersEntry, stringRecord],
  [phoneDemoEntry, phoneDemo],
  [nodeTimelineEntry, v.array(nodeEvent)],
  [strokeEntry, v.string()],
  [networkChainEntry, nonNegativeInteger],
  [networkFaultsEntry, networkFaults],
  [networkModerationEntry, networkModeration],
  [currentLabEntry, v.string()],
  [agendaEntry, v.number()],
  [activityEntry, v.object({ slide: nonNegativeInteger, title: v.string(), lab: v.optional(v.string()), links })],
]

/** Null is valid for any entry, since a null value deletes the entry. */
export function isValidEntry([name, value]: Entry): boolean {
  if (name.length > maxEntryNameChars || !isJsonSafe(value) || JSON.stringify(value).length > maxEntryChars)
    return false
  const schema = schemaOfEntry(name)
  return value === null || schema === undefined || v.is(schema, value)
}

/** Returns an entry's schema, or undefined if the entry may hold any plain data. */
export function schemaOfEntry(name: string): v.GenericSchema | undefined {
  return schemas.find(([each]) => (typeof each === 'string' ? each === name : name.startsWith(each('' as never))))?.[1]
}

/**
 * Whether a parsed value can be serialized again unchanged. Some valid JSON, such as `1e999`, doesn't survive that
 * round trip.
 */
export function isJsonSafe(value: unknown, depth = 0): boolean {
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || value === null) return true
  return depth < maxDepth && Object.values(value).every((each) => isJsonSafe(each, depth + 1))
}
