import { existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Lock } from '../shared/batch/lock.ts'
import { StopSignals } from '../shared/batch/stop-signals.ts'
import { WrongUse } from '../shared/failure.ts'
import { safeLine } from '../../shared/safe-text.ts'
import type { StoredClass } from './history/history.ts'
import { storedClassIn } from './history/stored-class.ts'
import { listOf } from '../shared/list-of.ts'
import { calledAs, type Student } from './roster/student.ts'
import { ClassState, stateFile } from './history/state.ts'
import { matchStudents } from './submissions/match-students.ts'

export interface OpenClass {
  readonly folder: string
  readonly state: ClassState
  readonly stored: StoredClass
}

/** Runs a quick edit of a graded class while holding its lock. */
export function editClass(out: string | undefined, edit: (open: OpenClass) => void): void {
  const folder = folderOf(out)
  const path = join(folder, stateFile)
  const state = ClassState.open(path)
  const stop = new StopSignals()
  let lock: Lock | undefined
  try {
    lock = Lock.take(path, { work: 'grading', instead: 'stop it first', onLost: () => stop.now('lock') })
    const stored = storedClassIn(state)
    if (stored === undefined) throw new WrongUse(`${folder} was never graded.`, 'Run "peerlab class grade" first.')
    edit({ folder, state, stored })
  } finally {
    stop.end()
    state.close()
    lock?.release()
  }
}

/** Finds a student by id, or by a name that only one student has. Throws otherwise. */
export function findStudent(name: string, students: readonly Student[]): Student {
  const exact = students.find(({ id }) => id === name)
  if (exact !== undefined) return exact
  const matches = matchStudents(
    [{ name, owners: [{ facts: [[name]] }] }],
    students.map((student) => ({ ...student, submission: '' })),
  )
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
