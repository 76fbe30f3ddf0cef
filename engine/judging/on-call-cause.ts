/**
 * Checks the on-call lab's cause together with two measurements. Students can run the checks as often as they like, and
 * there are few enough causes and culprits to try them all. So we say nothing about those until `lastTx` is right,
 * which takes either a metric or about 100,000 guesses.
 */
import type { Data } from '../core/data.ts'
import { describe } from '../core/validation.ts'
import { answersOf, telemetryOf } from '../scenarios/incidents/index.ts'
import { onCall } from '../scenarios/incidents/on-call/index.ts'
import type { Run } from '../scenarios/run.ts'
import type { Outcome, SubjectFactory } from './contract.ts'
import { gather } from './evidence.ts'
import { runOriginal } from './incident-debrief.ts'
import { diagnosisFailure, isCorrect, judgeAnswers, questionsOf, type StatedDiagnosis } from './incident-diagnosis.ts'
import { violation } from './violation.ts'

/** @param revision The lab's first revision didn't ask for measurements. */
export function judgeCause(stated: StatedDiagnosis, revision: number | undefined): Outcome {
  const { seed, given } = stated
  const { run } = runOriginal(onCall, seed)
  const asked = questionsOf(onCall, 'cause').filter(([, { isMeasured }]) => revision !== 1 || !isMeasured)
  const finding = revision === 1 ? undefined : judgeLastTx(run, given['lastTx']).finding
  const others = asked.filter(([name]) => name !== 'lastTx')
  return finding === undefined ? judgeAnswers(onCall, run, others, stated) : { finding }
}

/** Says why a student's graphs can't show the right measurements, if their code is the reason. */
export async function findGraphProblem(
  seed: number,
  subject: SubjectFactory,
  className: string,
): Promise<string | undefined> {
  // This run isn't the failure, so we keep it away from the recorder that would draw it.
  const { run, failure } = gather({ scenario: onCall.id, seed }, await (subject.source ?? subject)(), className)
  if (failure !== undefined) return undefined
  if (!telemetryOf(run).panels.some(({ isCustom }) => isCustom)) return "Your node doesn't record any metrics yet."
  if (run.world.measures()['lateBlocks'] === runOriginal(onCall, seed).damage) return undefined
  return 'Your changes to the node alter the outage, so your graphs may show other values. Measure without them.'
}

function judgeLastTx(run: Run, given: Data | undefined): Outcome {
  const question = onCall.incident.questions['lastTx']!
  if (typeof given === 'number' && isCorrect(question, given, answersOf(run)['lastTx']!)) return {}
  const { seed } = run.spec
  const pagedAt = telemetryOf(run).alert!.firedAt / 1000
  return diagnosisFailure(onCall, seed, {
    property: 'the diagnosis is backed by your own measurements',
    ...violation('incident/measurement', {
      should: `lastTx should be the highest transaction number that the affected node had verified at ${pagedAt} s`,
      but: given === undefined ? 'diagnosis() has no such field' : `${describe(given)} doesn't match seed ${seed}`,
      note:
        (given === undefined ? 'Add lastTx and delayMs to it. ' : '') +
        `To find it, ${question.evidence} The other answers are checked once this one is right.`,
    }),
  })
}
