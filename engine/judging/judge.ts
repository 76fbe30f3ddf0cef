import type { InvalidData, Message } from '../core/data.ts'
import { groupBy } from '../core/group-by.ts'
import { mean } from '../core/statistics.ts'
import type { Trace, TracedEvent } from '../core/trace.ts'
import { labelNode, stepsTo, unwrap, type Step } from '../measures/why.ts'
import type { RunSpec } from '../scenarios/run.ts'
import { describeThrow, missingExport } from './calls.ts'
import type { Finding, Measurement, Outcome, SubjectFactory } from './contract.ts'
import type { Focus } from './diagram/focus.ts'
import { labelOf, timerLabel } from './diagram/labels.ts'
import { defaultLimits, gather, type Evidence, type RunLimits } from './evidence.ts'
import { ms } from './format.ts'
import { noteLateOutput } from './late-output.ts'
import { likelyCause } from './likely-cause.ts'
import { noteAddress } from './note-address.ts'
import type { Property } from './property.ts'
import { show } from './subject/show.ts'
import { smallerSpecs } from './shrink.ts'
import { addNote, toFinding, type Violation } from './violation.ts'

export type { Property, Violation }

/** A test case: a run and the properties that must hold in it. */
export interface Case<E extends Evidence = Evidence> {
  readonly spec: RunSpec
  readonly properties: readonly Property<E>[]
  /** Runs all nodes in one realm, so that properties can detect state that leaks between nodes. */
  readonly together?: boolean
  /** Skips shrinking, for a failure that's explained by a pattern in the whole run. */
  readonly isFullSize?: boolean
}

/**
 * A fallback property that's checked last, because a more specific property usually gives the student a better
 * explanation.
 */
const staysWithinLimits = ({ packets: maxPackets, events: maxEvents }: RunLimits): Property => ({
  title: `a run takes fewer than ${maxPackets} packets and ${maxEvents} events`,
  check({ run: { session }, sent, trace }) {
    if (sent.length < maxPackets && trace.length < maxEvents) return undefined
    const isStorm = sent.length >= maxPackets
    const usage = isStorm ? `had sent ${sent.length} packets` : `had handled ${trace.length} events`
    const activity = isStorm ? 'traffic' : 'timers'
    return {
      rule: 'run/settles',
      sentence: { should: `The ${activity} should stop`, but: `the nodes ${usage} by ${ms(session.simulation.now)}` },
      expected: `the ${activity} to stop (a correct solution stays under half of the limit)`,
      mark: 'still running',
      happened: `the run was stopped at ${ms(session.simulation.now)}, when the nodes ${usage}`,
      at: trace.length,
    }
  },
})

/** The code under test and the reference solution to compare it with. */
export interface Harness<E extends Evidence = Evidence> {
  readonly subject: SubjectFactory
  /** A correct solution. Shrinking only accepts a smaller run if this solution passes it. */
  readonly reference: SubjectFactory
  /** The name of the class that both the code under test and the reference solution export. */
  readonly class: string
  /** Derives the lab-specific data that the properties inspect. */
  readonly interpret: (evidence: Evidence) => E
}

/** The maximum number of runs to try while shrinking one failure. */
const maxShrinkRuns = 60

/** The total event budget for shrinking, so that we don't rerun a message storm 60 times. */
const maxShrinkEvents = 15_000

/** Runs the test cases in order. If there's a reference solution, shrinks the first failure to a small reproduction. */
export async function judgeCases<E extends Evidence>(
  cases: readonly Case<E>[],
  baseHarness: Omit<Harness<E>, 'reference'> & Partial<Pick<Harness<E>, 'reference'>>,
): Promise<Outcome> {
  const measured: Measurement[] = []
  for (const { spec, properties, together = false, isFullSize } of cases) {
    const options = { together, properties: properties.map(({ title }) => title) }
    const subject: SubjectFactory = () => baseHarness.subject(options)
    const harness = { ...baseHarness, subject }
    const evidence = await interpretRun(spec, harness, subject)
    const finding = await firstLastingFinding(evidence, properties, harness)
    if (finding?.kind === 'missing') return { finding }
    if (finding !== undefined) {
      const { reference } = harness
      if (reference === undefined || isFullSize) return { finding }
      return { finding: await shrink(finding, properties, { ...harness, reference }) }
    }
    for (const property of properties) if (property.measure !== undefined) measured.push(property.measure(evidence))
  }
  return { measured: averageMetrics(measured) }
}

async function interpretRun<E extends Evidence>(
  spec: RunSpec,
  harness: Pick<Harness<E>, 'class' | 'interpret'>,
  subject: SubjectFactory,
): Promise<E> {
  return harness.interpret(gather(spec, await subject(), harness.class))
}

