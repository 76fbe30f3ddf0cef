import { createHmac, hash } from 'node:crypto'
import { join } from 'node:path'
import { deriveStream } from '@peerlab/engine'
import type { ExamQuestion } from '../../../course/labs/exam/question.ts'
import type { QuestionRequest } from '../../../course/labs/exam/write-questions.ts'
import { namesIn } from '../../../shared/list-files.ts'
import { readText } from '../../../shared/read-text.ts'
import type { Key } from '../../grading/key.ts'
import { contractOf } from '../../grading/lab/contract-of.ts'
import { whyQuestions } from '../../grading/lab/lab-data.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import type { Student } from '../roster/student.ts'
import { contentHash, type LabSubmission, type SubmittedFile } from '../submissions/lab-submission.ts'
import type { Examiner } from './examiner.ts'
import { addProbe } from './probed-program.ts'
import { questionsPerSheet, type ListedFile, type Sheet, type SheetPart } from './sheet.ts'
import { importedFiles } from '../similarity/imported-files.ts'
import { labProvidedCode } from '../similarity/lab-provided-code.ts'
import { findProvenance, minReportedHintShare } from '../similarity/provided-code.ts'

export interface Candidate {
  readonly student: Student
  /** The IDs of the labs to ask about. */
  readonly labs: readonly string[]
  /** The work that counts for the student. A lab without any gets the provided listing. */
  readonly work: readonly LabSubmission[]
}

export interface SheetOptions {
  readonly examiner: Pick<Examiner, 'examine'>
  /** The exam's name. A retake under another name gets other questions. */
  readonly name: string
  /** Without a key, students can compute their own sheets, so a class only omits it to recover a printed one. */
  readonly key: Key | undefined
  readonly signal: AbortSignal
}

interface PartRequest extends Omit<QuestionRequest, 'statements'> {
  readonly lab: string
}

const kindCycle: readonly ExamQuestion['kind'][] = ['next-action', 'count', 'removed-line']

/** A student couldn't read more listings than this in 15 minutes. */
const maxLabs = 3
const maxListing = { lines: 330, lineLength: 300 }
/** With an unlucky seed, the first questions overlap with all of the remaining ones. */
const maxReferenceAttempts = 3

/** The same arguments give the same sheet. It has no parts if none of the labs lends itself to questions on paper. */
export async function makeSheet(candidate: Candidate, options: SheetOptions): Promise<Sheet> {
  const { id, name, email } = candidate.student
  const hmac = createHmac('sha256', options.key?.bytes ?? 'public').update(JSON.stringify(['exam', options.name, id]))
  const seed = hmac.digest().readUIntBE(0, 6)
  const { parts, skippedLabs } = await makeParts(candidate, seed, options)
  const digest = hash('sha256', JSON.stringify([seed, parts]))
  return {
    // The prefix keeps a spreadsheet from reading the code as a number.
    code: `X${digest.slice(0, 5).toUpperCase()}`,
    student: { id, name, email },
    labs: candidate.labs,
    work: summarizeWork(candidate),
    parts,
    skippedLabs,
  }
}

export function summarizeWork({ labs, work }: Candidate): Sheet['work'] {
  return work
    .filter(({ lab, files }) => labs.includes(lab) && files.length > 0)
    .map((each) => ({ lab: each.lab, submission: each.submission, hash: contentHash(each) }))
}

/** Divides the questions evenly among the labs. If a lab yields too few, the others take over its share. */
async function makeParts(
  candidate: Candidate,
  seed: number,
  options: SheetOptions,
): Promise<Pick<Sheet, 'parts' | 'skippedLabs'>> {
  const random = deriveStream(seed)
  const labs = random.sample([...new Set(candidate.labs)].sort(), maxLabs).sort()
  const share = questionsPerSheet / labs.length
  const whyLab = labs[seed % labs.length]
  const parts: SheetPart[] = []
  for (const [position, lab] of labs.entries()) {
    const kinds = Array.from({ length: share }, (_, i) => kindCycle[(position * share + i) % kindCycle.length]!)
    const why = lab === whyLab ? whyQuestions(lab) : undefined
    const request = { lab, kinds, seed: random.integer(2 ** 32), whyQuestions: why, allowsRepeats: false }
    const part = await makePart(candidate, request, options)
    if (part === undefined) {
      const rest = await makeParts({ ...candidate, labs: candidate.labs.filter((each) => each !== lab) }, seed, options)
      return { ...rest, skippedLabs: [lab, ...rest.skippedLabs] }
    }
    parts.push(part)
  }
  return { parts, skippedLabs: [] }
}

async function makePart(
  { work }: Candidate,
  request: PartRequest,
  options: SheetOptions,
): Promise<SheetPart | undefined> {
  const { lab } = request
  // A lab that exports only a configuration has no node to trace.
  if (!findManifest(lab).exports.some((name) => /^[A-Z]/.test(name))) return undefined
  const submitted = work.find((each) => each.lab === lab && each.files.length > 0)
  // A repeated topic is fairer than a listing that the student has never seen.
  const own = submitted && (await askAbout(submitted.files, { ...request, allowsRepeats: true }, options))
  if (submitted !== undefined && own !== undefined) {
    const manifest = findManifest(lab)
    const { hintShare } = findProvenance(importedFiles(manifest, submitted.files), labProvidedCode(manifest))
    return { ...own, isProvided: false, hintShare: hintShare < minReportedHintShare ? undefined : hintShare }
  }
  const { syllabus } = await contractOf(lab)
  const attempts = syllabus ? maxReferenceAttempts : 1
  for (let attempt = 0; attempt < attempts; attempt++) {
    const provided = await askAbout(referenceFiles(lab), { ...request, seed: request.seed + attempt }, options)
    if (provided !== undefined) return { ...provided, isProvided: true }
  }
  // A syllabus fits its reference solution, so this is a problem with the machine and mustn't be frozen.
  if (syllabus) throw new Error(`couldn't run the solution in ${foldersOf(lab).solution}`)
  return undefined
}

async function askAbout(
  files: readonly SubmittedFile[],
  { lab, ...request }: PartRequest,
  { examiner, signal }: SheetOptions,
): Promise<Omit<SheetPart, 'isProvided'> | undefined> {
  signal.throwIfAborted()
  const manifest = findManifest(lab)
  const { syllabus } = await contractOf(lab)
  const program = addProbe(files, manifest.files[0]!, syllabus?.helpers)
  if (program === undefined) return undefined
  const exam = await examiner.examine(manifest, program.files, { ...request, statements: program.statements })
  if (exam === undefined || exam.questions.length < request.kinds.length) return undefined
  const { coverage, ...content } = exam
  const listing = program.listing(coverage)
  return isReadable(listing) ? { lab, listing, ...content } : undefined
}

function isReadable(listing: readonly ListedFile[]): boolean {
  const lines = listing.flatMap((file) => file.lines)
  return lines.length <= maxListing.lines && lines.every(({ text }) => text.length <= maxListing.lineLength)
}

function referenceFiles(lab: string): SubmittedFile[] {
  const { solution } = foldersOf(lab)
  const paths = namesIn(solution).filter((path) => path.endsWith('.ts'))
  return paths.map((path) => ({ path, text: readText(join(solution, path)) }))
}
