import { isChallengeId } from '../../../course/labs/challenges.ts'
import { matchLab, readManifestsFor } from '../../grading/lab/manifest.ts'
import { UsageError } from '../../shared/failure.ts'
import { closest } from '../../shared/suggest.ts'
import { rosterFields, headersFor, normalizeHeader, type RosterField } from './column-names.ts'
import { asFlag, type SpellOption } from '../spell-option.ts'

/** Fields that identify a student. The first one that every row has becomes the student's ID. */
export const identityFields = ['id', 'login', 'number', 'email', 'identifier', 'github'] as const

/** Grades depend on these columns, so we must not silently ignore one because of a typo in its header. */
const criticalHeaders = ['group', 'extension', 'handed in', 'submission']

/** The zero-based column indexes for each field, most reliable first. */
export type ColumnMap = ReadonlyMap<RosterField, readonly number[]>

/** The parsed value of `--columns`: the column for each roster field, and the grade column for each lab. */
export interface ColumnOverrides {
  readonly meanings: ReadonlyMap<RosterField, number | undefined>
  readonly labs: readonly (readonly [lab: string, column: string])[]
}

/** Splits a value such as `name=Name, Vorname,group=Team`. Column names can contain commas. */
export function columnPairs(text: string): { readonly key: string; readonly name: string }[] {
  return text
    .split(/,(?=[\p{L}\p{M}\p{N}\s_.+-]+=)/u)
    .filter((pair) => pair.trim() !== '')
    .map((pair) => {
      const [, key = '', name = ''] = /^([^=]+)=([^]*)$/.exec(pair) ?? []
      return { key: (key || pair).trim(), name: name.trim() }
    })
}

const known = new Set(rosterFields.flatMap(headersFor))

export function isKnownColumn(name: string): boolean {
  return known.has(normalizeHeader(name))
}

/**
 * Maps roster fields to columns.
 *
 * @param chosen the mapping from `--columns`, which overrides the headers
 */
export function mapColumns(
  header: readonly string[],
  file: string,
  chosen: ColumnOverrides['meanings'],
  spell: SpellOption,
): ColumnMap {
  const normalizedHeader = header.map(normalizeHeader)
  const columns = new Map<RosterField, readonly number[]>()
  for (const meaning of rosterFields) {
    const column = chosen.get(meaning)
    if (column === undefined && chosen.has(meaning)) continue
    const found = headersFor(meaning).flatMap((synonym) => {
      const indexes = normalizedHeader.flatMap((name, i) => (name === synonym ? [i] : []))
      // Gradescope's export has the points for an assignment named "Seed" under that header.
      if (meaning === 'seed' && indexes.some((i) => header.includes(`${header[i]} - Max Points`))) return []
      // Most runs don't need submission times, so we only ask which column holds them when a grade depends on the
      // answer.
      if (indexes.length > 1 && meaning === 'handed_in') return []
      if (indexes.length > 1 && column === undefined) {
        throw new UsageError(
          `The roster ${file} has two columns named "${header[indexes[0]!]}".`,
          'Remove one of them.',
        )
      }
      return indexes.filter((i) => ![...chosen.values()].includes(i))
    })
    const all = column === undefined ? found : [column]
    if (all.length > 0) columns.set(meaning, all)
  }
  // The "ID" column in Microsoft Forms is the response number, not a student ID.
  const isForm = normalizedHeader.includes('start time') && normalizedHeader.includes('completion time')
  if (isForm && !chosen.has('id')) columns.delete('id')
  for (const [meaning, pattern] of formQuestions) {
    const isKnown = [meaning, ...(meaning === 'name' ? (['first', 'last'] as const) : [])].some((each) =>
      columns.has(each),
    )
    if (isKnown || chosen.has(meaning)) continue
    const mapped = [...columns.values()].flat()
    const column = normalizedHeader.findIndex(
      (name, i) => !mapped.includes(i) && pattern.test(name) && !unrelatedQuestion.test(name),
    )
    if (column >= 0) columns.set(meaning, [column])
  }
  const unknown = header.filter((_, i) => ![...columns.values()].flat().includes(i))
  const settled = new Set([...columns.keys(), ...chosen.keys()])
  for (const name of unknown) checkForTypo(name, settled, file, spell)
  if (!identityFields.some((meaning) => columns.has(meaning))) {
    throw new UsageError(
      `The roster ${file} has no "id", "username", "student id", or "email" column. Its columns are ${header.map((name) => `"${name}"`).join(', ')}.`,
      `Choose the column that identifies students, as in ${spell('columns', { id: unknown[0] ?? header[0]! })}.`,
    )
  }
  return columns
}

