import type { Finding } from '../contract.ts'
import { nameNodes, type NodeLookup } from '../debug/log-lines.ts'
import type { Replay } from '../debug/replay-failure.ts'
import type { SubjectOperation } from '../debug/subject-recorder.ts'
import { plural, who } from '../format.ts'
import { handlerNames, type SubjectFailure } from '../subject/subject.ts'
import type { Clues } from '../history/investigate.ts'
import { describeClues } from './describe-clues.ts'
import { drawState, isOwnState } from './draw-state.ts'
import type { FailureDiagram, ResponsibleCode } from './failure-diagram.ts'
import { findFault, type Fault } from './find-fault.ts'
import type { Focus } from './focus.ts'
import { labelOf, shortenIds, shortenNonces, truncate } from './labels.ts'
import {
  decidingCode,
  describeHelpers,
  earlierCode,
  markEntry,
  responsibleCode,
  throwingCode,
  withNote,
} from './responsible-code.ts'
import { contains, findDefinition, findEnclosing, findField, type SourceFiles } from './search-source.ts'
import { writeHeadline } from './headline.ts'
import { drawSequence, drawSteps } from './sequence.ts'

/** What's known about the run behind a finding. */
export interface FailureContext {
  readonly sources: SourceFiles
  /** Undefined if the check didn't run a simulation, or if we couldn't repeat it. */
  readonly replay?: Replay | undefined
  readonly clues?: Clues | undefined
  /** The call to the student's code that the finding is about. */
  readonly operation?: SubjectOperation | undefined
  /** The last exception that the code threw. */
  readonly error?: SubjectFailure | undefined
  readonly nodeOf?: NodeLookup | undefined
}

const maxHeadlineLines = 20
const maxReturnedLength = 40
const maxShortValueLength = 10

export function drawFailure(finding: Finding, known: FailureContext): FailureDiagram {
  const context = { ...known, clues: omitLibraryChange(known) }
  const { sources, replay, clues, nodeOf = () => -1 } = context
  const drawn = drawMeasurement(finding, replay) ?? drawRun(finding, context) ?? drawDirectCheck(finding, context)
  const { focus = {} } = finding
  const { figure = drawn.figure, setting = drawn.setting, comparison } = focus
  const earlier = describeClues(clues)
  const code = chooseMark(finding, context, drawn.code)
  const marked = code && findEnclosing(sources, code)
  const step = replay === undefined ? finding.why.at(-1)?.text : undefined
  const diagram = {
    ...drawn,
    figure,
    setting,
    comparison: figure?.kind === 'calls' || isComparedInHeadline(focus) ? undefined : comparison,
    earlier: earlier && { text: earlier },
    state:
      clues.handler &&
      drawState(clues.handler, {
        focus,
        sources,
        className: replay?.class ?? '',
        step,
        nodeOf,
        hasThrown: finding.kind === 'crashed',
        error: context.error,
        origin: clues.timer ? 'timer' : clues.change && 'change',
      }),
    code: code && { ...code, method: marked?.method },
  }
  const allText = JSON.stringify([diagram, comparison])
  const names = Object.assign((address: number) => nodeOf(address), {
    endpointOf: (address: number) => focus.addressNames?.[address] ?? context.nodeOf?.endpointOf?.(address),
  })
  const tidy = (text: string): string => {
    const named = shortenIds(nameNodes(text, names), allText)
    // In a run, long numbers are nonces. In a direct call, every digit may matter.
    const short = replay === undefined ? named : shortenNonces(named)
    // The student's strings can contain control characters, which a terminal would obey.
    return truncate(short, 1000).replace(/\p{Cc}/gu, ' ')
  }
  return JSON.parse(JSON.stringify(diagram), (key, value: unknown) => {
    if (typeof value !== 'string' || key === 'file' || key === 'bits') return value
    return key === 'headline' ? value.split('\n', maxHeadlineLines).map(tidy).join('\n') : tidy(value)
  }) as FailureDiagram
}

/** Two short values need no highlighting. */
function isComparedInHeadline({ comparison, sentence }: Focus): boolean {
  if (comparison?.name === undefined || sentence === undefined) return false
  const quotes = (text: string, value: string): boolean =>
    value.length <= maxShortValueLength && text.includes(`${comparison.name}: ${value}`)
  return quotes(sentence.should, comparison.expected) && quotes(sentence.but, comparison.actual)
}

/** The bookkeeping of a library object, such as the request layer, isn't the student's doing. */
function omitLibraryChange({ clues = {}, sources }: FailureContext): Clues {
  const field = clues.handler?.fields.find(({ name }) => name === clues.change?.field)
  return field === undefined || isOwnState(field, sources) ? clues : { ...clues, change: undefined }
}

