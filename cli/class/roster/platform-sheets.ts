import { namesOf, plainName } from './column-names.ts'
import type { Table } from './read-table.ts'

export type Platform = 'canvas' | 'moodle' | 'brightspace' | 'blackboard'

/** How a platform's sheet looks, which is a roster and takes marks back. */
interface PlatformSheet {
  readonly platform: Platform
  isIt(header: readonly string[]): boolean
  /** The column with the platform's own numbers for students, which are in the names of its downloads. */
  numbersIn?(header: readonly string[]): number
  /** Whether the import wants to see this column again. */
  isKept(name: string, at: number, header: readonly string[]): boolean
  /** The points that a column for marks has, as the sheet writes them; empty = it does not say; undefined = no such column. */
  maxOf(name: string, at: number, table: Table): string | undefined
  isComment?(name: string): boolean
  usesScale?(table: Table): boolean
}

const placeOf = (header: readonly string[], ...names: readonly string[]): number =>
  header.findIndex((name) => names.includes(plainName(name)))
const isGrade = (name: string): boolean => namesOf('grade').includes(plainName(name))
const isComment = (name: string): boolean => namesOf('comments').includes(plainName(name))
const moodleNumbers = (header: readonly string[]): number => placeOf(header, ...namesOf('identifier'), 'id')

/** Sources: docs/submissions.md. */
export const platformSheets: readonly PlatformSheet[] = [
  {
    platform: 'canvas',
    isIt: (header) => {
      const [id, section] = [placeOf(header, 'id'), placeOf(header, 'section')]
      return placeOf(header, 'student', 'lastname') === 0 && id > 0 && section > id
    },
    numbersIn: (header) => placeOf(header, 'id'),
    isKept: (_, at, header) => at <= placeOf(header, 'section'),
    maxOf: (name, at, { rows }) =>
      / \(\d+\)$/.test(name) ? (rows.find(({ cells }) => isPointsPossible(cells))?.cells[at] ?? '') : undefined,
  },
  {
    platform: 'moodle',
    isIt: (header) =>
      [moodleNumbers(header), placeOf(header, ...namesOf('grade')), placeOf(header, ...namesOf('graded'))].every(
        (at) => at >= 0,
      ),
    numbersIn: moodleNumbers,
    isKept: (name) => name !== '' && !isComment(name),
    maxOf: (name, _, { header, rows }) => {
      if (!isGrade(name)) return undefined
      const most = placeOf(header, ...namesOf('most'))
      return rows.map(({ cells }) => cells[most] ?? '').find((cell) => /\d/.test(cell)) ?? ''
    },
    isComment,
    // The scale's items, one per line, take the place of the maximum grade. A negative maximum means a scale too.
    usesScale: ({ header, rows }) => {
      const most = placeOf(header, ...namesOf('most'))
      if (most >= 0) return rows.some(({ cells }) => /^-\d/.test(cells[most]!))
      const next = placeOf(header, ...namesOf('grade')) + 1
      const name = header[next] ?? ''
      return plainName(name) === 'scale' || (!isComment(name) && rows.every(({ cells }) => cells[next]?.includes('\n')))
    },
  },
  {
    platform: 'brightspace',
    isIt: (header) =>
      placeOf(header, 'orgdefinedid', 'org defined id') >= 0 || placeOf(header, 'end of line indicator') >= 0,
    isKept: (name) => /^(?:orgdefinedid|org defined id|username)$/.test(plainName(name)),
    maxOf: (name) => (/ Points Grade\b/i.test(name) ? (/MaxPoints:([\d.,]+)/i.exec(name)?.[1] ?? '') : undefined),
  },
  {
    platform: 'blackboard',
    isIt: (header) =>
      placeOf(header, 'username') >= 0 &&
      (placeOf(header, 'availability') >= 0 || header.some((name) => /\[Total Pts: .*\|\d+$/i.test(name))),
    isKept: (name) => /^(?:last name|first name|username|student id)$/.test(plainName(name)),
    // "up to 100" is calculated from other columns.
    maxOf: (name) => /\[Total Pts: ([\d.,]+)(?!.*up to)[^\]]*\]\s*\|\d+$/i.exec(name)?.[1],
  },
]

/** Whose sheet a roster is; undefined for any other. */
export function platformOf(header: readonly string[]): Platform | undefined {
  return platformSheets.find((each) => each.isIt(header))?.platform
}

/** Where a roster has the platform's own numbers for students; undefined where it has none. */
export function platformNumbers(header: readonly string[]): number | undefined {
  return platformSheets.find((each) => each.isIt(header))?.numbersIn?.(header)
}

function isPointsPossible([first = '']: readonly string[]): boolean {
  return /^points\s+possible$/i.test(first)
}
