import type { Finding } from '../contract.ts'
import { nameNodes, type NodeLookup } from '../debug/log-lines.ts'
import type { Replay } from '../debug/replay-failure.ts'
import type { SubjectOperation } from '../debug/subject-recorder.ts'
import { plural } from '../format.ts'
import { nameAddressFields } from '../name-addresses.ts'
import { handlerNames, type SubjectFailure } from '../subject/subject.ts'
import type { Clues } from '../history/investigate.ts'
import { describeClues } from './describe-clues.ts'
import { drawState } from './draw-state.ts'
import type { FailureDiagram, ResponsibleCode } from './failure-diagram.ts'
import { findFault } from './find-fault.ts'
import { shortenIds, shortenNonces, truncate } from './labels.ts'
import { decidingCode, earlierCode, markEntry, responsibleCode, withNote } from './responsible-code.ts'
import { contains, findDefinition, findEnclosing, findField, topFrame, type SourceFiles } from './search-source.ts'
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

export function drawFailure(finding: Finding, context: FailureContext): FailureDiagram {
  const { sources, replay, clues = {}, nodeOf = () => -1 } = context
  const drawn = drawMeasurement(finding, replay) ?? drawRun(finding, context) ?? drawDirectCheck(finding, context)
  const { focus = {} } = finding
  const { figure = drawn.figure, comparison } = focus
  const earlier = describeClues(clues)
  const code = chooseMark(finding, context, drawn.code)
  const marked = code && findEnclosing(sources, code)
  const diagram = {
    ...drawn,
    figure,
    comparison: figure?.kind === 'calls' ? undefined : comparison,
    earlier: earlier && { text: earlier },
    state:
      replay && clues.handler && drawState(clues.handler, { focus, sources, className: replay.class, marked, nodeOf }),
    code: code && { ...code, method: marked?.method },
  }
  // Name both compared values, so that two tokens are shortened alike.
  const compared =
    comparison && [comparison.expected, comparison.actual].map((value) => `${comparison.name ?? ''} ${value}`)
  const allText = JSON.stringify([diagram, compared])
  const tidy = (text: string): string => {
    const named = nameNodes(nameAddressFields(text, nodeOf), nodeOf)
    // The student's strings can contain control characters, which a terminal would obey.
    return truncate(shortenNonces(shortenIds(named, allText), allText), 1000).replace(/\p{Cc}/gu, ' ')
  }
  return JSON.parse(JSON.stringify(diagram), (key, value: unknown) => {
    if (typeof value !== 'string' || key === 'file' || key === 'bits') return value
    return key === 'headline' ? value.split('\n', maxHeadlineLines).map(tidy).join('\n') : tidy(value)
  }) as FailureDiagram
}

/** What the run proves comes first, then what the check knows, and then the place where the symptom appeared. */
function chooseMark(
  { kind, focus = {} }: Finding,
  context: FailureContext,
  symptom: ResponsibleCode | undefined,
): ResponsibleCode | undefined {
  const { sources, replay, error, clues = {} } = context
  const { field, method } = focus
  const thrownAt = kind === 'crashed' ? topFrame(error?.stack, sources) : undefined
  if (thrownAt !== undefined) return { ...thrownAt, note: `Threw ${error?.name}`, kind: 'exception' }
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
  if (fault === undefined) return undefined
  const figure = drawSequence(finding, fault, replay.evidence, clues)
  const setup = finding.call === undefined ? [] : `This run used ${finding.call}.`
  const cause = [setup, finding.cause ?? []].flat().join(' ')
  const code = responsibleCode(finding.focus ?? {}, fault, replay, sources)
  const shown = finding.focus?.figure ? Infinity : figure.nodes.filter(({ node }) => node >= 0).length
  return {
    ...writeHeadline({ ...finding, cause }),
    setting: describeNetwork(replay, shown),
    figure,
    ...(code && { code }),
  }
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
  const lastCall = `The check failed after a call to ${name}()`
  if (why.length > 0) {
    const code = markEntry(definition, lastCall)
    return { ...text, figure: drawSteps(finding), ...(code && { code }) }
  }
  if (call === undefined) return text
  if (focus?.calls !== undefined) {
    const { position, total, ...figure } = focus.calls
    const code = withNote(definition, truncate(`Returned ${figure.calls.at(-1)!.actual}`, 80))
    return { ...text, setting: total > 1 ? `on call ${position} of ${total}` : '', figure, ...(code && { code }) }
  }
  const code = markEntry(definition, lastCall)
  if (focus?.comparison === undefined) {
    const note = [text.note ?? [], finding.isChoice ? [] : `The call was ${call}.`].flat().join(' ')
    return { ...text, ...(note !== '' && { note }), ...(code && { code }) }
  }
  const { expected, actual } = focus.comparison
  return {
    ...text,
    figure: { kind: 'calls', calls: [{ call, expected, actual, passed: false }] },
    ...(code && { code }),
  }
}
