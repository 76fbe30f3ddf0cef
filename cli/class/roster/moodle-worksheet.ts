import { detectFormat, findColumn, formatOf, isWorksheet } from './platform-sheets.ts'
import { headersFor, isInstructorsColumn, normalizeHeader } from './column-names.ts'
import { cellsOf, type ImportSheet } from './import-sheet.ts'
import { normalize, parseDate } from './parse-date.ts'
import type { Table } from './read-table.ts'
import type { Student } from './student.ts'
import { hasOffset, interpretDate } from './timestamps.ts'

/** The zero-based indexes of the columns in Moodle's grading worksheet that affect deadlines. */
export interface Worksheet {
  readonly status: number | undefined
  /** Each student's own deadline. Moodle only adds this column if the assignment has overrides. */
  readonly due: number | undefined
  /**
   * The first column after the grade. Later columns contain free text from students and instructors, so we never read a
   * deadline from them.
   */
  readonly end: number
  /** The last column that Moodle wrote, if we know its header. */
  readonly last: number | undefined
}

/** The status labels from Moodle's language packs, whose wording varies between versions. */
const statusNames = {
  submitted: [
    ...['Submitted for grading', 'Zur Bewertung abgegeben', 'Enviado para calificar', 'Remis pour évaluation'],
    ...['Consegnato per la valutazione', 'Opdracht ingestuurd om te beoordelen', 'Submetido para avaliação'],
    ...['Submitted', 'Enviado para avaliação', 'Notlandırılması için gönderildi', '已经提交等待评分'],
    ...[
      'Trimis pentru notare',
      'Отправлено для оценивания',
      'Inlämnad för betygsättning',
      "S'ha tramès per qualificar",
    ],
    ...[
      'Not verilmesi için gönderildi',
      'Здано на оцінення',
      '評定のために提出済み',
      '채점을 위해 제출되었습니다',
      '已提交请评分',
    ],
  ],
  draft: [
    ...['Draft (not submitted)', 'Entwurf (nicht abgegeben)', 'Borrador (no enviado)', 'Brouillon (non remis)'],
    ...[
      'Bozza (non consegnato)',
      'Concept (nog niet ingestuurd)',
      'Trabalho em curso (não submetido)',
      'Draft (netrimis)',
      'Rascunho (não enviado)',
    ],
    ...[
      'Черновик (не отправлен на проверку)',
      'Utkast (ej inlämnad)',
      "Esborrany (no s'ha tramès la versió definitiva)",
    ],
    ...['Taslak (gönderilmedi)', 'Чорновик (не здано)', '下書き (未提出)', '초안(제출 되지 않았음)', '草稿（未提交）'],
  ],
  reopened: [
    ...['Reopened', 'Erneut geöffnet', 'Reabierto', 'Rouvert', 'Riaperto', 'Heropend', 'Reaberta', 'Redeschis'],
    ...['Разрешен повторный ответ', 'Återöppnad', 'Reoberta', 'Tekrar açıldı', 'Дозволено перездати', '再オープン'],
    ...['Reaberto', 'Re-abierto', '다시 오픈됨', '重新开启'],
  ],
} as const

const noSubmissionNames = new Set(
  [
    ...['No submission', 'Keine Abgabe', 'Sin entrega', 'Pas de travail remis', 'Nessuna consegna', 'Nenhum envio'],
    ...['Sin envío', 'Geen ingestuurde opdracht', 'Нет ответа на задание', 'Ingen inlämning', 'Gönderim yok'],
    ...['Não submetido', 'Nenhuma submissão', 'No hi ha tramesa', 'No entregado', 'Non remis'],
    ...['未提交', '没有作业', '未提出'],
  ].map(normalizeHeader),
)

const extensionLabels = [
  ...[
    'Extension granted until',
    'Erweiterung der Abgabe möglich bis',
    'Plazo ampliado hasta',
    'Extra tijd gegeven tot',
  ],
  ...['Prazo prolongado até', '次の日時まで延長が許可されました', '延期到', '까지 연장되었습니다'],
].map(normalizeHeader)

const statuses = new Map(
  (['submitted', 'draft', 'reopened'] as const).flatMap((status) =>
    statusNames[status].map((name) => [normalizeHeader(name), status] as const),
  ),
)

