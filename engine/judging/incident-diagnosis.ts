import type { Data } from '../core/data.ts'
import { describe } from '../core/validation.ts'
import { answersOf, nodeNamesOf, type DiagnosisQuestion, type Incident } from '../scenarios/incidents/index.ts'
import { Run } from '../scenarios/run.ts'
import { failedCall } from './calls.ts'
import type { Outcome, SubjectFactory } from './contract.ts'
import { toFinding, violation, type Violation } from './violation.ts'

/** Smaller seeds are for slides and examples, whose answers are public. */
export const minDiagnosisSeed = 1000

const exportName = 'diagnosis'
const call = `${exportName}()`
const property = 'the diagnosis matches the run on your dashboard'

/** What a student's `diagnosis()` returns. Its fields haven't been validated. */
export type Diagnosis = { readonly [field: string]: Data | undefined }

export interface StatedDiagnosis {
  readonly seed: number
  readonly given: Diagnosis
}

type Field = readonly [name: string, question: DiagnosisQuestion]

/**
 * Checks the answers that belong to one task against a run of the original node. The student names the seed, so the
 * result depends neither on their fix nor on the grading key.
 */
export async function judgeDiagnosis(
  lab: string,
  scenario: Incident,
  task: string,
  subject: SubjectFactory,
): Promise<Outcome> {
  const read = await readDiagnosis(lab, scenario, subject)
  if (!('given' in read)) return read
  const run = new Run({ scenario, seed: read.seed })
  run.finish()
  return judgeAnswers(scenario, run, questionsOf(scenario, task), read)
}

export function questionsOf({ incident }: Incident, task: string): Field[] {
  return Object.entries(incident.questions).filter(([, question]) => question.task === task)
}

/** Checks some of a diagnosis's answers against a finished run of the original node. */
export function judgeAnswers(
  scenario: Incident,
  run: Run,
  fields: readonly Field[],
  { seed, given }: StatedDiagnosis,
): Outcome {
  const fail = (problem: Violation): Outcome => diagnosisFailure(scenario, seed, { ...problem, property })

  for (const [name, question] of fields) {
    const allowed = describeAllowed(question, given[name], nodeNamesOf(run))
    if (allowed !== undefined)
      return fail(
        violation('incident/answer-format', {
          should: `${name} should be ${allowed}`,
          but: `${name} is ${describe(given[name])}`,
          note: question.text,
        }),
      )
  }
  const answers = answersOf(run)
  const unanswered = fields.find(([name]) => answers[name] === undefined)
  if (unanswered !== undefined) throw new RangeError(`${scenario.id}: answers() has no value for ${unanswered[0]}`)
  if (fields.every(([name, question]) => isCorrect(question, given[name]!, answers[name]!))) return {}

  // Saying which answer is wrong would let students find each one by elimination.
  const stated = fields.map(([name]) => `${name}: ${describe(given[name])}`).join(', ')
  const advice = fields.map((field) => advise(field, given[field[0]]!)).join(' ')
  const but = `${fields.length > 1 ? 'at least one of these answers' : 'this answer'} doesn't match seed ${seed} (${stated})`
  return fail({
    rule: 'incident/diagnosis',
    sentence: { should: 'The dashboard should support your diagnosis', but },
    note: advice,
    expected: `answers that the dashboard supports. ${advice}`,
    happened: but,
  })
}

/** Calls the student's `diagnosis()`, and returns a failure unless it names a seed that they may use. */
export async function readDiagnosis(
  lab: string,
  scenario: Incident,
  subject: SubjectFactory,
  assignedSeeds?: readonly number[],
): Promise<StatedDiagnosis | Outcome> {
  const reply = (await subject()).call(exportName, [])
  if (!reply.ok) {
    const expected = 'an object with a seed and your answers'
    const failed = failedCall(exportName, reply.error, { property, expected })
    return { finding: { ...failed, spec: { scenario: scenario.id, seed: 1 }, call, isChoice: true } }
  }
  const given = (reply.value ?? {}) as Diagnosis
  const seed = given['seed'] as number
  if (assignedSeeds?.includes(seed) ?? (Number.isSafeInteger(seed) && seed >= minDiagnosisSeed)) return { seed, given }
  const command = `To open it, run: npx peerlab lab dashboard ${lab}`
  if (assignedSeeds !== undefined) {
    const unassigned = violation('incident/assigned-seed', {
      should: `The diagnosis should be for your assigned seed, ${assignedSeeds.join(' or ')}`,
      but: `seed is ${describe(seed)}, which isn't the assigned one`,
      note: `${command} --save-seed ${assignedSeeds[0]}`,
    })
    return diagnosisFailure(scenario, 1, { ...unassigned, property: 'the diagnosis is for your assigned seed' })
  }
  const invalid = violation('incident/own-seed', {
    should: `The diagnosis should have the seed of your own dashboard (${minDiagnosisSeed} or more)`,
    but: `seed is ${describe(seed)}`,
    note: command,
  })
  return diagnosisFailure(scenario, 1, { ...invalid, property })
}

export function diagnosisFailure(
  { id }: Incident,
  seed: number,
  problem: Violation & { readonly property: string },
): Outcome {
  return {
    finding: toFinding(problem, { property: problem.property, spec: { scenario: id, seed }, call, isChoice: true }),
  }
}

const normalize = (answer: Data): string =>
  String(answer as string)
    .trim()
    .toLowerCase()

/** Describes the valid answers, or returns undefined if this is one of them. */
function describeAllowed(
  question: DiagnosisQuestion,
  answer: Data | undefined,
  nodeNames: readonly string[],
): string | undefined {
  if (question.kind === 'number') return typeof answer === 'number' ? undefined : 'a number'
  const options = question.kind === 'node' ? nodeNames.toSorted() : Object.keys(question.options)
  const isValid = typeof answer === 'string' && options.map(normalize).includes(normalize(answer))
  return isValid ? undefined : `one of ${options.join(', ')}`
}

export function isCorrect(question: DiagnosisQuestion, given: Data, answer: string | number): boolean {
  return question.kind === 'number'
    ? Math.abs((given as number) - (answer as number)) <= question.tolerance
    : normalize(given) === normalize(answer)
}

/** The advice depends only on the given answer, so it reads the same whether that answer is right or wrong. */
function advise([name, question]: Field, given: Data): string {
  if (question.kind !== 'choice') return `For ${name}: ${question.evidence}`
  const [, { predicts }] = Object.entries(question.options).find(([id]) => normalize(id) === normalize(given))!
  return `For ${name}: if ${describe(given)} is right, ${predicts} ${question.evidence}`
}
