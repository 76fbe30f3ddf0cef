import { WrongUse } from '../../shared/failure.ts'
import { closest } from '../../shared/suggest.ts'
import { meanings, namesOf, plainName, type Meaning } from './column-names.ts'

/** Each says who somebody is. The first of them that every row has is the student's id. */
export const identities = ['id', 'login', 'number', 'email', 'identifier', 'github'] as const

/** Those that a slip of the pen must not switch off, because a mark depends on them. */
const ownNames = ['group', 'extension', 'handed in', 'submission']

/** By meaning: the columns, counted from 0, the surest first. */
export type Columns = ReadonlyMap<Meaning, readonly number[]>

/** What `--columns` says: of the roster's columns, and which of them take the marks of a lab. */
export interface Choice {
  readonly meanings: ReadonlyMap<Meaning, number | undefined>
  readonly labs: readonly (readonly [lab: string, column: string])[]
}

/** `name=Name, Vorname,group=Team`: a comma may be in the name of a column. */
export function columnPairs(said: string): { readonly key: string; readonly name: string }[] {
  return said
    .split(/,(?=\s*[\w-]+\s*=)/)
    .filter((pair) => pair.trim() !== '')
    .map((pair) => {
      const [, key = '', name = ''] = /^\s*([\w-]+)\s*=([^]*)$/.exec(pair) ?? []
      return { key: key === '' ? pair.trim() : key, name: name.trim() }
    })
}

const known = new Set(meanings.flatMap(namesOf))

export function isKnownColumn(name: string): boolean {
  return known.has(plainName(name))
}

/**
 * Finds out what the columns mean.
 *
 * @param chosen what `--columns` says, which counts more than names
 */
export function readColumns(header: readonly string[], file: string, chosen: Choice['meanings']): Columns {
  const plainHeader = header.map(plainName)
  const columns = new Map<Meaning, readonly number[]>()
  for (const meaning of meanings) {
    const column = chosen.get(meaning)
    if (column === undefined && chosen.has(meaning)) continue
    const found = namesOf(meaning).flatMap((synonym) => {
      const places = plainHeader.flatMap((name, i) => (name === synonym ? [i] : []))
      // Most runs don't need submission times, so we only ask which column has them if a grade depends on it.
      if (places.length > 1 && meaning === 'handed_in') return []
      if (places.length > 1 && column === undefined) {
        throw new WrongUse(`The roster ${file} has two columns "${header[places[0]!]}".`, 'Remove one of them.')
      }
      return places.filter((i) => ![...chosen.values()].includes(i))
    })
    const all = column === undefined ? found : [column]
    if (all.length > 0) columns.set(meaning, all)
  }
  // Microsoft Forms numbers the answers, and calls that ID.
  const isForm = plainHeader.includes('start time') && plainHeader.includes('completion time')
  if (isForm && !chosen.has('id')) columns.delete('id')
  for (const [meaning, asked] of questions) {
    const isKnown = [meaning, ...(meaning === 'name' ? (['first', 'last'] as const) : [])].some((each) =>
      columns.has(each),
    )
    if (isKnown || chosen.has(meaning)) continue
    const read = [...columns.values()].flat()
    const column = plainHeader.findIndex((name, i) => !read.includes(i) && asked.test(name) && !ofOthers.test(name))
    if (column >= 0) columns.set(meaning, [column])
  }
  const unknown = header.filter((_, i) => ![...columns.values()].flat().includes(i))
  const settled = new Set([...columns.keys(), ...chosen.keys()])
  for (const name of unknown) checkSlip(name, settled, file)
  if (!identities.some((meaning) => columns.has(meaning))) {
    throw new WrongUse(
      `The roster ${file} has no column "id", "username", "student id" or "email"; it has ${header.map((name) => `"${name}"`).join(', ')}.`,
      `Say which one identifies students: --columns "id=${unknown[0] ?? header[0]}"`,
    )
  }
  return columns
}

/** Each form asks for these in its own words: "What is your full name?", "Name, Vorname". */
const questions: readonly (readonly [meaning: Meaning, asked: RegExp])[] = [
  [
    'name',
    /(?:^| )(?:(?:full|last|first|sur)?names?|noms?|prenom|nombre|nome|cognome|naam|namn|nume|vorname|nachname|имя|фио)(?: |$)/,
  ],
  ['email', /(?:^| )(?:e ?mail|mail|courriel|correo)(?: |$)/],
]
const ofOthers =
  /(?:^| )(?:user|login|file|group|team|partners?|course|class|project|repo|repository|github|lab|teacher)(?: |$)/

/** @param labs the ids of all labs of the course */
export function readChoice(said: string, header: readonly string[], file: string, labs: readonly string[]): Choice {
  const plainHeader = header.map(plainName)
  const found = new Map<Meaning, number | undefined>()
  const forLabs: (readonly [string, string])[] = []
  for (const { key, name } of columnPairs(said)) {
    const [lab, ...others] = labs.includes(key) ? [key] : labs.filter((id) => /\w/.test(key) && id.includes(key))
    const isLab = lab !== undefined && others.length === 0
    if (!meanings.includes(key as Meaning) && !isLab) {
      const all = meanings.join(', ')
      throw new WrongUse(
        `--columns cannot have "${key}${name === '' ? '' : `=${name}`}".`,
        `For example: "id=Student No". Possible names are ${all}, and labs, for the column with their marks.`,
      )
    }
    const exact = header.indexOf(name)
    const column = exact >= 0 ? exact : plainHeader.indexOf(plainName(name))
    if (name !== '' && column < 0) {
      throw new WrongUse(`The roster ${file} has no column "${name}".`, `It has ${header.join(', ')}.`)
    }
    if (meanings.includes(key as Meaning)) found.set(key as Meaning, name === '' ? undefined : column)
    else if (name !== '') forLabs.push([lab!, header[column]!])
  }
  return { meanings: found, labs: forLabs }
}

/** `extention` would otherwise be a column that means nothing, and its students would be late. */
function checkSlip(name: string, settled: ReadonlySet<Meaning>, file: string): void {
  const word = plainName(name)
  const meant = closest(word, ownNames)
  // Moodle's "Groups" may be lessons: an instructor who wants them says so.
  if (meant === undefined || namesOf('groups').includes(word) || Math.abs(word.length - meant.length) > 1) return
  const meaning = meant.replace(' ', '_') as Meaning
  if (settled.has(meaning)) return
  throw new WrongUse(
    `The roster ${file} has a column "${name}". Is it meant to be "${meaning}"?`,
    `If so, use --columns "${meaning}=${name}"; if not, rename it.`,
  )
}