/** Recognizes a grading worksheet by its headers or, in a language that we don't know, by its cells. */
export function worksheetOf({ header, rows }: Table): Worksheet | undefined {
  const named = (meaning: 'statusHeader' | 'dueHeader' | 'graded' | 'most' | 'comments'): number | undefined =>
    columnWhere((i) => headersFor(meaning).includes(normalizeHeader(header[i]!)))
  const columnWhere = (test: (column: number) => boolean): number | undefined => header.keys().find(test)
  const allCellsMatch = (column: number, pattern: RegExp): boolean =>
    rows.every(({ cells }) => pattern.test(cells[column]!))
  const maxGrade = columnWhere((i) => i > 2 && allCellsMatch(i, /^\d+[.,]\d\d$/))
  const hasWorksheetCells = header.length >= 8 && allCellsMatch(0, /^\p{L}\D{2,}\d+$/u) && maxGrade !== undefined
  const hasStatus = rows.some(({ cells }) => cells.some(hasDatedNote) || cells.includes('-'))
  if (detectFormat(header)?.platform !== 'moodle' && !(hasWorksheetCells && hasStatus)) return undefined
  const end = named('most') ?? maxGrade ?? named('graded')!
  const status =
    named('statusHeader') ?? columnWhere((i) => i < end && rows.some(({ cells }) => hasDatedNote(cells[i]!)))
  return { status, due: named('dueHeader'), end, last: named('comments') ?? named('graded') }
}

/** Recognizes Moodle's Grades > Export by its last column, which in any language has the download's Unix time. */
export function isGradebookExport({ header, rows }: Table): boolean {
  const column = findColumn(header, 'last downloaded from this course')
  const lastCells = new Set(rows.map(({ cells }) => cells[header.length - 1]!))
  const hasGrades = header.some((name) => /\(.+\)$/.test(name))
  return column >= 0 || (hasGrades && lastCells.size === 1 && /^[12]\d{9}$/.test([...lastCells][0]!))
}

function splitStatus(status: string): string[] {
  return normalize(status).split(/ \p{Pd} /u)
}

function hasDatedNote(cell: string): boolean {
  const [, ...notes] = splitStatus(cell)
  return notes.some((note) => /\d{4}/.test(note) && /\d:\d\d/.test(note))
}

/** Parses the first part of a status cell, such as "Submitted for grading - 2 hours late". */
export function statusIn(cell: string): Student['status'] {
  return statuses.get(normalizeHeader(splitStatus(cell)[0]!))
}

/** Returns a status's note such as "2 hours late", which is the only other one with a number. */
export function lateNoteIn(cell: string): string | undefined {
  return splitStatus(cell).find((part, i) => i > 0 && /\p{Nd}/u.test(part) && !isExtension(part, i))
}

/** Whether we recognize the first part of a status cell. */
export function isKnownStatus(cell: string): boolean {
  return statusIn(cell) !== undefined || noSubmissionNames.has(normalizeHeader(splitStatus(cell)[0]!))
}

/**
 * Apart from an extension, the only status note with a colon is "Assignment is overdue by: 2 days", which always has a
 * number.
 */
function isExtension(part: string, index: number): boolean {
  return (
    /\p{Nd}{4}|\d[:/]\d\d/u.test(part) ||
    extensionLabels.some((label) => normalizeHeader(part).includes(label)) ||
    (index > 0 && /:\P{Nd}*$/u.test(part))
  )
}

/**
 * Returns the date from a status cell such as "No submission - Extension granted until: Monday, 7 December 2026, 6:00 PM".
 * An extension is the only part of a status with a date, so we can find it in any language. If the date is unreadable,
 * this returns the whole part so that the caller can report it.
 */
export function extensionIn(cell: string): string | undefined {
  const note = splitStatus(cell).find(isExtension)
  if (note === undefined) return undefined
  // In Korean, the word for "until" follows the date.
  const text = note.replace(/ ?까지.*$/, '')
  const firstDigit = text.search(/\d/)
  if (firstDigit < 0) return note
  const starts = [0, ...[...text.slice(0, firstDigit).matchAll(/[ :]/g)].map(({ index }) => index + 1), firstDigit]
  return starts.map((start) => text.slice(start)).find((date) => parseDate(date, undefined) !== undefined) ?? note
}

const noNames = ['No', 'Nein', 'Non', 'Nee', 'Não', 'Nej', 'Nu', 'Нет', 'Hayır', 'Ні', 'いいえ', '아니오', '否']

