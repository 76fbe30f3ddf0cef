/** Chooses the one or two parts of a node's state that bear on a fault. Each rule needs a link to it in the run. */
import type { NodeLookup } from '../../core/substitute.ts'
import { unwrap } from '../../measures/why.ts'
import { capitalize, nameNode } from '../format.ts'
import { createMatcher, isCollection } from '../history/find-item.ts'
import { identifyItem, type HandlerClues } from '../history/investigate.ts'
import { isSameState, type FieldHistory } from '../history/read-fields.ts'
import { fieldsOf } from '../queries.ts'
import { storageName, type StateValue } from '../subject/node-state.ts'
import { show } from '../subject/show.ts'
import { handlerNames, type SubjectFailure } from '../subject/subject.ts'
import { describeOrigin } from './describe-origin.ts'
import type { HandlerState, StateRow } from './failure-diagram.ts'
import type { Focus } from './focus.ts'
import { formatClock, identifyFields } from './labels.ts'
import { findHandler, isOnlyRead, type SourceFiles } from './search-source.ts'
import {
  drawEntry,
  drawField,
  drawLookup,
  drawRestart,
  drawTimers,
  drawWithLastChange,
  findEntry,
  hasChanged,
  type ItemTest,
} from './state-rows.ts'

interface StateContext {
  readonly focus: Focus
  readonly sources: SourceFiles
  readonly className: string
  /** The call as source code, if the check made it directly. */
  readonly step: string | undefined
  readonly nodeOf: NodeLookup
  readonly hasThrown: boolean
  readonly error: SubjectFailure | undefined
  /** What the failure's text already gives as its origin. */
  readonly origin: 'timer' | 'change' | undefined
}

interface FailingCall extends HandlerClues, StateContext {
  /** The names of the message fields at issue. */
  readonly properties: readonly string[]
}

type Rule = (call: FailingCall) => StateRow[]

const maxRows = 2
/** The first rule that finds something supplies all of the rows. */
const rules: readonly Rule[] = [
  showRestart,
  showNaN,
  showWrongValue,
  showLapsedTimer,
  showNeverFilled,
  showMissingEntry,
  showGuard,
  showItem,
]

export function drawState(clues: HandlerClues, context: StateContext): HandlerState | undefined {
  const { focus, sources } = context
  if (clues.fields.length === 0 || focus.state?.length === 0) return undefined
  const fields = clues.fields.filter((field) => isOwnState(field, sources))
  const properties = [focus.comparison?.name ?? [], focus.fields ?? []].flat()
  const call = { ...clues, ...context, fields, properties }
  // The last change to an item that a node never got may be ordinary bookkeeping, which explains nothing.
  const isExplained = context.origin !== undefined && !focus.isStalled
  const needsState = focus.figure === undefined && !isExplained && !isAboutValidation(call)
  const rows = [showRequested, ...(needsState ? rules : [])].map((rule) => rule(call)).find(({ length }) => length > 0)
  return rows && { event: clues.event, title: writeTitle(call), rows: rows.slice(0, maxRows) }
}

function showRequested(call: FailingCall): StateRow[] {
  const { focus, properties, lookups, input } = call
  const { state: words = [] } = focus
  const peer = focus.nodes?.[0] ?? (typeof focus.packet === 'object' ? focus.packet.to : undefined)
  const isPeer: ItemTest = (value) => typeof value === 'number' && peer !== -1 && call.nodeOf(value) === peer
  const selected = words.flatMap((word) =>
    call.fields.filter(({ name }) => name.toLowerCase().includes(word.toLowerCase())),
  )
  const rows = [...new Set(selected)].map((field) => {
    if (field.name === storageName) return drawEntry(field, createItemTest(call), properties) ?? drawField(field, words)
    if (input.kind === 'start' && call.restart !== undefined) return drawRestart(field, properties)
    const own = lookups.filter((lookup) => lookup.field === field.name)
    const isOneKey = new Set(own.map(({ key }) => key)).size === 1
    const lookup = isOneKey ? drawLookup(field, own[0]!.key, properties) : undefined
    return (
      drawEntry(field, createItemTest(call), properties) ??
      lookup ??
      drawEntry(field, isPeer, properties) ??
      drawField(field, properties)
    )
  })
  return words.includes('timers') && call.origin !== 'timer'
    ? rows.toSpliced(words.indexOf('timers'), 0, drawTimers(call))
    : rows
}

