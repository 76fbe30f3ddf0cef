import type { Context } from '../shared/context.ts'
import { UsageError } from '../shared/failure.ts'
import { formatArgument, formatNumber } from '../shared/format.ts'
import { fullLine, safeLine } from '../../shared/safe-text.ts'
import { requireLab } from '../labs/resolve-lab.ts'
import { maxPoints } from '../grading/lab/manifest.ts'
import { parseDecimal } from './class-file/values.ts'
import { editClass, findStudent } from './edit-class.ts'
import { describePoints, hasTotal, onScale } from './grades/student-grade.ts'
import { applyManualEdit } from './history/manual-edits.ts'
import { printOutcome, writeOutputs } from './write-outputs.ts'
import { rereadClass } from './reread-class.ts'
import { displayName, listStudents } from './roster/student.ts'
import { listGraded, type StoredTerm } from './term/assignment.ts'
import { formatTermGrade } from './term/term-results.ts'

export interface SetGradeRequest {
  readonly student: string
  /** A lab, or the name of an assignment. */
  readonly lab: string
  /** A number, or `none` to remove the manual grade. */
  readonly points: string
  readonly why?: string
  readonly out?: string
}

const reasonHint = 'Add --why to your command, as in --why "demonstrated in person".'

/** Implements `peerlab class set`. A manual grade survives later grading, regrading, and merging. */
export function setManualGrade(context: Context, request: SetGradeRequest, now = Date.now()): Promise<void> {
  return editClass(context, request.out, async (locked) => {
    const { folder, state } = locked
    const reading = await rereadClass(context, locked)
    const stored = reading.term
    const { settings, history } = stored
    const target = findTarget(request.lab, stored)
    const { lab } = target
    const former = history.formerStudents.find(
      ({ student, manualGrades }) => student.id === request.student && manualGrades.some((grade) => grade.lab === lab),
    )
    if (former !== undefined && request.points === 'none') {
      const rest = { ...former, manualGrades: former.manualGrades.filter((grade) => grade.lab !== lab) }
      const formerStudents = history.formerStudents.map((each) => (each === former ? rest : each))
      const term = { ...stored, history: { ...history, formerStudents } }
      const result = writeOutputs(state, folder, { ...reading, term })
      context.out.line(
        `Discarded the manual ${lab} grade for ${safeLine(displayName(former.student))}, who is no longer in the class.`,
      )
      printOutcome(context, result, folder)
      return
    }
    const student = findStudent(request.student, listStudents(settings))
    if (!listGraded(stored).includes(lab)) {
      throw new UsageError(
        `${lab} wasn't graded for this class.`,
        `Choose one of these labs: ${settings.labs.join(', ')}.`,
      )
    }
    const points = parsePoints(request.points, target)
    const at = new Date(now).toISOString()
    const edit = { student: student.id, lab }
    const grade =
      points === undefined ? undefined : { ...edit, points, outOf: target.max, why: requireReason(request.why), at }
    const replaced = stored.manualGrades.find((each) => each.student === student.id && each.lab === lab)
    const isEdit = grade !== undefined || replaced !== undefined
    const result = writeOutputs(state, folder, {
      ...reading,
      term: isEdit ? applyManualEdit(stored, { ...edit, grade, times: [at] }) : stored,
      replaceLabs: (id) => (id === student.id && points !== undefined ? [lab] : []),
    })
    const { grades, term, rows } = result
    const index = rows.findIndex((row) => row.student.id === student.id)
    const own = grades.all[index]!
    const total = (term.hasTermGrade ? formatTermGrade(term.students[index]!) : describePoints(own)) ?? 'no grade yet'
    const action =
      points === undefined ? `removed the manual grade for ${lab}` : `set ${lab} to ${formatNumber(points)} points`
    context.out.line(`${safeLine(displayName(student))}: ${action}.${hasTotal(own.parts) ? ` Total: ${total}.` : ''}`)
    if (replaced !== undefined) {
      const { points: before, why } = onScale(replaced, target.max)
      context.out.line(
        `That discards the earlier manual grade of ${formatNumber(before)}, with the reason "${fullLine(why)}".`,
      )
    }
    printOutcome(context, result, folder)
  })
}

/** A lab, an exam, or an imported assignment. */
interface GradeTarget {
  readonly lab: string
  readonly max: number
}

function findTarget(name: string, { settings, assignments }: StoredTerm): GradeTarget {
  const assignment = assignments.find((each) => each.name === name)
  if (assignment !== undefined && assignment.kind !== 'labs') return { lab: name, max: assignment.max }
  const labs = assignment === undefined || assignment.labs.includes(name) ? [name] : assignment.labs
  if (labs.length > 1) throw new UsageError(`${name} has a grade for each lab.`, `Choose one of ${labs.join(', ')}.`)
  try {
    const manifest = requireLab(labs[0]!)
    return { lab: manifest.id, max: maxPoints(manifest) }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    const names = assignments.flatMap((each) => (each.kind === 'labs' ? each.settings.labs : each.name))
    const advice =
      settings.classFile === undefined
        ? 'add an assignment to a class file. To write one, run: npx peerlab class init <dir> --from <results>'
        : `add an assignment to ${settings.classFile}, and run: npx peerlab class grade ${formatArgument(settings.classFile)}`
    throw new UsageError(error.message, `Choose one of ${names.join(', ')}.\nFor any other grade, ${advice}`, error)
  }
}

/** Returns undefined for `none`. */
function parsePoints(text: string, { lab, max }: GradeTarget): number | undefined {
  if (text === 'none') return undefined
  const points = parseDecimal(text)
  if (points <= max) return points
  throw new UsageError(
    `Invalid points "${text}" for ${lab}.`,
    `Use a number from 0 to ${max}, or "none" to remove the manual grade.`,
  )
}

function requireReason(why = ''): string {
  if (why.trim() !== '') return why.trim()
  throw new UsageError('A manual grade requires a reason, which the student will see in their report.', reasonHint)
}
