/** Chooses the platform's column for each of a term's grades. Everything else only looks up that choice. */
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import type { CliError } from '../../shared/failure.ts'
import type { ExportedGrades } from '../history/history.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { mentionedLabs, namedLabs } from '../roster/lab-titles.ts'
import { claimColumn, columnTitle, formerGradeName, letterGradeName, termGradeName } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { readCell } from '../roster/read-cell.ts'
import type { Assignment, StoredTerm } from './assignment.ts'
import { askAboutColumns, type ColumnQuestion } from './column-questions.ts'

/** The grades that go in one file to import. */
interface Owner {
  /** Absent for the term's grade and letter, and for the labs of a class that has no class file. */
  readonly assignment?: Assignment
  readonly sheet: ImportSheet
  readonly grades: readonly string[]
}

interface Choice {
  readonly owner: Owner
  readonly grade: string
  /** Absent if the import creates a column, or if there's a question. */
  readonly header?: string | undefined
  readonly question?: ColumnQuestion
}

type Answer = Pick<Choice, 'header' | 'question'>

/**
 * Sets `targets` in each of the term's sheets, or returns a question and removes it from the sheets in question.
 *
 * @param earlier the class before its rosters were read again. Default: they're the same ones.
 */
export function chooseColumns<Term extends StoredTerm>(
  term: Term,
  earlier: StoredTerm = term,
): { term: Term; question: CliError | undefined } {
  const owners = listOwners(term)
  const chooser = new ColumnChooser(owners, earlier, earlier !== term)
  const all = owners.flatMap((owner) =>
    owner.grades.map((grade) => ({ owner, grade, ...chooser.choose(owner, grade) })),
  )
  const choices = all.map((choice) => checkSharing(choice, all))
  const withTargets = (sheet: ImportSheet, assignment?: Assignment): ImportSheet => {
    const own = choices.filter(({ owner }) => owner.assignment === assignment)
    const { targets: _earlier, ...rest } = sheet
    if (own.some(({ question }) => question !== undefined)) return rest
    return { ...rest, targets: own.flatMap(({ grade, header }) => (header === undefined ? [] : [[grade, header]])) }
  }
  const { sheet: classSheet, hasTermGrade } = term.settings
  const assignments = term.assignments.map((each): Assignment => {
    if (each.kind !== 'labs') return each.sheet ? { ...each, sheet: withTargets(each.sheet, each) } : each
    const { sheet } = each.settings
    if (sheet === undefined) return each
    return { ...each, settings: { ...each.settings, sheet: withTargets(sheet, hasTermGrade ? each : undefined) } }
  })
  const settings = { ...term.settings, ...(classSheet && { sheet: withTargets(classSheet) }) }
  const questions = choices.flatMap(({ question }) => question ?? [])
  return { term: { ...term, assignments, settings }, question: askAboutColumns(questions, term) }
}

/** Like {@link chooseColumns} for a stored class, which only lacks its columns if an earlier release graded it last. */
export function withStoredColumns(term: StoredTerm): ReturnType<typeof chooseColumns<StoredTerm>> {
  const hasColumns = listOwners(term).every(({ sheet }) => sheet.targets !== undefined)
  return hasColumns ? { term, question: undefined } : chooseColumns(term)
}

function listOwners({ settings, assignments }: StoredTerm): Owner[] {
  const { sheet, hasTermGrade, labs, rules } = settings
  if (!hasTermGrade) return sheet === undefined ? [] : [{ sheet, grades: labs }]
  const owners = assignments.flatMap((assignment): Owner[] => {
    const [own, grades] =
      assignment.kind === 'labs' ? [assignment.settings.sheet, assignment.labs] : [assignment.sheet, [assignment.name]]
    return own === undefined ? [] : [{ assignment, sheet: own, grades }]
  })
  const grades = rules?.letters.length ? [termGradeName, letterGradeName] : [termGradeName]
  return sheet === undefined ? owners : [...owners, { sheet, grades }]
}