/** What was lost, next to what was saved, tells a missing save from a missing load. */
function showRestart(call: FailingCall): StateRow[] {
  const fields = call.restart?.filter((field) => isOwnState(field, call.sources)) ?? []
  const storage = fields.find(({ name }) => name === storageName)
  if (storage === undefined || call.focus.timer) return []
  const isItem = createItemTest(call)
  const lost = fields.filter((field) => field !== storage && countEntries(field.after) < countEntries(field.before))
  const loss =
    lost.find(({ before }) => findEntry(before, isItem)) ??
    lost.sort((a, b) => countEntries(b.before) - countEntries(a.before))[0]
  const saved =
    drawEntry(storage, isItem, call.properties) ??
    drawField(
      storage,
      lost.map(({ name }) => plainName(name)),
    )
  if (loss !== undefined) return [drawRestart(loss, call.properties), saved]
  const restored = fields.find((field) => field !== storage && countEntries(field.after) > 0)
  return restored && call.input.kind === 'start' ? [drawRestart(restored, call.properties), saved] : []
}

/** A field can start as NaN on purpose, which only matters if the code then trips over it. */
function showNaN({ fields, hasThrown, properties }: FailingCall): StateRow[] {
  const named = fields.filter(({ name }) => properties.some((word) => name.toLowerCase().includes(word.toLowerCase())))
  return (named.length > 0 ? named : fields).flatMap((field) => {
    const path = findNaN(field.after)
    const isInitial = field.lastChange?.input.kind === 'start' && !hasChanged(field)
    if (path === undefined || (isInitial && !hasThrown)) return []
    return { name: field.name, value: path === '' ? 'NaN' : `${path} is NaN` }
  })
}

/** Shows the counter that supplied a field of the wrong output, or else what the wrong value equals. */
function showWrongValue(call: FailingCall): StateRow[] {
  const { properties, focus } = call
  const output = readWrongOutput(call)
  const counters = call.fields
    .filter(({ name, after }) => output[plainName(name)] === after)
    .filter((field) => (properties.length > 0 ? properties.includes(plainName(field.name)) : wasIncremented(field)))
  if (counters.length > 0) return counters.map(drawWithLastChange)
  return Object.entries(output).flatMap(([name, value]) => {
    const isWrong = name === focus.comparison?.name && show(value) === focus.comparison.actual
    const remark = isWrong ? describeOrigin(value, call) : undefined
    return remark === undefined ? [] : { name, value: show(value), remark }
  })
}

function showLapsedTimer(call: FailingCall): StateRow[] {
  const { focus, timers, event, input, wrongEffect, hasThrown } = call
  const isAboutOutput = focus.report !== undefined || (focus.isStalled === true && focus.packet === undefined)
  const mayNeedTimer = focus.timer === true || (input.kind === 'timer' && !isAboutOutput && !hasThrown)
  const isIdle = timers.every(({ setIn, endedIn }) => setIn > event || endedIn <= event)
  return mayNeedTimer && isIdle && wrongEffect === undefined ? [drawTimers(call)] : []
}

function showNeverFilled({ fields, lookups, sources, className }: FailingCall): StateRow[] {
  return fields
    .filter(({ name, after }) => countEntries(after) === 0 && lookups.some(({ field }) => field === name))
    .filter(
      (field) =>
        field.lastChange?.input.kind === 'start' && !hasChanged(field) && isOnlyRead(sources, field.name, className),
    )
    .map(({ name }) => ({ name, value: '{}', remark: 'read, but never added to' }))
}

/** A lookup only explains an exception if it found nothing, and the code may have used the result. */
function showMissingEntry({ fields, lookups, hasThrown, error }: FailingCall): StateRow[] {
  const last = lookups.at(-1)
  const field = fields.find(({ name }) => name === last?.field)
  const usedUndefined = hasThrown && error?.name === 'TypeError' && !error.message.includes('is not a function')
  if (!usedUndefined || last === undefined || field === undefined) return []
  const row = findEntry(field.after, (key) => key === last.key) ? undefined : drawLookup(field, last.key, [])
  return row === undefined ? [] : [row]
}

