import { existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Lock } from '../batch/lock.ts'
import { StopSignals } from '../batch/stop-signals.ts'
import type { Context } from '../context.ts'
import { WrongUse } from '../failure.ts'
import { formatNumber } from '../format.ts'
import { safeLine } from '../formats/safe-text.ts'
import { namedLab } from '../labs/asked-lab.ts'
import { maxPoints, type Manifest } from '../labs/manifest.ts'
import type { ClassTerms } from './class-terms.ts'
import { listOf } from './list-of.ts'
import { writeOutputs } from './outputs/write-outputs.ts'
import { calledAs, type Student } from './roster/student.ts'
import { ClassState, stateFile } from './state.ts'
import { matchStudents } from './submissions/match-students.ts'

export interface SetMarkRequest {
  readonly student: string
  readonly lab: string
  /** `none` takes the mark back. */
  readonly points: string
  readonly why?: string
  readonly out?: string
}

const example = 'For example: npx peerlab class set anna 03-gossip 85 --why "shown to me in the lab"'

/** `peerlab class set`: one mark by hand. It stays when the class is graded, regraded or merged again. */
export function setMark({ out: output }: Context, request: SetMarkRequest, now = Date.now()): void {
  const folder = folderOf(request.out)
  const path = join(folder, stateFile)
  const state = ClassState.open(path)
  const stop = new StopSignals()
  const lock = Lock.take(path, {
    work: 'grading',
    instead: 'stop it first',
    onLost: () => stop.now('lock'),
  })
  try {
    const { terms } = state
    if (terms === undefined) throw new WrongUse(`${folder} was never graded.`, 'Run "peerlab class grade" first.')
    const student = findStudent(request.student, terms)
    const manifest = namedLab(request.lab)
    const lab = manifest.id
    if (!terms.labs.includes(lab)) {
      throw new WrongUse(`This class was not graded in ${lab}.`, `It has ${terms.labs.join(', ')}.`)
    }
    const points = readPoints(request.points, manifest)
    if (points === undefined) state.forgetMark({ student: student.id, lab })
    else state.setMark({ student: student.id, lab, points, why: readWhy(request.why), at: new Date(now).toISOString() })
    const mark = writeOutputs(state, folder).all.find((each) => each.student.id === student.id)
    const score = mark?.score ?? null
    const total = score === null ? 'no mark yet' : `${formatNumber(score)} of ${mark!.max} points`
    const what =
      points === undefined ? 'has the judged points again' : `has ${formatNumber(points)} points, set by hand`
    output.line(`${safeLine(calledAs(student))}: ${lab} ${what}. In all: ${total}.`)
    output.line(`Gradebooks, page and report in ${folder} are updated.`)
  } finally {
    stop.end()
    state.close()
    lock.release()
  }
}

/** The folder that was named; else `marks`, this one, or the only one here that has a graded class. */
function folderOf(out: string | undefined): string {
  if (out !== undefined) return resolve(out)
  const hasClass = (folder: string): boolean => existsSync(join(folder, stateFile))
  const usual = ['marks', '.'].find(hasClass)
  if (usual !== undefined) return resolve(usual)
  const [only, ...others] = readdirSync('.', { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && hasClass(entry.name))
    .map(({ name }) => name)
  if (only !== undefined && others.length === 0) return resolve(only)
  throw new WrongUse(
    only === undefined
      ? 'There is no graded class here.'
      : `There are several classes here: ${listOf([only, ...others])}.`,
    'Give the same --out as to "peerlab class grade": --out marks',
  )
}

function findStudent(name: string, { roster, submissions }: ClassTerms): Student {
  const alone = (submission: string): Student => ({ id: submission, name: '', email: '', group: '', submission: '' })
  const students = roster ?? submissions.map(alone)
  const exact = students.find(({ id }) => id === name)
  if (exact !== undefined) return exact
  const matches = matchStudents([{ name, owners: [{ facts: [[name]] }] }], students)
  const ids = matches.owners.get(name) ?? matches.unsure.get(name) ?? []
  const found = students.filter(({ id }) => ids.includes(id))
  const [only, ...others] = found
  if (only !== undefined && others.length === 0) return only
  const all = (found.length === 0 ? students : found).map(calledAs)
  throw new WrongUse(
    found.length === 0 ? `There is no student "${safeLine(name)}".` : `"${safeLine(name)}" may be several students.`,
    `Use the id: ${listOf(all)}.`,
  )
}

/** Undefined for `none`. */
function readPoints(text: string, manifest: Manifest): number | undefined {
  if (text === 'none') return undefined
  const most = maxPoints(manifest)
  const points = /^\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : NaN
  if (points <= most) return points
  throw new WrongUse(
    `A mark for ${manifest.id} cannot be "${text}".`,
    `Write a number from 0 to ${most}, or "none" to use the judged points again.`,
  )
}

/** The student reads it. */
function readWhy(why = ''): string {
  if (why.trim() !== '') return why.trim()
  throw new WrongUse('A mark set by hand needs a reason, which the student will read.', example)
}