/** An assignment that has no download yet writes nothing, so it raises no question, and yields to the others. */
function checkSharing(choice: Choice, all: readonly Choice[]): Choice {
  const { owner, grade, header, question } = choice
  const isWaiting = ({ assignment }: Owner): boolean =>
    assignment?.kind === 'labs' && assignment.settings.labs.length === 0
  const sharing = all.filter(
    (each) => each.header === header && !isWaiting(each.owner) && !isWorksheet(each.owner.sheet),
  )
  const other = header === undefined ? undefined : sharing.find((each) => each.owner !== owner)
  if (isWaiting(owner)) return other === undefined && question === undefined ? choice : { owner, grade }
  if (other === undefined) return choice
  const first = sharing[0]!.owner
  const grades = sharing.map((each) => each.grade)
  const shared = { kind: 'shared', grade, sheet: owner.sheet, header: header!, grades } as const
  return { owner, grade, question: { ...shared, candidates: owner === first ? [header!] : [] } }
}

class ColumnChooser {
  readonly #owners: readonly Owner[]
  readonly #records: readonly ExportedGrades[]
  /** The headers in the exports that the last run read. */
  readonly #earlierHeaders: ReadonlySet<string>
  readonly #isNewExport: boolean
  readonly #manifests: readonly Manifest[]

  constructor(owners: readonly Owner[], earlier: StoredTerm, isNewExport: boolean) {
    this.#owners = owners
    const records = earlier.history.students.flatMap(([, { exported }]) => exported)
    this.#records = [...new Map(records.map((each) => [`${each.labs.join()} ${each.column}`, each])).values()]
    const sheets = listOwners(earlier).flatMap(({ sheet }) => (isWorksheet(sheet) ? [] : sheet))
    this.#earlierHeaders = new Set(sheets.flatMap(headersOf))
    this.#isNewExport = isNewExport
    this.#manifests = owners.length === 0 ? [] : readManifests()
  }

  choose(owner: Owner, grade: string): Answer {
    const { sheet, assignment } = owner
    const chosen = sheet.chosen?.find(([name]) => name === grade)
    if (chosen !== undefined) return { header: chosen[1] }
    const written = this.#lastWritten(owner, grade)
    const kept = written === undefined ? undefined : this.#keep(owner, grade, written)
    if (kept !== undefined) return kept
    const free = this.#listFree(owner)
    const earlierNames = assignment?.kind === 'labs' ? undefined : assignment?.earlierNames
    const [byName] = earlierNames === undefined ? [] : claimColumn([], free, grade, earlierNames)
    if (byName !== undefined) return { header: byName[1] }
    const isUngraded = (header: string): boolean => !hasNumbers(sheet, header)
    return this.#matchTitle(owner, grade, free, isUngraded) ?? { header: this.#findOnlyColumn(owner, free) }
  }

