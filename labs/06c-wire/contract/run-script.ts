import { deriveStream } from '@peerlab/engine'
import {
  addNote,
  fieldsOf,
  firstFinding,
  gather,
  plural,
  show,
  withShould,
  type Evidence,
  type Finding,
  type Outcome,
  type SubjectFactory,
  type Violation,
} from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { describeCut, drawChunks } from './draw-chunks.ts'
import { drawExchange } from './draw-exchange.ts'
import { joinBytes } from './pipe-rules.ts'
import {
  countBytes,
  stepAt,
  toSpec,
  violation,
  type Delivery,
  type Marks,
  type Output,
  type Script,
  type Step,
  type StepViolation,
} from './script.ts'

interface Failure {
  readonly finding: Finding
  /** The script up to the step that failed. */
  readonly script: Script
  readonly cuts: readonly number[]
  readonly nodes: readonly number[]
  readonly marks: Marks
  /** Returns what the failing node had done by the end of a step. */
  readonly outputAt: (step: number) => Output
}

const maxShrinkRuns = 80
/** Longer scripts run only uncut. */
const maxCutBytes = 2000

/** Runs the scripts uncut, then cut by the seed, then byte by byte, and finally on two connections at once. */
export async function judgeScripts(
  scripts: readonly Script[],
  seed: number,
  subject: SubjectFactory,
): Promise<Outcome> {
  const random = deriveStream(seed, 'cuts')
  const someCuts = (length: number): number[] => wire.drawCuts(random, length, Math.ceil(length / 24))
  const short = scripts.filter(({ steps }) => countBytes(steps) <= maxCutBytes)
  const withBytes = short.filter(({ steps }) => countBytes(steps) > 0)
  const onePerTarget = short.filter(({ target }, i) => target !== short[i - 1]?.target)
  const rounds = [
    { scripts, cut: () => [], nodes: [1] },
    { scripts: withBytes, cut: someCuts, nodes: [1] },
    { scripts: withBytes, cut: wire.allCuts, nodes: [1] },
    { scripts: onePerTarget, cut: someCuts, nodes: [1, 2] },
  ]
  for (const { scripts: chosen, cut, nodes } of rounds) {
    for (const script of chosen) {
      const failure = await runScript(script, { cuts: cut(countBytes(script.steps)), nodes }, subject)
      if (failure !== undefined) return { finding: illustrate(await removeCuts(failure, subject)) }
    }
  }
  return {}
}

/** Removes ever smaller groups of cuts, until the failure needs each one that's left. The bytes stay the same. */
async function removeCuts(original: Failure, subject: SubjectFactory): Promise<Failure> {
  let smallest = original
  let groupSize = original.cuts.length
  let start = 0
  for (let run = 0; run < maxShrinkRuns && groupSize > 0; run++) {
    // Removing later cuts first leaves the earliest failure, which has the least to show.
    const cuts = smallest.cuts.toReversed().toSpliced(start, groupSize).reverse()
    const smaller = await runScript(smallest.script, { cuts, nodes: original.nodes }, subject)
    if (smaller === undefined) start += groupSize
    else smallest = smaller
    if (start < smallest.cuts.length) continue
    groupSize = Math.min(Math.floor(groupSize / 2), smallest.cuts.length)
    start = 0
  }
  return smallest
}

function illustrate({ finding, script, cuts, nodes, marks, outputAt }: Failure): Finding {
  if (finding.kind === 'missing' || script.steps.length === 0) return finding
  const chunks = drawChunks(script.steps, cuts)
  const figure = chunks ?? drawExchange(script, outputAt, marks)
  const described = finding.kind === 'crashed' ? describeCrash(finding, script) : finding
  const focus = { ...described.focus, setting: `on ${plural(nodes.length, 'connection')}`, figure, state: [] }
  // If the failure needs a cut or a second connection, the other details of the input are incidental.
  const bare = { ...described, focus, note: finding.kind === 'crashed' ? described.note : undefined }
  if (nodes.length > 1) return addNote(bare, 'Two connections ran your code at once.')
  if (chunks === undefined) return described.note === undefined ? addNote(bare, script.note) : { ...described, focus }
  const count = cuts.length === 1 ? '1 cut' : `${cuts.length} cuts, the first`
  return addNote(
    bare,
    `The same bytes passed uncut in another run, but fail with ${count} ${describeCut(script.steps, cuts[0]!)}.`,
  )
}

/** Names the student's function and its input, in place of the node and the message that carried the input. */
function describeCrash(finding: Finding, { target, steps }: Script): Finding {
  const but = finding.focus?.sentence?.but ?? ''
  const input = steps.at(-1)!.command === undefined ? 'what the peer sent' : "the application's call"
  const should = `${target === 'Session' ? 'Your session' : `${target}()`} should handle ${input}`
  const error = finding.thrown?.message ?? ''
  const note = but.includes(error) ? undefined : `The error was: ${error}`
  return { ...withShould(finding, should), note }
}

