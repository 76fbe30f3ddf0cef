/** Builders for in-memory class data. A test only specifies the fields that it cares about. */
import type { ClassSettings } from '../../../cli/class/grades/class-settings.ts'
import type { StudentGrade } from '../../../cli/class/grades/student-grade.ts'
import type { Student } from '../../../cli/class/roster/student.ts'
import { virtualFolder, type Entry } from '../../../course/labs/submission/entry.ts'
import type { LabSubmission } from '../../../cli/class/submissions/lab-submission.ts'
import { noRules } from '../../../cli/class/term/term-rules.ts'
import type { CliError } from '../../../cli/shared/failure.ts'

export const range = (length: number): number[] => Array.from({ length }, (_, i) => i)

export function studentOf(id: string, overrides: Partial<Student> = {}): Student {
  return { id, name: '', email: '', group: '', submission: '', ...overrides }
}

export function labSubmissionOf(submission: string, overrides: Partial<LabSubmission> = {}): LabSubmission {
  return { submission, lab: '03-gossip', files: [{ path: 'gossip.ts', text: submission }], ...overrides }
}

export function markOf(id: string, overrides: Partial<StudentGrade> = {}): StudentGrade {
  return {
    ...{ student: studentOf(id), submission: id, sources: [id], labs: [], parts: [], remarks: [] },
    ...{
      handedIn: null,
      handedInFrom: '' as const,
      late: 0,
      penalty: 0,
      points: 10,
      score: 10,
      max: 100,
      ...overrides,
    },
  }
}

export function settingsOf(overrides: Partial<ClassSettings> = {}): ClassSettings {
  return {
    ...{ labs: ['03-gossip'], roster: null, due: null, late: null, submissions: [] },
    ...{ shard: '1/1', gradedWith: { grader: 'a', key: null }, ...overrides },
  }
}

/** Creates an in-memory file. `time` is a Unix timestamp in milliseconds. */
export function fileOf(name: string, content: string | Uint8Array, time = 0, kind: Entry['kind'] = 'file'): Entry {
  return { name, kind, entries: () => [], read: () => ({ bytes: Buffer.from(content), time }) }
}

/** Maps each path to a file's content, or to an entry whose name is replaced by the path's last segment. */
export interface Tree {
  readonly [path: string]: string | Uint8Array | Entry
}

export function folderOf(tree: Tree, name = ''): Entry {
  const groups = Map.groupBy(Object.entries(tree), ([path]) => path.split('/')[0]!)
  const entries = [...groups].map(([first, children]): Entry => {
    const content = tree[first]
    if (content === undefined)
      return folderOf(Object.fromEntries(children.map(([path, each]) => [path.slice(first.length + 1), each])), first)
    return typeof content === 'object' && 'kind' in content ? { ...content, name: first } : fileOf(first, content)
  })
  return virtualFolder(name, entries)
}

/** Returns the thrown error's message and fix on two lines, or '' if nothing is thrown. */
export function errorTextOf(act: () => unknown): string {
  try {
    act()
    return ''
  } catch (error) {
    return formatError(error)
  }
}

export function formatError(error: unknown): string {
  const { message, fix = '' } = error as CliError
  return `${message}\n${fix}`
}

/** A term without assignments, for tests of the class page's other parts. */
export function emptyTerm(grades: readonly StudentGrade[]) {
  const students = grades.map(({ student }) => ({ student, assignments: [], grade: null, gradedWeight: 0 }))
  return { hasTermGrade: false, timeZone: 'UTC', rules: noRules, assignments: [], students }
}