/** Like {@link firstFinding}, but excuses a property that holds in a run that lasts until its `deadline`. */
async function firstLastingFinding<E extends Evidence>(
  evidence: E,
  properties: readonly Property<E>[],
  harness: Omit<Harness<E>, 'reference'>,
): Promise<Finding | undefined> {
  const finding = firstFinding(evidence, properties)
  const goal = properties.find(({ title }) => title === finding?.property)
  if (goal?.deadline === undefined) return finding
  const { spec } = evidence
  const longerSpec = { ...spec, parameters: { ...spec.parameters, duration: goal.deadline } }
  const longer = await interpretRun(longerSpec, harness, harness.subject)
  if (longer.failure !== undefined || goal.check(longer) !== undefined) return finding
  const others = properties.filter((property) => property !== goal)
  return firstLastingFinding(evidence, others, harness)
}

/** Returns the run's crash, or else the first property that it violates. */
export function firstFinding<E extends Evidence>(
  evidence: E,
  properties: readonly Property<E>[],
  limits = defaultLimits,
): Finding | undefined {
  if (evidence.failure !== undefined) return noteAddress(crashFinding(evidence, evidence.failure), evidence)
  const withinLimits = staysWithinLimits(limits)
  for (const { title, check, measure } of [...properties, withinLimits]) {
    const found = check(evidence)
    if (found === undefined) continue
    const violation = noteLateOutput(found, evidence)
    const { nodeNames, nodeRoles, nodeOrder, spec } = evidence
    const measured = violation.measured ?? findExcess(violation, () => measure?.(evidence))
    const cause =
      violation.cause ?? properties.map((each) => each.suspect?.(evidence)).find((text) => text !== undefined)
    // In a run that was cut short, something that "never happened" may still have been on its way.
    const cutShort = title === withinLimits.title ? undefined : withinLimits.check(evidence)
    const why = violation.why ?? relevantStepsTo(evidence, violation.at ?? 0)
    const focus = { ...(nodeNames && { nodeNames }), ...(nodeRoles && { nodeRoles }), ...(nodeOrder && { nodeOrder }) }
    const columns = Object.keys(focus).length > 0 && { focus }
    const finding = toFinding({ ...violation, cause, why, measured }, { property: title, spec, ...columns })
    return noteAddress(addNote(finding, cutShort && `Note that ${cutShort.happened}.`), evidence)
  }
  return undefined
}

/** A property that measures efficiency gets a chart, unless its violation points at something else. */
function findExcess(violation: Violation, measure: () => Measurement | undefined): Measurement | undefined {
  const { packet, report, mark, related, figure } = violation
  if ([packet, report, mark, related, figure].some((each) => each !== undefined)) return undefined
  try {
    const cost = measure()
    return cost !== undefined && cost.value > cost.limit ? cost : undefined
  } catch {
    return undefined // `measure` may assume that its property holds.
  }
}

/**
 * Leaves out the timers of built-in nodes. An attacker that sends on a repeating timer would otherwise fill the chain
 * with steps that have nothing to do with the student's code.
 */
function relevantStepsTo({ trace, labNodes, nodeNames, nodeRoles = nodeNames }: Evidence, event: number): Step[] {
  const steps = stepsTo(trace, event, nodeRoles)
  const chain = steps.length === 0 ? [] : trace.chain(event).filter(({ kind }) => kind !== 'control')
  const isBuiltInTimer = ({ node, kind }: TracedEvent): boolean => labNodes?.has(node) === false && kind === 'timer'
  return steps.filter((_, i) => i === steps.length - 1 || !isBuiltInTimer(chain[i]!))
}

/** Averages each metric over a task's runs. */
function averageMetrics(all: readonly Measurement[]): readonly Measurement[] {
  return [...groupBy(all, ({ name }) => name).values()].map((same) => ({
    ...same[0]!,
    value: mean(same.map(({ value }) => value)),
  }))
}

/** Greedily replaces the failing run with smaller runs that violate the same property, until no smaller run does. */
async function shrink<E extends Evidence>(
  original: Finding,
  properties: readonly Property<E>[],
  harness: Harness<E>,
): Promise<Finding> {
  let smallest = original
  let runs = 0
  let events = 0
  const countingHarness = {
    ...harness,
    interpret: (evidence: Evidence) => ((events += evidence.trace.length), harness.interpret(evidence)),
  }
  for (let hasShrunk = true; hasShrunk;) {
    hasShrunk = false
    for (const spec of smallerSpecs(smallest.spec)) {
      if (runs++ >= maxShrinkRuns || events >= maxShrinkEvents) return smallest
      const smaller = await checkCandidate(spec, properties, countingHarness)
      if (smaller?.property !== original.property || smaller.kind !== original.kind) continue
      smallest = { ...smaller, isShrunk: true }
      hasShrunk = true
      break
    }
  }
  return smallest
}

async function checkCandidate<E extends Evidence>(
  spec: RunSpec,
  properties: readonly Property<E>[],
  harness: Harness<E>,
): Promise<Finding | undefined> {
  try {
    // Correct code can also fail if the run is too small for a ratio or an average to be meaningful.
    if (firstFinding(await interpretRun(spec, harness, harness.reference), properties) !== undefined) return undefined
    return firstFinding(await interpretRun(spec, harness, harness.subject), properties)
  } catch (error) {
    if (error instanceof RangeError) return undefined // The smaller spec has an impossible graph or refers to a removed node.
    throw error
  }
}