async function runScript(script: Script, delivery: Delivery, subject: SubjectFactory): Promise<Failure | undefined> {
  const record = gather(toSpec(script, delivery), await subject({ together: true }), 'Libp2pNode')
  const evidence = { ...record, nodeRoles: ['peer'] }
  const crashStep = evidence.failure === undefined ? Infinity : stepAt(evidence.run.session.simulation.now)
  const failAt = (index: number, node: number, finding: Finding, marks: Marks): Failure => {
    const steps = script.steps.slice(0, index + 1)
    const length = countBytes(steps)
    const cuts = delivery.cuts.filter((cut) => cut < length)
    const outputAt = (step: number): Output => readOutput(evidence, node, step)
    return { finding, script: { ...script, steps }, cuts, nodes: delivery.nodes, marks, outputAt }
  }
  for (const [index, step] of script.steps.entries()) {
    if (index >= crashStep) break
    for (const node of delivery.nodes) {
      const found = checkStep(step, readOutput(evidence, node, index))
      if (found === undefined) continue
      const located = { ...locate(script, evidence, node, index), ...found }
      const property = { title: script.title, check: () => located }
      return failAt(index, node, firstFinding({ ...evidence, failure: undefined }, [property])!, found)
    }
  }
  const finding = firstFinding(evidence, [])
  return finding && failAt(crashStep, evidence.failure?.node ?? 1, finding, { mark: 'throws', isEvidence: () => true })
}

/** Points at a step's last event, and at the code that handled it. */
function locate({ target, steps }: Script, { trace }: Evidence, node: number, index: number): Partial<Violation> {
  const events = [...trace.events()].filter((event) => event.node === node && stepAt(event.time) <= index)
  const at = events.at(-1)?.number
  if (target !== 'Session') return { at, method: target }
  const { command, frame } = steps.slice(0, index + 1).findLast((step) => step.command?.type !== 'count')!
  // Any other frame passes through both the session and its stream, so either could be at fault.
  if (frame?.flags.includes('SYN')) return { at, method: 'Session.onFrame' }
  return { at, method: sessionMethods[command?.type ?? ''] ?? null }
}

const sessionMethods: { readonly [command: string]: string } = {
  open: 'Session.open',
  write: 'Stream.onWrite',
  close: 'Stream.onClose',
  read: 'Stream.onRead',
}

function checkStep({ frame, valid, violates, expect = [] }: Step, output: Output): StepViolation | undefined {
  const [alarm] = output.reports('violation')
  if (violates !== undefined) {
    if (alarm !== undefined) return undefined
    return violation('wire/reject-invalid', {
      should: `Your code should throw a ProtocolViolation for ${violates}`,
      but: 'it threw nothing',
      missing: 'throw',
      isEvidence: affectsLimits,
    })
  }
  const unmet = expect.map((check) => check(output)).find((found) => found !== undefined)
  if (alarm === undefined) return unmet
  // A parser may throw because it misread earlier bytes. Otherwise, the exception causes whatever else is wrong.
  if (frame === undefined && unmet !== undefined && unmet.missing === undefined && unmet.wrong !== 'close') return unmet
  const input = frame === undefined ? 'input' : `${[frame.type, ...frame.flags].join('+')} frame`
  return violation('wire/accept-valid', {
    should: `Your code should accept ${valid ?? `this valid ${input}`}`,
    but: `it threw a ProtocolViolation: ${show(alarm['reason'])}`,
    wrong: 'throw',
    ...(frame?.type === 'DATA' && { method: null }),
    isEvidence: affectsLimits,
  })
}

function affectsLimits({ frame, command }: Step): boolean {
  return frame === undefined ? command?.type === 'stall' : frame.type === 'DATA' || frame.flags.length > 0
}

function readOutput(evidence: Evidence, node: number, lastStep: number): Output {
  const { sent, trace } = evidence
  const messages = sent
    .filter(({ from, time }) => from === node && stepAt(time) <= lastStep)
    .map(({ message }) => fieldsOf(message))
  const reports = trace.reports.filter((report) => report.node === node && stepAt(report.time) <= lastStep)
  return {
    written: joinBytes(messages.map(({ bytes }) => bytes)),
    isClosed: messages.some(({ type }) => type === 'close'),
    frames: messages.filter(({ flags }) => Array.isArray(flags)) as wire.FrameMessage[],
    reports: (name) => reports.filter(({ event }) => event === name).map(({ detail }) => fieldsOf(detail)),
    before: () => readOutput(evidence, node, lastStep - 1),
  }
}