/** What the run proves comes first, then what the check knows, and then the place where the symptom appeared. */
function chooseMark(
  { kind, focus = {} }: Finding,
  context: FailureContext,
  symptom: ResponsibleCode | undefined,
): ResponsibleCode | undefined {
  const { sources, replay, error, clues = {} } = context
  const { field, method } = focus
  const thrown = kind === 'crashed' && error !== undefined ? throwingCode(error, sources) : undefined
  if (thrown !== undefined) return thrown
  if (field !== undefined) return withNote(findField(sources, field.name), field.note)
  const earlier = replay && earlierCode(focus, clues, replay, sources)
  if (earlier !== undefined || method === null) return earlier
  const decider = method === undefined ? undefined : decidingCode(method, sources, replay?.class)
  return decider === undefined || (symptom !== undefined && contains(sources, decider, symptom)) ? symptom : decider
}

function drawMeasurement(finding: Finding, replay: Replay | undefined): FailureDiagram | undefined {
  const measured = finding.focus?.measured
  if (measured === undefined || !Number.isFinite(measured.value + measured.limit)) return undefined
  return {
    ...writeHeadline(finding),
    setting: replay === undefined ? '' : describeNetwork(replay),
    figure: { kind: 'measurement', ...measured, bound: measured.value < measured.limit ? 'min' : 'max' },
  }
}

function drawRun(finding: Finding, { replay, sources, clues = {} }: FailureContext): FailureDiagram | undefined {
  if (replay === undefined) return undefined
  const fault = findFault(finding, replay.evidence, replay.event)
  if (fault === undefined) return { ...writeHeadline(finding), setting: describeNetwork(replay) }
  const effects = replay.handlers.get(fault.event.number)?.effects
  const figure = drawSequence(finding, fault, replay.evidence, clues, effects)
  const code = finding.kind === 'crashed' ? undefined : responsibleCode(finding.focus ?? {}, fault, replay, sources)
  const shown = finding.focus?.figure ? Infinity : figure.nodes.filter(({ node }) => node >= 0).length
  return {
    ...writeHeadline(nameWrongReceiver(finding, fault)),
    setting: describeNetwork(replay, shown),
    figure,
    ...(code && { code }),
  }
}

/** A check that waits for a packet only knows that it never came, but the run may show where it went. */
function nameWrongReceiver(finding: Finding, fault: Fault): Finding {
  const { focus } = finding
  if (fault.kind !== 'packet' || !fault.isMisaddressed || focus?.sentence === undefined) return finding
  const { from, to, message } = fault.packet
  const but = `it sent ${labelOf(message).label} to ${to === from ? 'itself' : who(to)}`
  const { note: _, ...facts } = finding
  return { ...facts, focus: { ...focus, sentence: { ...focus.sentence, but } } }
}

function describeNetwork({ evidence }: Replay, shown = Infinity): string {
  const { size } = evidence.run.session.simulation
  return `on a network of ${plural(size, 'node')}${shown < size ? ` (${shown} shown)` : ''}`
}

function drawDirectCheck(finding: Finding, { operation, sources }: FailureContext): FailureDiagram {
  const { kind, why, call, focus } = finding
  const text = { ...writeHeadline(finding), setting: '' }
  if (kind === 'missing') return text
  const [, called] = /^(\w+)\(/.exec(call ?? '') ?? []
  const handler = operation?.kind === 'deliver' ? handlerNames[operation.event.kind] : undefined
  const name = operation?.kind === 'call' ? operation.name : why.length > 0 ? (called ?? handler) : handler
  const definition = name === undefined || finding.isChoice ? undefined : findDefinition(sources, name)
  const lastCall = `The check failed after ${name}() ran${describeHelpers(definition, sources)}`
  if (why.length > 0) {
    const code = markEntry(definition, lastCall)
    return { ...text, figure: drawSteps(finding), ...(code && { code }) }
  }
  if (call === undefined) return text
  if (focus?.calls !== undefined) {
    const { position, total, ...figure } = focus.calls
    const { actual } = figure.calls.at(-1)!
    // If the check draws the result itself, the raw value adds nothing.
    const isQuoted = actual.length <= maxReturnedLength && focus.figure === undefined
    const code = markEntry(definition, `Returned ${isQuoted ? actual : 'the wrong result'}`)
    return { ...text, setting: total > 1 ? `on call ${position} of ${total}` : '', figure, ...(code && { code }) }
  }
  const code = markEntry(definition, lastCall)
  // A table of calls would present the first of two labeled values as the right answer.
  if (focus?.comparison === undefined || focus.comparison.labels !== undefined) {
    const note = [text.note ?? [], finding.isChoice || focus?.figure ? [] : `The call was ${call}.`].flat().join(' ')
    return { ...text, ...(note !== '' && { note }), ...(code && { code }) }
  }
  const { expected, actual } = focus.comparison
  return {
    ...text,
    figure: { kind: 'calls', calls: [{ call, expected, actual, passed: false }] },
    ...(code && { code }),
  }
}
