import { firstDifference } from '../core/data.ts'
import { isIncident, telemetryOf, type Incident } from '../scenarios/incidents/index.ts'
import { findScenario } from '../scenarios/registry.ts'
import { Run, type RunSpec } from '../scenarios/run.ts'
import type { Contract, Measurement, Outcome, SubjectFactory } from './contract.ts'
import type { Draw } from './draw.ts'
import { defaultLimits, gather } from './evidence.ts'
import { fuzz, captureMessages } from './fuzz.ts'
import { judgeDiagnosis, minDiagnosisSeed } from './incident-diagnosis.ts'
import { goalProperty, type IncidentGoal } from './incident-goals.ts'
import { firstFinding, type Property } from './judge.ts'
import { LocalSubject } from './subject/local-subject.ts'

/** The input to {@link incidentContract}. */
export interface IncidentLab {
  /** The lab's ID, which matches its directory name. */
  readonly lab: string
  /** The ID of a scenario that was created with `defineIncident`. */
  readonly scenario: string
  /** The name of the class that the lab's file exports. */
  readonly class: string
  /** The runs that test the fix, by task ID. In the manifest, these tasks follow those of the incident's questions. */
  readonly tasks: { readonly [task: string]: readonly IncidentCase[] }
  /**
   * Limits the strings and byte arrays that one node keeps in its own fields, as measured by the grader. Without it, a
   * node could escape the machine's memory limit by queuing messages itself. `entries` also limits
   * its fields, array items, and Map and Set entries. Default: no limit.
   */
  readonly stateLimit?: { readonly bytes: number; readonly entries?: number; readonly advice: string }
}

/** Runs of the student's node, and the goals that each of them must meet. */
export interface IncidentCase {
  /** `incident`, `normal`, or one of the incident's drills. */
  readonly conditions: string
  /** The number of runs, from 1 to 3. Default: 1. */
  readonly seeds?: number
  readonly goals: readonly IncidentGoal[]
}

/** Derives a lab's checks from an incident: a task for each group of diagnosis questions, then the tasks for the fix. */
export function incidentContract(definition: IncidentLab): Contract {
  const { lab, scenario: id, tasks } = definition
  // A module's own scenario is registered only after its checks have been imported.
  const scenario = (): Incident => {
    const found = findScenario(id)
    if (isIncident(found)) return found
    throw new RangeError(`${lab}: the scenario ${id} isn't an incident; create it with defineIncident({ … })`)
  }
  return {
    lab,
    postmortem: () => scenario().incident.postmortem,
    async findStarterProblem(starter) {
      const spec = { scenario: id, seed: minDiagnosisSeed }
      const original = new Run(spec)
      original.finish()
      const expected = telemetryOf(original)
      if (expected.alert === undefined) return `the alert of ${id} never fires with seed ${spec.seed}`
      const actual = telemetryOf(gather(spec, await starter(), definition.class).run)
      const difference = firstDifference(expected, actual)
      return (
        difference &&
        `the starter must behave like the original node of ${id}, but their telemetry differs: ${difference}`
      )
    },
    fuzzer(subject, seed, options) {
      const { original, durationMs } = scenario().incident
      const spec = { scenario: id, seed, parameters: { conditions: 'normal', duration: durationMs / 8 } }
      const reference: SubjectFactory = async () => new LocalSubject({ [definition.class]: original })
      return fuzz(
        seed,
        { spec, properties: [], overhear: (evidence) => captureMessages(evidence, [...(evidence.labNodes ?? [])]) },
        { subject, reference, class: definition.class, interpret: (evidence) => evidence },
        options,
      )
    },
    tasks(draw) {
      const diagnosisTasks = new Set(Object.values(scenario().incident.questions).map(({ task }) => task))
      return [
        ...[...diagnosisTasks].map((task) => ({
          id: task,
          check: (subject: SubjectFactory) => judgeDiagnosis(lab, scenario(), task, subject),
        })),
        ...Object.keys(tasks).map((task) => ({
          id: task,
          check: (subject: SubjectFactory) => judgeFix(definition, task, draw, subject),
        })),
      ]
    },
  }
}

function judgeFix(lab: IncidentLab, task: string, draw: Draw, subject: SubjectFactory): Promise<Outcome> {
  const runs = lab.tasks[task]!.flatMap(({ conditions, seeds = 1, goals }) =>
    draw.seeds(`${task}, ${conditions}`, seeds).map((seed) => ({ seed, conditions, goals })),
  )
  return judgeRuns(lab, runs, subject)
}

/** Failures aren't shrunk, because an incident needs its whole network and timeline to develop. */
export async function judgeRuns(
  lab: IncidentLab,
  runs: readonly (Omit<IncidentCase, 'seeds'> & { readonly seed: number })[],
  subject: SubjectFactory,
): Promise<Outcome> {
  const measured = new Map<string, Measurement>()
  for (const { seed, conditions, goals } of runs) {
    const spec: RunSpec = { scenario: lab.scenario, seed, parameters: { conditions } }
    const code = await subject()
    const peaks = { bytes: { node: 0, size: 0 }, entries: { node: 0, size: 0 } }
    const measureState = (): boolean => {
      for (const node of fleet) {
        const state = code.measure?.(node)
        for (const kind of ['bytes', 'entries'] as const)
          if (state !== undefined && state[kind] > peaks[kind].size) peaks[kind] = { node, size: state[kind] }
      }
      return false
    }
    const fleet = lab.stateLimit === undefined ? [] : fleetOf(spec)
    const evidence = gather(spec, code, lab.class, { ...defaultLimits, endsEarly: measureState })
    const properties = goals.map((goal) => goalProperty(goal, conditions))
    const bounds = (['bytes', 'entries'] as const).map((kind) => boundsState(lab, kind, peaks[kind]))
    // A run that was stopped early misses its goals for that reason, so we report the limit first.
    const finding = firstFinding(evidence, []) ?? firstFinding(evidence, [...properties, ...bounds])
    if (finding !== undefined) return { finding }
    for (const each of properties.flatMap((property) => property.measure?.(evidence) ?? []))
      if (each.value >= (measured.get(each.name)?.value ?? 0)) measured.set(each.name, each)
  }
  return { measured: [...measured.values()] }
}

function fleetOf(spec: RunSpec): readonly number[] {
  return telemetryOf(new Run(spec)).nodes.map(({ address }) => address)
}

function boundsState(
  { stateLimit }: IncidentLab,
  kind: 'bytes' | 'entries',
  peak: { readonly node: number; readonly size: number },
): Property {
  const limit = stateLimit?.[kind] ?? Infinity
  const unit = kind === 'bytes' ? 'bytes of strings and byte arrays' : 'entries in objects, arrays, Maps, and Sets'
  return {
    title: "a node's own state stays bounded",
    check: () =>
      stateLimit === undefined || peak.size <= limit
        ? undefined
        : {
            rule: 'incident/bounded-state',
            sentence: {
              should: `Node ${peak.node} should keep at most ${limit} ${kind} in its own fields`,
              but: `it kept ${peak.size}`,
            },
            note: stateLimit.advice,
            expected: `at most ${limit} ${unit}. ${stateLimit.advice}`,
            happened: `node ${peak.node} kept ${peak.size} ${kind} in its own fields`,
            measured: { name: `Largest state (${kind})`, value: peak.size, limit },
          },
  }
}