/** In form responses, the headers are free-text questions such as "What is your full name?" or "Name, Vorname". */
const formQuestions: readonly (readonly [meaning: RosterField, pattern: RegExp])[] = [
  [
    'name',
    /(?:^| )(?:(?:full|last|first|sur)?names?|noms?|prenom|nombre|nome|cognome|naam|namn|nume|vorname|nachname|имя|фио)(?: |$)/,
  ],
  ['email', /(?:^| )(?:e ?mail|mail|courriel|correo)(?: |$)/],
]
const unrelatedQuestion =
  /(?:^| )(?:user|login|file|group|team|partners?|course|class|project|repo|repository|github|lab|teacher)(?: |$)/

export interface ColumnOptions {
  /** The IDs of all labs in the course. Default: none. */
  readonly labs?: readonly string[]
  /** The names of the grades that aren't labs', by their key in `columns`. Default: none. */
  readonly otherGrades?: ReadonlyMap<string, string>
  readonly spell?: SpellOption | undefined
}

export function parseColumnOverrides(
  text: string,
  header: readonly string[],
  file: string,
  { labs = [], otherGrades = new Map(), spell = asFlag }: ColumnOptions,
): ColumnOverrides {
  const normalizedHeader = header.map(normalizeHeader)
  const found = new Map<RosterField, number | undefined>()
  const forLabs: (readonly [string, string])[] = []
  const findLab = (key: string): string | undefined =>
    matchLab(readManifestsFor(labs.filter((id) => !isChallengeId(id))), key)?.id
  for (const { key, name } of columnPairs(text)) {
    const lab = labs.includes(key) ? key : (otherGrades.get(key) ?? findLab(key))
    if (!rosterFields.includes(key as RosterField) && lab === undefined) {
      const all = [...rosterFields, ...otherGrades.keys()].join(', ')
      throw new UsageError(
        `Invalid entry "${key}${name === '' ? '' : `=${name}`}" in ${spell('columns')}.`,
        `Map each field to a header, as in ${spell('columns', { id: 'Student No' })}. ` +
          `The field is a lab ID (to choose its grade column) or one of: ${all}.`,
      )
    }
    const exact = header.indexOf(name)
    const column = exact >= 0 ? exact : normalizedHeader.indexOf(normalizeHeader(name))
    if (name !== '' && column < 0) {
      throw new UsageError(`The roster ${file} has no column named "${name}".`, `Its columns are ${header.join(', ')}.`)
    }
    if (rosterFields.includes(key as RosterField)) found.set(key as RosterField, name === '' ? undefined : column)
    else if (name !== '') forLabs.push([lab!, header[column]!])
  }
  for (const [column, grades] of Map.groupBy(forLabs, ([, name]) => name)) {
    if (grades.length === 1 || grades.every(([grade]) => labs.includes(grade))) continue
    throw new UsageError(
      `The column "${column}" is chosen for ${grades.map(([grade]) => grade).join(' and ')}.`,
      'Only labs can share a column, so choose another for one of them.',
    )
  }
  return { meanings: found, labs: forLabs }
}

/** Without this check, we would ignore a column named `extention` and penalize students who have an extension. */
function checkForTypo(name: string, settled: ReadonlySet<RosterField>, file: string, spell: SpellOption): void {
  const word = normalizeHeader(name)
  const suggestion = closest(word, criticalHeaders)
  // Moodle's "Groups" may be class sections rather than teams, so we only use that column if the instructor selects it.
  if (suggestion === undefined || headersFor('groups').includes(word) || Math.abs(word.length - suggestion.length) > 1)
    return
  const meaning = suggestion.replace(' ', '_') as RosterField
  if (settled.has(meaning)) return
  throw new UsageError(
    `The roster ${file} has an unknown column "${name}". Did you mean "${meaning}"?`,
    `If so, use ${spell('columns', { [meaning]: name })}. Otherwise, rename the column.`,
  )
}
