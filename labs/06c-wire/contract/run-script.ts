import { deriveStream } from '@peerlab/engine'
import {
  addNote,
  fieldsOf,
  firstFinding,
  gather,
  plural,
  show,
  violation,
  type Evidence,
  type Finding,
  type Outcome,
  type SubjectFactory,
  type Violation,
} from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { drawChunks } from './draw-chunks.ts'
import { drawStream } from './draw-stream.ts'
import { joinBytes } from './pipe-rules.ts'
import { countBytes, stepAt, toSpec, type Delivery, type Output, type Script, type Step } from './script.ts'

interface Failure {
  readonly finding: Finding
  /** The script up to the step that failed. */
  readonly script: Script
  readonly cuts: readonly number[]
  readonly nodes: readonly number[]
  /** Returns the frames that the failing node sent in a step. */
  readonly sentAt: (step: number) => readonly wire.FrameMessage[]
}

const maxShrinkRuns = 80

/** Runs the scripts uncut, then cut by the seed, then byte by byte, and finally on two connections at once. */
export async function judgeScripts(
  scripts: readonly Script[],
  seed: number,
  subject: SubjectFactory,
): Promise<Outcome> {
  const random = deriveStream(seed, 'cuts')
  const someCuts = (length: number): number[] => wire.drawCuts(random, length, Math.ceil(length / 24))
  const withBytes = scripts.filter(({ steps }) => countBytes(steps) > 0)
  const onePerTarget = scripts.filter(({ target }, i) => target !== scripts[i - 1]?.target)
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

function illustrate({ finding, script, cuts, nodes, sentAt }: Failure): Finding {
  if (finding.kind === 'missing') return finding
  const figure = drawChunks(script.steps, cuts) ?? drawStream(script.steps, sentAt)
  const focus = { ...finding.focus, ...(figure && { figure }) }
  const cut = figure?.rows.find(({ fault }) => fault !== undefined)?.fault
  let context = script.note
  if (cut !== undefined) context = `The same bytes pass uncut, but fail with ${plural(cuts.length, 'cut')} (${cut}).`
  if (nodes.length > 1) context = 'Two connections ran your code at once. Do they share a variable?'
  // For a crash, the figure replaces a note with the raw message.
  const note = finding.kind === 'crashed' ? undefined : finding.note
  return addNote({ ...finding, focus, note }, context)
}

async function runScript(script: Script, delivery: Delivery, subject: SubjectFactory): Promise<Failure | undefined> {
  const evidence = gather(toSpec(script, delivery), await subject({ together: true }), 'Libp2pNode')
  const crashStep = evidence.failure === undefined ? Infinity : stepAt(evidence.run.session.simulation.now)
  const failAt = (index: number, node: number, finding: Finding): Failure => {
    const steps = script.steps.slice(0, index + 1)
    const length = countBytes(steps)
    const cuts = delivery.cuts.filter((cut) => cut < length)
    const sentUntil = (step: number) => readOutput(evidence, node, step).frames
    const sentAt = (step: number) => sentUntil(step).slice(sentUntil(step - 1).length)
    return { finding, script: { ...script, steps }, cuts, nodes: delivery.nodes, sentAt }
  }
  for (const [index, step] of script.steps.entries()) {
    if (index >= crashStep) break
    for (const node of delivery.nodes) {
      const found = checkStep(step, readOutput(evidence, node, index))
      if (found === undefined) continue
      const located = { ...locate(script, evidence, node, index), ...found }
      const property = { title: script.title, check: () => located }
      return failAt(index, node, firstFinding({ ...evidence, failure: undefined }, [property])!)
    }
  }
  const finding = firstFinding(evidence, [])
  return finding && failAt(crashStep, evidence.failure?.node ?? 1, finding)
}

/** Points at a step's last event, and at the code that handled it. */
function locate({ target, steps }: Script, { trace }: Evidence, node: number, index: number): Partial<Violation> {
  const events = [...trace.events()].filter((event) => event.node === node && stepAt(event.time) <= index)
  const { command } = steps.slice(0, index + 1).findLast((step) => step.command?.type !== 'count')!
  const method = target === 'Session' ? (sessionMethods[command?.type ?? ''] ?? 'Session.onFrame') : target
  return { at: events.at(-1)?.number, method }
}

const sessionMethods: { readonly [command: string]: string } = {
  open: 'Session.open',
  write: 'Stream.onWrite',
  close: 'Stream.onClose',
  read: 'Stream.onRead',
}

function checkStep({ violates, expect = [] }: Step, output: Output): Violation | undefined {
  const [alarm] = output.reports('violation')
  if (violates !== undefined) {
    if (alarm !== undefined) return undefined
    return violation('wire/reject-invalid', {
      should: `Your code should throw a ProtocolViolation for ${violates}`,
      but: 'it carried on',
    })
  }
  const unmet = expect.map((check) => check(output)).find((found) => found !== undefined)
  if (alarm === undefined) return unmet
  if (unmet !== undefined) return addNote(unmet, `It threw a ProtocolViolation: ${show(alarm['reason'])}.`)
  return violation('wire/accept-valid', {
    should: 'Your code should keep this connection open',
    but: `it threw a ProtocolViolation: ${show(alarm['reason'])}`,
  })
}

function readOutput({ sent, trace }: Evidence, node: number, lastStep: number): Output {
  const messages = sent
    .filter(({ from, time }) => from === node && stepAt(time) <= lastStep)
    .map(({ message }) => fieldsOf(message))
  const reports = trace.reports.filter((report) => report.node === node && stepAt(report.time) <= lastStep)
  return {
    written: joinBytes(messages.map(({ bytes }) => bytes)),
    isClosed: messages.some(({ type }) => type === 'close'),
    frames: messages.filter(({ flags }) => Array.isArray(flags)) as wire.FrameMessage[],
    reports: (name) => reports.filter(({ event }) => event === name).map(({ detail }) => fieldsOf(detail)),
  }
}
