/**
 * The database holds no absolute path, so that a class can move. It stores each one relative to the results directory,
 * between two NUL characters, which lets us find it again in a sentence.
 */
import { isAbsolute, relative, resolve } from 'node:path'
import type { StoredTerm } from '../term/assignment.ts'

export function withRelativePaths(term: StoredTerm, directory: string): StoredTerm {
  const { classFile = '', inputs = [], savedOptions: { submissions = '', roster = '', key = '' } = {} } = term.settings
  const downloads = term.labSubmissions.map(({ download = '' }) => download)
  const paths = [...new Set([directory, classFile, submissions, roster, key, ...inputs, ...downloads])]
  const longestFirst = paths.filter((path) => isAbsolute(path)).sort((a, b) => b.length - a.length)
  const pattern = new RegExp(longestFirst.map((path) => path.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|'), 'g')
  return mapTexts(term, (text) =>
    text.replace(pattern, (path) => `\0${relative(directory, path).replaceAll('\\', '/')}\0`),
  )
}

export function withAbsolutePaths(term: StoredTerm, directory: string): StoredTerm {
  const restore = (part: string, i: number): string => (i % 2 === 0 ? part : resolve(directory, part))
  return mapTexts(term, (text) => text.split('\0').map(restore).join(''))
}

/** Converts every text that can have a path. */
function mapTexts(term: StoredTerm, convert: (text: string) => string): StoredTerm {
  const { classFile, inputs, savedOptions, summary } = term.settings
  const options = Object.entries(savedOptions ?? {}).map(([name, value]) => [name, convert(value)] as const)
  return {
    ...term,
    settings: {
      ...term.settings,
      classFile: classFile && convert(classFile),
      inputs: inputs?.map(convert),
      savedOptions: savedOptions && Object.fromEntries(options),
      summary: summary?.map(convert),
    },
    assignments: term.assignments.map((assignment) => {
      if (assignment.kind === 'labs' || assignment.conflicts === undefined) return assignment
      return {
        ...assignment,
        conflicts: assignment.conflicts.map((row) => ({ ...row, message: convert(row.message) })),
      }
    }),
    labSubmissions: term.labSubmissions.map((work) => ({ ...work, download: work.download && convert(work.download) })),
  }
}
