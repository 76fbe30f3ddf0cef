import type { Finding } from '../contract.ts'
import { nameNodes, type NodeLookup } from '../debug/log-lines.ts'
import type { Replay } from '../debug/replay-failure.ts'
import type { SubjectOperation } from '../debug/subject-recorder.ts'
import { plural } from '../format.ts'
import { nameAddressFields } from '../name-addresses.ts'
import { handlerNames, type SubjectFailure } from '../subject/subject.ts'
import type { CallsFigure, FailureDiagram } from './failure-diagram.ts'
import { findFault } from './find-fault.ts'
import { shortenIds, shortenNonces, truncate } from './labels.ts'
import { findDefinition, responsibleCode, topFrame, withNote, type SourceFiles } from './responsible-code.ts'
import { writeHeadline } from './headline.ts'
import { sequenceOf, sequenceOfSteps } from './sequence.ts'

/** What's known about the run behind a finding. */
export interface FailureContext {
  readonly sources: SourceFiles
  /** Undefined if the check didn't run a simulation, or if we couldn't repeat it. */
  readonly replay?: Replay | undefined
  /** The call to the student's code that the finding is about. */
  readonly operation?: SubjectOperation | undefined
  /** The last exception that the code threw. */
  readonly error?: SubjectFailure | undefined
  readonly nodeOf?: NodeLookup | undefined
}

export function drawFailure(finding: Finding, context: FailureContext): FailureDiagram {
  const { sources, replay, error, nodeOf = () => -1 } = context
  const drawn = drawMeasurement(finding, replay) ?? (replay && drawRun(finding, replay, sources))
  const thrownAt =
    finding.kind === 'crashed' ? withNote(topFrame(error?.stack, sources), `Threw ${error?.name}`) : undefined
  const base = drawn ?? drawDirectCheck(finding, context)
  const { figure = base.figure, comparison } = finding.focus ?? {}
  const diagram = {
    ...base,
    figure,
    comparison: figure?.kind === 'calls' ? undefined : comparison,
    code: thrownAt ?? base.code,
  }
  const allText = JSON.stringify(diagram)
  const tidy = (text: string): string => {
    const named = nameNodes(nameAddressFields(text, nodeOf), nodeOf)
    // The student's strings can contain control characters, which a terminal would obey.
    return truncate(shortenNonces(shortenIds(named, allText), allText), 1000).replace(/\p{Cc}/gu, ' ')
  }
  return JSON.parse(allText, (key, value: unknown) =>
    typeof value === 'string' && key !== 'file' && key !== 'bits' ? tidy(value) : value,
  ) as FailureDiagram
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

function drawRun(finding: Finding, replay: Replay, sources: SourceFiles): FailureDiagram | undefined {
  const fault = findFault(finding, replay.evidence, replay.event)
  if (fault === undefined) return undefined
  const figure = sequenceOf(finding, fault, replay.evidence)
  const setup = finding.call === undefined ? [] : `This run used ${finding.call}.`
  const cause = [setup, finding.cause ?? []].flat().join(' ')
  const method = finding.focus?.method
  const decider = !method ? undefined : findDefinition(sources, method, replay.class)
  const code = withNote(decider, 'The marked step depends on this method') ?? responsibleCode(fault, replay, sources)
  return {
    ...writeHeadline({ ...finding, cause }),
    setting: describeNetwork(replay, figure.nodes.filter(({ node }) => node >= 0).length),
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
    const code = withNote(definition, lastCall)
    return { ...text, figure: sequenceOfSteps(finding), ...(code && { code }) }
  }
  if (call === undefined) return text
  const failed = {
    call,
    ...(focus?.comparison ?? { expected: finding.expected, actual: finding.happened }),
    passed: false,
  }
  const { position, total, ...known } = focus?.calls ?? { position: 0, total: 0 }
  const figure: CallsFigure = { kind: 'calls', calls: [failed], ...known }
  const code = withNote(definition, lastCall)
  return { ...text, setting: total > 1 ? `on call ${position} of ${total}` : '', figure, ...(code && { code }) }
}
