import { exitCodes } from '../shared/failure.ts'
import { safeLine } from '../../shared/safe-text.ts'
import type { Output } from '../shared/output.ts'
import type { ClassTerms } from './marks/class-terms.ts'
import type { CarriedOver } from './history/carry-over.ts'
import { listWork } from './history/carry-over-notes.ts'
import type { Mark } from './marks/mark.ts'
import type { Marks } from './marks/marks.ts'
import type { Stranger } from './marks/ownership.ts'
import { calledAs } from './roster/student.ts'

/** So many are shown; the page and the reports have all. */
const most = 20

/**
 * Names what is open, and how to sort it out. The command then ends with 1, unless something worse is known.
 *
 * @param anyway the instructor has said that nothing of it counts
 */
export function askOpen(to: Output, marks: Marks, { folder, anyway, carried }: Asking): void {
  const questions = anyway ? [] : [...questionsOn(marks, folder), ...(carried ? questionsOnClass(carried, folder) : [])]
  for (const line of questions) to.line(line)
  if (questions.length > 0) process.exitCode ??= exitCodes.checksFailed
}

interface Asking {
  readonly folder: string
  readonly anyway: boolean
  readonly carried?: CarriedClass
}

type CarriedClass = CarriedOver<Pick<ClassTerms, 'labs' | 'sheet'>>

function questionsOnClass({ terms, history, kept }: CarriedClass, folder: string): string[] {
  const unclear = kept.filter(({ reason }) => reason === 'unclear')
  const unmatched = history.formerStudents.flatMap(({ student, setMarks }) =>
    setMarks.filter(({ lab }) => terms.labs.includes(lab)).map((mark) => ({ ...mark, owner: student })),
  )
  return [
    ...(unclear.length === 0
      ? []
      : [
          `Keeping earlier work because it isn't clear which file to grade in this download: ${listWork(unclear)}.`,
          'Name the file in the roster\'s "submission" column, or use --anyway to keep the earlier grade.',
        ]),
    ...unmatched.flatMap(({ owner, lab, points, why }) => [
      `The manual grade of ${safeLine(calledAs(owner), 100)} for ${lab} (${points} points, "${safeLine(why, 200)}") matches no student.`,
      `Put the student back in the roster or set the grade under their new id. ` +
        `To discard this one, run: npx peerlab class set ${quoted(owner.id)} ${lab} none --out ${quoted(folder)}`,
    ]),
    ...(terms.sheet?.usesScale === true
      ? [
          "This Moodle assignment uses a scale and can't take points, so there's no gradebook-moodle.csv to import.",
          'Set its grade type to "Point" and download the worksheet again, or use --anyway and enter the grades from gradebook.csv.',
        ]
      : []),
  ]
}

/**
 * What only the instructor can sort out, and how: lines. Whom it concerns has no mark until then, and never a zero. Empty
 * where nothing is open.
 *
 * @param folder where the marks are, for the commands
 */
function questionsOn({ all, strangers }: Marks, folder: string): string[] {
  const open = all.filter(({ question }) => question !== undefined)
  if (strangers.length === 0 && open.length === 0) return []
  // Who has nothing at all waits for the submissions without a student, which have lines of their own.
  const unfound = open.filter(
    ({ submission, student }) => submission !== null || student.submission !== '' || student.status !== undefined,
  )
  const lines = [...strangers.map(strangerInWords), ...unfound.map(markInWords)]
  const who = `${open.length} ${open.length === 1 ? 'student has' : 'students have'} no mark, because something is`
  return [
    `${open.length === 0 ? 'Something is' : who} not clear:`,
    ...lines.slice(0, most).map((line) => `  ${line}`),
    ...(lines.length > most ? [`  and ${lines.length - most} more`] : []),
    ...strangers
      .slice(0, 1)
      .map(({ name }) => `Write into the roster whose it is, in a column "submission": ${safeLine(name, 100)}`),
    ...unfound.slice(0, 1).flatMap((mark) => waysOut(mark, folder)),
    'Then start the same command again. With --anyway, all of this counts as not handed in.',
  ]
}

function waysOut({ student, submission, parts }: Mark, folder: string): string[] {
  const lab = parts.find(({ score }) => score === null)?.lab
  const file = `${safeLine(submission ?? 'folder', 60)}/file.ts`
  return [
    `Write into the roster's column "submission" which file counts, such as ${file}; or set the mark by hand:`,
    `  npx peerlab class set ${quoted(student.id)} ${lab} 0 --why "no code" --out ${quoted(folder)}`,
  ]
}

function strangerInWords({ name, perhaps }: Stranger): string {
  const shown = `"${safeLine(name, 100)}"`
  if (perhaps.length === 0) return `${shown}: nobody in the roster has this name`
  return `${shown}: it may be of ${perhaps.map((student) => safeLine(calledAs(student), 100)).join(' or ')}`
}

function markInWords({ student, question }: Mark): string {
  return `${safeLine(calledAs(student), 100)}: ${safeLine(question!, 400)}`
}

/** For a shell: names of students may be anything. */
function quoted(text: string): string {
  const line = safeLine(text)
  return /^[\w@./:-]+$/.test(line) ? line : `"${line.replace(/["$`\\!]/g, '')}"`
}