function crashFinding(evidence: Evidence, { error, event, node }: NonNullable<Evidence['failure']>): Finding {
  const { trace, spec, nodeNames, nodeRoles } = evidence
  if (error.name === 'MissingExport') return { ...missingExport(error), spec }
  const handled = event <= trace.length ? trace.event(event) : undefined
  const during = handled === undefined ? 'an event' : describeEvent(handled) + injectionNote(trace, event)
  const received = handled?.kind === 'message' ? unwrap(handled.subject as Message) : undefined
  const cause = likelyCause(error, received)
  const { but, note = [] } = describeThrow(error)
  const should = `Node ${node} should handle ${handled ? nameEvent(handled) : 'every event'}`
  const focus =
    error.invalid === undefined
      ? { sentence: { should, but } }
      : describeInvalidOutput(node, error.message, error.invalid)
  // An ordinary message is rarely the reason for an exception, but one that the test made up often is.
  const isSuspect = received !== undefined && injectionNote(trace, event) !== ''
  const notes = [error.invalid ? [] : note, isSuspect ? `The incoming message was ${show(received)}.` : []].flat()
  const position = locateThrow(error.stack)
  return {
    kind: 'crashed',
    errorName: error.name,
    ...(position && { thrown: { ...position, message: error.message } }),
    rule: 'code/handler-throws',
    property: 'handlers never throw, regardless of their input',
    focus: { ...focus, thrownIn: event, ...(nodeNames && { nodeNames }), ...(nodeRoles && { nodeRoles }) },
    ...(notes.length > 0 && { note: notes.join(' ') }),
    expected: `${labelNode(node, nodeNames)} to handle ${during}`,
    happened: `it threw ${error.name}: ${error.message}${position ? `, at ${position.file}:${position.line}` : ''}`,
    ...(cause !== undefined && { cause }),
    why: [...lastMessageBeforeTimer(evidence, event, node), ...relevantStepsTo(evidence, event)].sort(
      (a, b) => a.time - b.time,
    ),
    spec,
  }
}

/**
 * Returns the last message that a node received before its timer handler threw. That message often causes the crash,
 * but isn't always in the timer's causal chain.
 */
function lastMessageBeforeTimer(
  { trace, nodeNames, nodeRoles = nodeNames }: Evidence,
  event: number,
  node: number,
): readonly Step[] {
  if (event > trace.length || trace.event(event).kind !== 'timer') return []
  const received = [...trace.events()].findLast(({ kind, ...each }) => kind === 'message' && each.node === node)
  const isInChain = trace.chain(event).some(({ number }) => number === received?.number)
  return received === undefined || isInChain ? [] : stepsTo(trace, received.number, nodeRoles).slice(-1)
}

function describeInvalidOutput(node: number, message: string, { path, problem, undefinedField }: InvalidData): Focus {
  // The error's advice to omit an undefined field is wrong if the protocol requires that field.
  const fact = undefinedField === undefined ? message : `${path} ${problem}`
  // A relay's envelope has the student's message in its own `message` field.
  const but = fact.replace('message.message', 'message')
  return {
    sentence: { should: `Node ${node} should output only valid data`, but },
    fields: path.split('.').slice(-1),
  }
}

function nameEvent({ kind, subject }: TracedEvent): string {
  if (kind === 'message' || kind === 'command') return `the ${labelOf(subject as Message).label} ${kind}`
  return `its ${kind === 'timer' ? timerLabel(subject) : kind}`
}

function describeEvent({ kind, subject }: TracedEvent): string {
  const message = kind === 'message' ? unwrap(subject as Message) : undefined
  if (message !== undefined) return `a message of type ${show(message.type)}: ${show(message)}`
  return kind === 'timer' ? `its timer "${String(subject)}"` : `its ${kind}`
}

/** Points out injected messages, so that students don't search the run for a node that sent them. */
function injectionNote(trace: Trace, event: number): string {
  const { cause } = trace.event(event)
  return cause > 0 && trace.event(cause).subject === 'inject' ? ' (injected by the test)' : ''
}

/** Returns the first stack frame outside the engine and its libraries. */
function locateThrow(stack: string | undefined): { readonly file: string; readonly line: number } | undefined {
  const frames = (stack ?? '')
    .split('\n')
    .filter((line) => /^\s+at /.test(line) && !/[\\/](?:engine|node_modules)[\\/]/.test(line))
  const [frame = ''] = frames
  // The sandbox gives a script's path in the lab's directory. Any other path is shortened to the file's name.
  const location =
    /^ {4}at (?!\/)([^:\\]+\.[cm]?[jt]s):(\d+):\d+$/.exec(frame) ??
    /([\w.-]+\.(?:[cm]?ts|rs|go))[^\s():]*:(\d+):\d+/.exec(frame)
  return location === null ? undefined : { file: location[1]!, line: Number(location[2]) }
}
