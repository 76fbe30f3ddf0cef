import type { Millis } from '../core/time.ts'
import type { Finding, Outcome } from './contract.ts'
import { gather, type Evidence, type RunLimits } from './evidence.ts'
import { asSentence } from './format.ts'
import { firstFinding, type Harness } from './judge.ts'
import type { Subject } from './subject/subject.ts'
import { GrowthMeter } from './soak/growth-meter.ts'
import { withPhases, type Phase } from './soak/schedule.ts'
import { inWords, type Soak } from './soak/workloads.ts'
import { addNote } from './violation.ts'

const soakLimits = { packets: 40_000, events: 80_000 }

/**
 * Correct code may poll on a timer, and simulating days of that would be too slow. After this many idle events, we end
 * the run and check what has happened so far. That's enough for 42 idle minutes at one timer per second.
 */
const defaultMaxIdleEvents = 3000

/** The event budget for shrinking one failure, including the reference solution's runs. */
const maxShrinkEvents = 15_000

/** Runs soak tests in order, and explains and shrinks the first failure. */
export async function judgeSoaks<E extends Evidence>(soaks: readonly Soak<E>[], harness: Harness<E>): Promise<Outcome> {
  for (const soak of soaks) {
    const subject = await harness.subject({ properties: soak.properties.map(({ title }) => title) })
    const meter = soak.growth && new GrowthMeter(subject, soak)
    const { finding, evidence } = runPhases(soak, soak.phases, meter ?? subject, harness)
    if (finding !== undefined) return { finding: await explainFailure(finding, soak, harness) }
    const growth = meter?.finding(evidence)
    if (growth !== undefined) return { finding: growth }
  }
  return {}
}

/** Prefers a failure of the control timeline, so that the message doesn't blame a condition that made no difference. */
async function explainFailure<E extends Evidence>(
  finding: Finding,
  soak: Soak<E>,
  harness: Harness<E>,
): Promise<Finding> {
  const { control: phases } = soak
  if (phases === undefined) return shrink(finding, soak, harness)
  const control = runPhases(soak, phases, await harness.subject(), harness).finding
  const failsAnyway =
    control?.property === finding.property &&
    runPhases(soak, phases, await harness.reference(), harness).finding === undefined
  return failsAnyway ? shrink(control, { ...soak, phases }, harness) : shrink(finding, soak, harness)
}

function runPhases<E extends Evidence>(
  soak: Soak<E>,
  phases: readonly Phase[],
  subject: Subject,
  harness: Harness<E>,
): { readonly finding: Finding | undefined; readonly evidence: E } {
  const limits = limitsFor(phases, soak)
  const evidence = harness.interpret(gather(withPhases(soak.spec, phases), subject, harness.class, limits))
  return { finding: firstFinding(evidence, soak.properties, limits), evidence }
}

function limitsFor<E extends Evidence>(
  phases: readonly Phase[],
  { settle, maxIdleEvents = defaultMaxIdleEvents }: Soak<E>,
): RunLimits {
  let idleEvents = 0
  let lastCount = 0
  return {
    ...soakLimits,
    endsEarly({ now, events }) {
      const isIdle = phases.every(({ time, times, every }) => now < time || now > time + times * every + settle)
      if (isIdle) idleEvents += events - lastCount
      lastCount = events
      return isIdle && idleEvents > maxIdleEvents
    },
  }
}

/** Drops the operations after the failure, and then as many earlier phases as the budget allows. */
async function shrink<E extends Evidence>(original: Finding, soak: Soak<E>, harness: Harness<E>): Promise<Finding> {
  let finding = original
  let phases = soak.phases
  let events = 0
  const attempt = async (candidate: readonly Phase[]): Promise<void> => {
    if (events >= maxShrinkEvents || candidate.length === 0) return
    const actual = runPhases(soak, candidate, await harness.subject(), harness)
    events += actual.evidence.trace.length
    if (actual.finding?.property !== original.property || actual.finding.kind !== original.kind) return
    const reference = runPhases(soak, candidate, await harness.reference(), harness)
    events += reference.evidence.trace.length
    if (reference.finding !== undefined || countOperations(candidate) === countOperations(phases)) return
    finding = { ...actual.finding, isShrunk: true }
    phases = candidate
  }
  await attempt(phasesUntil(phases, failureTime(original)))
  for (const count of [1, 2]) if (phases.length > count) await attempt(phases.slice(-count))
  for (const phase of phases.toReversed()) await attempt(phases.filter((other) => other !== phase))
  const { context, note, isLong } = describeContext(finding, phases, soak)
  const causes = [note, finding.cause].filter((text) => text !== undefined)
  return {
    ...addNote(finding, context),
    // The report always has the context, but a diagram only needs it if the run's length is the best clue.
    ...((!isLong || note !== undefined) && { note: finding.note }),
    ...(causes.length > 0 && { cause: causes.map(asSentence).join(' ') }),
  }
}

const countOperations = (phases: readonly Phase[]): number => phases.reduce((sum, { times }) => sum + times, 0)

function failureTime({ why }: Finding): Millis {
  return why.at(-1)?.time ?? Infinity
}

function phasesUntil(phases: readonly Phase[], end: Millis): readonly Phase[] {
  return phases
    .filter(({ time }) => time <= end)
    .map((phase) => {
      const started = phase.every === 0 ? Infinity : Math.floor((end - phase.time) / phase.every + 0.001) + 1
      return { ...phase, times: Math.min(phase.times, started) }
    })
}

const longRun = { operations: 16, time: 60_000 }

function describeContext<E extends Evidence>(
  finding: Finding,
  phases: readonly Phase[],
  { unit }: Soak<E>,
): { readonly context: string; readonly isLong: boolean; readonly note?: string | undefined } {
  const time = failureTime(finding)
  const started = phasesUntil(phases, time).filter(({ every }) => every > 0)
  const last = started.at(-1)
  if (last === undefined || time === Infinity) return { context: 'This happened in a soak test.', isLong: false }
  const count = started.reduce((sum, { times, by }) => sum + (by > 0 ? times : 0), 0)
  const context = `This happened ${inWords(time)} into a soak test (${unit} so far: ${count}).`
  const isLong = count >= longRun.operations || time >= longRun.time
  return { context, isLong, note: last.note?.(last.n + (last.times - 1) * last.by) }
}