/**
 * Whether a student's "Grade can be changed" cell says no, as it does after an override in Moodle's gradebook. In any
 * language, that column follows the maximum grade, or the marking workflow's state after it (`gradingtable.php`).
 */
export function isLocked(sheet: ImportSheet, student: string): boolean {
  if (!isWorksheet(sheet)) return false
  const names = sheet.header.map(normalizeHeader)
  const max = names.findIndex((name) => headersFor('most').includes(name))
  const columns = [names.indexOf('grade can be changed'), ...(max < 0 ? [] : [max + 1, max + 2])]
  return columns.some((column) => noNames.includes(cellOf(sheet, student, column)))
}

/** Whether students submit in groups. Moodle then adds a "Group" column, but an instructor can type in a `group` too. */
export function isForGroups(sheet: ImportSheet | undefined): boolean {
  const leading = sheet?.header.slice(0, Math.max(0, lastModifiedColumn(sheet))) ?? []
  return leading.some((name) => name !== 'group' && headersFor('group').includes(normalizeHeader(name)))
}

/** Moodle never gives a participant number to two assignments. Returns undefined if no student is in both sheets. */
export function isSameAssignment(a: ImportSheet, b: ImportSheet): boolean | undefined {
  const [student] = a.rows.find(([id]) => identifierOf(b, id) !== '') ?? []
  return student === undefined ? undefined : identifierOf(a, student) === identifierOf(b, student)
}

/** Returns a text such as "Participant 7", or nothing if the student has no row. */
export function identifierOf(sheet: ImportSheet, student: string): string {
  return cellOf(sheet, student, formatOf(sheet).findIdColumn?.(sheet.header) ?? -1)
}

/** Returns a student's "Last modified (grade)" cell. */
export function lastModifiedOf(sheet: ImportSheet, student: string): string {
  return cellOf(sheet, student, lastModifiedColumn(sheet))
}

/** Returns -1 for any other platform's sheet. */
export function lastModifiedColumn(sheet: ImportSheet): number {
  return isWorksheet(sheet) ? findColumn(sheet.header, ...headersFor('graded')) : -1
}

/**
 * Identifies the state of a student's row. A new download has a new file date, but so has a worksheet in which the
 * instructor has typed something.
 */
export function describeRow(sheet: ImportSheet, student: string): string {
  const savedAt = sheet.header.some(isInstructorsColumn) ? '' : sheet.download?.savedAt
  return [identifierOf(sheet, student), lastModifiedOf(sheet, student), savedAt].join(' ')
}

/**
 * Returns the "Last modified (grade)" to import, in ISO 8601. Moodle writes it in the user's language and time zone, but
 * reads it with `strtotime`, in English and in the server's zone, and skips the row if its own grade is newer. Opening a
 * student's grading form creates a grade that's dated at their submission (`get_user_grade`), so that's our default.
 *
 * @param zone the class's IANA time zone. Without one, the result has no offset, so Moodle assumes the server's.
 * @returns `isExact` is false if Moodle may still skip the row
 */
export function lastModifiedFor(
  sheet: ImportSheet,
  student: string,
  zone?: string,
): { text: string; isExact: boolean } {
  const cell = lastModifiedOf(sheet, student)
  if (cell !== '' || !isWorksheet(sheet)) return convertTime(cell, zone)
  const column = sheet.header.findIndex(
    (name) => !isInstructorsColumn(name) && headersFor('handed_in').includes(normalizeHeader(name)),
  )
  const submitted = convertTime(cellOf(sheet, student, column), zone)
  return submitted.isExact ? submitted : { text: '', isExact: true }
}

function convertTime(cell: string, zone: string | undefined): { text: string; isExact: boolean } {
  const time = interpretDate(cell, { zone })
  // In the hour that the clocks repeat, the later reading could overwrite a newer edit.
  const at = typeof time === 'number' ? time : time.candidates?.[0]
  if (at === undefined) return { text: cell, isExact: cell === '' }
  const hasZone = zone !== undefined || hasOffset(cell)
  const text = new Date(at).toISOString().replace(/\.\d+Z$/, hasZone ? '+00:00' : '')
  return { text, isExact: hasZone && at === time }
}

function cellOf({ rows }: ImportSheet, student: string, column: number): string {
  return cellsOf(rows, student)?.[column] ?? ''
}
