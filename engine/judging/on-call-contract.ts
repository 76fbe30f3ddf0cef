import { groupBy } from '../core/group-by.ts'
import { describe } from '../core/validation.ts'
import { parseMitigation } from '../scenarios/incidents/index.ts'
import { onCall } from '../scenarios/incidents/on-call/index.ts'
import { causeOf } from '../scenarios/incidents/on-call/outage.ts'
import type { Contract, Outcome, SubjectFactory } from './contract.ts'
import type { Draw } from './draw.ts'
import { incidentContract, judgeRuns, type IncidentLab } from './incident-contract.ts'
import { referenceResponse, responseTimeMs, runOriginal } from './incident-debrief.ts'
import { diagnosisFailure, judgeDiagnosis, readDiagnosis, type StatedDiagnosis } from './incident-diagnosis.ts'
import type { IncidentGoal } from './incident-goals.ts'
import { findGraphProblem, judgeCause } from './on-call-cause.ts'
import { violation, type Violation } from './violation.ts'

/** The input to {@link onCallContract}. */
export interface OnCallLab extends Omit<IncidentLab, 'scenario' | 'tasks'> {
  /** What a fixed node achieves in every run. */
  readonly goals: readonly IncidentGoal[]
}

type Check = (stated: StatedDiagnosis, subject: SubjectFactory) => Outcome | Promise<Outcome>

/** Creates the checks for the `on-call` scenario, in which every task depends on the student's seed. */
export function onCallContract({ goals, ...rest }: OnCallLab): Contract {
  const definition: IncidentLab = { ...rest, scenario: onCall.id, tasks: {} }
  const { lab } = definition

  const diagnose =
    ({ revision }: Draw): Check =>
    async (stated, subject) => {
      const { finding } = judgeCause(stated, revision)
      if (finding === undefined) return {}
      const cause = revision === 1 ? undefined : await findGraphProblem(stated.seed, subject, definition.class)
      return { finding: { ...finding, cause } }
    }

  /** Otherwise, the failures would reveal the cause, and a node with every flaw fixed would need no diagnosis. */
  const afterDiagnosis =
    ({ revision }: Draw, check: Check): Check =>
    (stated, subject) =>
      judgeCause(stated, revision).finding === undefined
        ? check(stated, subject)
        : diagnosisFailure(onCall, stated.seed, {
            property: 'the fix follows a diagnosis',
            ...violation('incident/diagnose-first', {
              should: 'The task "cause" should pass first',
              but: "it doesn't pass yet",
              note: 'The cause decides which runs test your fix.',
            }),
          })

  const recover: Check = (stated, subject) => {
    const { seed } = stated
    const isOutside = causeOf(seed).cause === 'bad-deploy'
    const rollback = isOutside ? judgeMitigation(stated) : {}
    if (rollback.finding !== undefined) return rollback
    const runs = (isOutside ? ['normal'] : ['incident', 'normal']).map((conditions) => ({ seed, conditions, goals }))
    return judgeRuns(definition, runs, subject)
  }

  const drill =
    (conditions: string, draw: Draw): Check =>
    async (stated, subject) => {
      const { cause, flaw } = causeOf(stated.seed)
      let seed = draw.seed(conditions)
      while (causeOf(seed).flaw !== flaw) seed++
      const outcome = await judgeRuns(definition, [{ seed, conditions, goals }], subject)
      if (outcome.finding === undefined || cause === flaw) return outcome
      const note = `Your outage needed no code change, so your drills prepare the node for a different one: ${flaw}.`
      return { finding: { ...outcome.finding, cause: outcome.finding.cause ?? note } }
    }

  return {
    ...incidentContract(definition),
    tasks: (draw) =>
      Object.entries<Check>({
        triage: (_, subject) => judgeDiagnosis(lab, onCall, 'triage', subject),
        mitigate: judgeMitigation,
        cause: diagnose(draw),
        recover: afterDiagnosis(draw, recover),
        'drill-1': afterDiagnosis(draw, drill('drill-1', draw)),
        'drill-2': afterDiagnosis(draw, drill('drill-2', draw)),
      }).map(([id, check]) => ({
        id,
        async check(subject) {
          const stated = await readDiagnosis(lab, onCall, subject, draw.assignedSeeds)
          return 'given' in stated ? mergeConditions(await check(stated, subject)) : stated
        },
      })),
  }
}

/** Draws seeds until one has a different cause than the previous page, so that practice doesn't repeat itself. */
export function nextPageSeed(previous: number, draw: () => number): number {
  let seed = draw()
  while (causeOf(seed).cause === causeOf(previous).cause) seed = draw()
  return seed
}

/** Every run has the same goals. Without the conditions in its name, a metric is reported once, at its worst. */
function mergeConditions(outcome: Outcome): Outcome {
  if (outcome.measured === undefined) return outcome
  const all = outcome.measured.map((each) => ({ ...each, name: each.name.replace(/ \(.*\)$/, '') }))
  const groups = [...groupBy(all, ({ name }) => name).values()]
  return { ...outcome, measured: groups.map((group) => group.reduce((a, b) => (b.value > a.value ? b : a))) }
}

/** The commands run against the original node, because a fix takes longer to ship than an outage may last. */
function judgeMitigation({ seed, given: { mitigation } }: StatedDiagnosis): Outcome {
  const fail = (problem: Violation): Outcome =>
    diagnosisFailure(onCall, seed, { property: 'your commands end the outage', ...problem })
  const should = 'mitigation should be a string of comma-separated commands, such as "restart edge-a at 60"'
  const failFormat = (but: string): Outcome => fail(violation('incident/command-format', { should, but }))
  if (typeof mitigation !== 'string') return failFormat(`mitigation is ${describe(mitigation)}`)
  let actions: ReturnType<typeof parseMitigation>
  try {
    actions = parseMitigation(onCall.incident, mitigation)
  } catch (error) {
    return failFormat((error as Error).message)
  }
  const [first] = actions
  if (first === undefined) return failFormat('mitigation has no commands')

  const { pagedAt, ignored, damage: budget } = referenceResponse(onCall, seed)
  if (first.time < pagedAt)
    return fail(
      violation('incident/command-before-alert', {
        should: `No command should run before the alert fires at ${pagedAt / 1000} s`,
        but: `the first is at ${first.time / 1000} s`,
      }),
    )
  const { damage } = runOriginal(onCall, seed, actions)
  if (damage <= budget) return {}
  // The budget itself would hint at the remedy, because a rollback costs more than a restart.
  return fail(
    violation('incident/mitigation', {
      should: 'Your commands should end the outage',
      but: `${damage} blocks were late with your commands, and ${ignored.damage} without them`,
      note:
        `The limit is what the right commands leave if they run ${responseTimeMs / 1000} s after the alert. ` +
        'Act early, drop the commands that made no difference, and check for a backlog.',
    }),
  )
}
