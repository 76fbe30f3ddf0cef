import { deriveStream } from '@peerlab/engine'
import type { Contract, SubjectFactory } from '@peerlab/engine/judging'
import { QuestionWriter, type WrittenQuestion } from './question-writer.ts'
import type { ExamQuestion, Statement, WhyQuestion } from './question.ts'
import { recordSyllabus } from './recorded-syllabus.ts'
import { syllabuses } from './syllabuses.ts'
import type { Topic } from './topic.ts'

export interface QuestionRequest {
  /** A non-negative integer. The same seed and code give the same questions. */
  readonly seed: number
  /** The preferred kind of each question. If the code doesn't allow for one, another kind takes its place. */
  readonly kinds: readonly ExamQuestion['kind'][]
  readonly withWhy: boolean
  /** The statements that the probe can remove. */
  readonly statements: readonly Statement[]
}

export interface LabQuestions {
  readonly notes: string
  /** There are fewer than requested if the code does too little. */
  readonly questions: readonly ExamQuestion[]
  readonly why?: WhyQuestion
  /** The probe's IDs for the code that a student needs to see. */
  readonly coverage: readonly number[]
}

const attemptsPerTopic = 3

/** Writes questions about one lab's code, which must include the probe. Throws `SubjectGone` if the sandbox is lost. */
export async function writeQuestions(
  contract: Contract,
  subject: SubjectFactory,
  { seed, kinds, withWhy, statements }: QuestionRequest,
): Promise<LabQuestions> {
  const syllabus = syllabuses.get(contract.lab) ?? (await recordSyllabus(contract, subject))
  const random = deriveStream(seed, 'exam')
  const writer = new QuestionWriter({ subject, class: syllabus.class, statements }, random)
  const written: WrittenQuestion[] = []
  const uses = ({ id }: Topic): number => written.filter(({ question }) => question.topic === id).length
  for (const kind of kinds) {
    const topics = random.shuffle(syllabus.topics).sort((a, b) => uses(a) - uses(b))
    const next = await firstNewQuestion(writer, attempts(kind, topics), written)
    if (next === undefined) break
    written.push(next)
  }
  const why = withWhy ? await writeWhy(writer, written) : undefined
  return {
    notes: syllabus.notes,
    questions: written.map(({ question }) => question),
    ...(why && { why }),
    coverage: [...new Set(written.flatMap(({ coverage }) => coverage))],
  }
}

interface Attempt {
  readonly kind: ExamQuestion['kind']
  readonly topic: Topic
}

function* attempts(preferred: ExamQuestion['kind'], topics: readonly Topic[]): Generator<Attempt> {
  for (const kind of new Set([preferred, 'next-action', 'count', 'removed-line'] as const)) {
    for (let round = 0; round < attemptsPerTopic; round++) yield* topics.map((topic) => ({ kind, topic }))
  }
}

/** Two questions about the same events would give each other away. */
async function firstNewQuestion(
  writer: QuestionWriter,
  candidates: Iterable<Attempt>,
  earlier: readonly WrittenQuestion[],
): Promise<WrittenQuestion | undefined> {
  const events = ({ run }: WrittenQuestion): string => run.trace.map(({ from, event }) => [from, event]).join()
  for (const { kind, topic } of candidates) {
    const written = await writer.write(kind, topic)
    if (written !== undefined && !earlier.map(events).includes(events(written))) return written
  }
  return undefined
}

async function writeWhy(writer: QuestionWriter, written: readonly WrittenQuestion[]): Promise<WhyQuestion | undefined> {
  const run = written[0]?.run
  if (run === undefined) return undefined
  const statements = run.removed === undefined ? await writer.decisiveStatements(run) : [run.removed]
  return { ...run.script.topic.why, statements }
}