/** If a handler gave up, shows a counter that disagrees with the message, or else its last lookup. */
function showGuard({ fields, lookups, effects, input, properties, hasThrown, focus }: FailingCall): StateRow[] {
  const isSilent = effects.every((effect) => effect.do !== 'send' && effect.do !== 'report')
  if (hasThrown || !(isSilent || focus.isStalled) || (focus.due ?? 0) > input.now) return []
  const message = input.kind === 'message' ? fieldsOf(unwrap(input.message)) : {}
  const counters = fields.flatMap((field) => {
    const received = message[plainName(field.name)]
    const disagrees = typeof received === 'number' && typeof field.after === 'number' && received !== field.after
    return disagrees ? { ...drawField(field), remark: `the message has ${received}` } : []
  })
  if (counters.length > 0) return counters
  const last = lookups.at(-1)
  const field = fields.find(({ name }) => name === last?.field)
  const row = last && field && drawLookup(field, last.key, properties)
  return row === undefined ? [] : [row]
}

/** Shows where the node keeps the item. Unless the check named the item, one such place is enough. */
function showItem(call: FailingCall): StateRow[] {
  const { focus, properties, step } = call
  const fields = call.fields.filter(({ name }) => name !== storageName)
  if (step !== undefined) return fields.filter(hasChanged).map((field) => drawField(field))
  const isItem = createItemTest(call)
  const hasProperty = ({ before }: FieldHistory): boolean => {
    const record = findEntry(before, isItem)?.[1]
    return isCollection(record) && record.entries.some(([key]) => properties.includes(key as string))
  }
  // Having the item doesn't explain a wrong value, unless the entry holds that value.
  const holders = fields.filter((field) => (focus.comparison ? hasProperty(field) : findEntry(field.before, isItem)))
  const rows = holders.flatMap((field) => drawEntry(field, isItem, properties) ?? [])
  return (focus.about ?? focus.forgot ?? focus.neglected) ? rows : rows.slice(0, 1)
}

/** The item is the one that the check names, or else the one in the wrong output or the input. */
function createItemTest(call: FailingCall): ItemTest {
  const { focus, input, nodeOf } = call
  const named = focus.forgot ?? focus.about ?? (focus.neglected && { node: focus.neglected.node })
  const [outermost] = Object.entries(named ?? identifyFields(readWrongOutput(call)) ?? identifyItem(input) ?? {})
  if (outermost === undefined) return () => false
  const matches = createMatcher(...outermost, nodeOf)
  return (value) => matches(value, 'member')
}

function readWrongOutput({ wrongEffect }: HandlerClues): { readonly [name: string]: unknown } {
  if (wrongEffect?.do === 'send') return fieldsOf(unwrap(wrongEffect.message))
  return wrongEffect?.do === 'report' ? fieldsOf(wrongEffect.detail) : {}
}

/** Whether a message is well formed depends on the message, so the node's data would only distract. */
function isAboutValidation({ effects, focus }: FailingCall): boolean {
  return focus.report === 'malformed' || effects.some((each) => each.do === 'report' && each.event === 'malformed')
}

/** Returns what to call the first NaN in a value, which is `name` if that's the value itself. */
function findNaN(value: StateValue, name = ''): string | undefined {
  if (!isCollection(value)) return isSameState(value, { kind: 'text', text: 'NaN' }) ? name : undefined
  return value.entries
    .map(([key, item]) => findNaN(item, value.kind === 'object' ? (key as string) : 'an entry'))
    .find(Boolean)
}

function wasIncremented({ before, after }: FieldHistory): boolean {
  return typeof before === 'number' && after === before + 1
}

function countEntries(value: StateValue): number {
  return isCollection(value) ? value.size : 0
}

function plainName(field: string): string {
  return field.replace(/^[#_]/, '')
}

function writeTitle({ node, input, step, sources, className, focus }: FailingCall): string {
  if (step !== undefined) return `In \`${step}\``
  // The student's class can inherit its handlers from the library.
  const place = findHandler(sources, input, className) ? `, in \`${handlerNames[input.kind]}\`` : ''
  return `${capitalize(nameNode(node, focus.nodeNames))} at ${formatClock(input.now)}${place}`
}

/** Leaves out the host, the options, functions, and the library's objects. */
export function isOwnState({ name, after }: FieldHistory, sources: SourceFiles): boolean {
  if (/^[#_]?(?:host|options)$/.test(name) || isSameState(after, { kind: 'text', text: '(function)' })) return false
  if (!isCollection(after) || after.kind !== 'object' || after.name === '') return true
  return Object.values(sources).some((source) => source.includes(`class ${after.name}`))
}
