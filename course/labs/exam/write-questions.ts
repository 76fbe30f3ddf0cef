import { deriveStream } from '@peerlab/engine'
import type { Contract, SubjectFactory } from '@peerlab/engine/judging'
import { isTopicAvailable, overlaps } from './overlap.ts'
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

const questionKinds = ['next-action', 'count', 'removed-line'] as const
const attemptsPerPairing = 3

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
  const pairings = syllabus.topics.flatMap((topic) => questionKinds.map((kind) => ({ kind, topic })))
  const viable = new Set(random.shuffle(pairings))
  for (const kind of kinds) {
    const earlier = written.map(({ question }) => question)
    for (const pairing of rank([...viable], kind, earlier)) {
      const next = await writeNewQuestion(writer, pairing, earlier)
      if (next !== undefined) {
        written.push(next)
        break
      }
      viable.delete(pairing)
    }
  }
  const why = withWhy ? await writeWhy(writer, written) : undefined
  return {
    notes: syllabus.notes,
    questions: written.map(({ question }) => question),
    ...(why && { why }),
    coverage: [...new Set(written.flatMap(({ coverage }) => coverage))],
  }
}

interface Pairing {
  readonly kind: ExamQuestion['kind']
  readonly topic: Topic
}

/** Orders the available pairings. A new topic matters more than the preferred kind. */
function rank(
  pairings: readonly Pairing[],
  preferred: ExamQuestion['kind'],
  earlier: readonly ExamQuestion[],
): Pairing[] {
  const tier = ({ kind, topic }: Pairing): number => {
    // An extra diagram uses up a topic that could serve two questions.
    if (kind === 'removed-line' && kind !== preferred) return 3
    const previous = earlier.find((question) => question.topic === topic.id)
    if (previous === undefined) return 0
    return previous.kind === kind ? 2 : 1
  }
  return pairings
    .filter(({ kind, topic }) => isTopicAvailable({ kind, topic: topic.id }, earlier))
    .sort((a, b) => tier(a) - tier(b) || Number(b.kind === preferred) - Number(a.kind === preferred))
}

async function writeNewQuestion(
  writer: QuestionWriter,
  { kind, topic }: Pairing,
  earlier: readonly ExamQuestion[],
): Promise<WrittenQuestion | undefined> {
  for (let attempt = 0; attempt < attemptsPerPairing; attempt++) {
    const written = await writer.write(kind, topic)
    if (written !== undefined && !earlier.some((question) => overlaps(question, written.question))) return written
  }
  return undefined
}

async function writeWhy(writer: QuestionWriter, written: readonly WrittenQuestion[]): Promise<WhyQuestion | undefined> {
  const run = written[0]?.run
  if (run === undefined) return undefined
  const statements = run.removed === undefined ? await writer.decisiveStatements(run) : [run.removed]
  return { ...run.script.topic.why, statements }
}