  /** Every worksheet has a single grade column, whose header depends on the user's language. */
  #lastWritten({ sheet }: Owner, grade: string): string | undefined {
    return isWorksheet(sheet) ? undefined : this.#records.findLast(({ labs }) => labs.includes(grade))?.column
  }

  /** Returns undefined if the instructor has given that column to another grade. */
  #keep(owner: Owner, grade: string, written: string): Answer | undefined {
    const { sheet } = owner
    const same = findSame(sheet, written)
    if (same.some((header) => this.#listChosenByOthers(owner).includes(header))) return undefined
    if (same.length === 1) return { header: same[0] }
    if (same.length > 1) return { question: { kind: 'unclear', grade, sheet, candidates: same } }
    const added = this.#listFree(owner).filter((header) => !this.#earlierHeaders.has(header))
    const hasId = idOf(written) !== undefined
    // Without an ID, only its title shows that a column was renamed, or that the instructor made one instead of ours.
    const match = this.#matchTitle(owner, grade, added, () => false)
    if (!hasId && match?.header !== undefined) return match
    const isGone = this.#isNewExport && (hasId || this.#earlierHeaders.has(written))
    const candidates = match?.question?.candidates ?? (match?.header === undefined ? [] : [match.header])
    return isGone ? { question: { kind: 'gone', grade, sheet, header: written, candidates } } : (match ?? {})
  }

  /** @param canTake whether to take a column without asking if it's the only one that mentions the lab */
  #matchTitle(
    { sheet, grades, assignment }: Owner,
    grade: string,
    headers: readonly string[],
    canTake: (header: string) => boolean,
  ): Answer | undefined {
    const labs = this.#manifests.filter(({ id }) => grades.includes(id))
    const named = headers.filter((header) => namedLabs(header, labs, assignment?.name).includes(grade))
    const mentions = headers.filter((header) => this.#labsIn(header, grades).includes(grade))
    const [only, ...others] = named.length > 0 ? named : mentions
    if (only === undefined) return undefined
    if (others.length === 0 && (named.length > 0 || canTake(only))) return { header: only }
    // We suggest the first candidate, and the instructor's own name for the assignment is the better clue.
    const rank = (header: string): number => this.#labsIn(header, grades).filter((lab) => lab === grade).length
    const candidates = [only, ...others].sort((a, b) => rank(a) - rank(b))
    return { question: { kind: 'unclear', grade, sheet, candidates } }
  }

  /** An opt-in lab that the class doesn't use must not claim a column such as "Lab 10: the peer wire protocol". */
  #labsIn(header: string, grades: readonly string[]): string[] {
    return mentionedLabs(
      header,
      this.#manifests.filter(({ id, optIn }) => !optIn || grades.includes(id)),
    )
  }

  /** The labs share a sheet's only column, unless it's meant for another lab or already has someone else's grades. */
  #findOnlyColumn(owner: Owner, [only, ...others]: readonly string[]): string | undefined {
    const { sheet, grades } = owner
    if (only === undefined || others.length > 0 || sheet.chosen?.some(([grade]) => this.#isLab(grade))) return undefined
    if (isWorksheet(sheet)) return only
    const isOurs = grades.some((grade) => this.#isLab(grade) && this.#lastWritten(owner, grade) === only)
    const isUsed = sheet.marks.some((column) => column.name === only && column.isUsed)
    return (isOurs || !isUsed) && this.#labsIn(only, grades).length === 0 ? only : undefined
  }

  /** Another current lab's column stays in the list, so that we ask instead of passing it over. */
  #listFree(owner: Owner): string[] {
    const { sheet } = owner
    if (isWorksheet(sheet)) return headersOf(sheet)
    const labs = this.#owners.flatMap(({ grades }) => grades.filter((grade) => this.#isLab(grade)))
    const held = this.#records
      .filter((record) => !record.labs.some((grade) => labs.includes(grade)))
      .flatMap(({ column }) => findSame(sheet, column))
    const taken = [...held, ...this.#listChosenByOthers(owner)]
    return headersOf(sheet).filter((header) => !taken.includes(header))
  }

  #listChosenByOthers({ grades }: Owner): string[] {
    const chosen = this.#owners.flatMap(({ sheet }) => sheet.chosen ?? [])
    // Earlier releases stored the columns of renamed assignments as choices too.
    return chosen.flatMap(([grade, header]) => (grades.includes(grade) || grade === formerGradeName ? [] : header))
  }

  #isLab(grade: string): boolean {
    return this.#manifests.some(({ id }) => id === grade)
  }
}

/** A column keeps its ID when it's renamed. Brightspace exports no IDs, and our own column has none until it's imported. */
function findSame(sheet: ImportSheet, header: string): string[] {
  const keyOf = idOf(header) === undefined ? columnTitle : idOf
  const headers = headersOf(sheet)
  return headers.includes(header) ? [header] : headers.filter((each) => keyOf(each) === keyOf(header))
}

function idOf(header: string): string | undefined {
  return /(?:\(\d+\)|\|\d+)$/.exec(header)?.[0]
}

function headersOf({ marks }: ImportSheet): string[] {
  return marks.map(({ name }) => name)
}

function hasNumbers(sheet: ImportSheet, header: string): boolean {
  const column = sheet.marks.find(({ name }) => name === header)!
  return sheet.rows.some(([student]) => readCell(sheet, column, student).meaning === 'number')
}
