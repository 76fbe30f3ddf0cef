import { dirname, resolve } from 'node:path'
import { fileKinds } from '../../../shared/file-limits.ts'
import { listLabIds, maxPoints, readManifestsFor } from '../../grading/lab/manifest.ts'
import { UsageError } from '../../shared/failure.ts'
import { decodeInput, readInput } from '../../shared/read-input.ts'
import { errorAt, parseYaml, quote, type YamlValue } from '../../shared/yaml-file.ts'
import { checkEncoding, checkZone, parseDateOrder } from '../parse-options.ts'
import { offsetOf } from '../roster/timestamps.ts'
import type { ClassFile, CommonEntry, Entry, LabsEntry } from './class-file.ts'
import { readRules } from './read-rules.ts'
import {
  readChecked,
  readColumns,
  readDeadline,
  readEntries,
  readLabs,
  readLateRule,
  readMaximum,
  readPath,
  readRevisions,
  readScoreFiles,
  readWeight,
  type FileReference,
} from './values.ts'

type Defaults = Omit<ClassFile, 'assignments'>

export const classKeys = [
  'roster',
  'termRoster',
  'key',
  'timeZone',
  'late',
  'dropLowest',
  'letters',
  'assignments',
  'out',
  'columns',
  'encoding',
  'dateOrder',
  'revisions',
] as const
const commonKeys = ['weight', 'excused'] as const
const labsKeys = ['labs', 'due', 'submissions', 'late', 'extensions', 'groups', 'roster', 'columns', 'anyway'] as const
const examKeys = ['exam', 'answers', 'released', 'roster', 'formerly'] as const
const importedKeys = ['grades', 'outOf', 'column', 'roster', 'formerly'] as const

const entryExample = 'week-3: { labs: [03-gossip], due: 2027-02-08, submissions: downloads/week-3.zip, weight: 25 }'
const entryFix = `Write each assignment like this: ${entryExample}`

/** An assignment's name becomes a directory in the results and a column in the gradebook, next to these. */
const reservedNames =
  /^(?:reports|backups|exams|frozen-sheets|oral[- ](?:exams|answers)|oral exam|id|name|email|grade|graded_weight|remarks)$|\.(?:csv|html|zip|sqlite)$/i

/** Parses a class file without opening the files that it refers to. Throws a usage error with the line and the fix. */
export function readClassFile(path: string): ClassFile {
  const root = parseYaml(path, decodeInput(readInput(path, fileKinds.classFile, 'Check the path.'), path).text)
  const fields = root.fields(classKeys, 'To write a file to start from, run: npx peerlab class init <dir>')
  const { roster, key, out, timeZone, dateOrder, encoding, columns, late } = fields
  if (roster === undefined) throw root.error('The class has no "roster".', 'Add a line such as: roster: roster.csv')
  const zoneHelp = { noun: 'time zone', fix: 'Use an IANA name, such as timeZone: Europe/Berlin' }
  const orderHelp = { noun: 'date order', fix: 'Use day-first or month-first.' }
  const encodingHelp = { noun: 'encoding', fix: 'Use a standard name, such as encoding: windows-1250' }
  const defaults: Defaults = {
    path,
    out: out === undefined ? resolve(dirname(path), 'grades') : readPath(out, path).path,
    roster: readPath(roster, path),
    termRoster: fields.termRoster && readPath(fields.termRoster, path),
    key: key && readPath(key, path),
    zone: timeZone && readChecked(timeZone, checkZone, zoneHelp),
    order: dateOrder && parseDateOrder(readChecked(dateOrder, parseDateOrder, orderHelp)),
    encoding: encoding && readChecked(encoding, checkEncoding, encodingHelp),
    columns: columns && readColumns(columns),
    late: late === undefined ? null : readLateRule(late),
    revisions: readRevisions(fields.revisions),
  }
  const assignments = readEntries(fields.assignments, entryExample).map(([name, value]) =>
    readEntry(name, value, defaults),
  )
  if (assignments.length === 0) throw (fields.assignments ?? root).error('The class has no "assignments".', entryFix)
  const file = { ...defaults, assignments }
  for (const entry of assignments) checkEntry(entry, file)
  return { ...file, rules: readRules(fields, file) }
}

function readEntry(name: string, value: YamlValue, defaults: Defaults): Entry {
  const { path } = defaults
  const { labs, exam, grades, weight, excused, formerly, roster } = value.fields(
    [...labsKeys, ...examKeys, ...importedKeys, ...commonKeys],
    entryFix,
  )
  const labNames = (labs ?? exam)?.list().map((item) => item.text())
  const line = value.keyLine
  const common = { name, line, labNames, weight: weight && readWeight(weight), excused: excused?.list() ?? [] }
  if ([labs, exam, grades].filter((each) => each !== undefined).length !== 1)
    throw errorAt(path, common.line, `${quote(name)} needs exactly one of "labs", "exam", and "grades".`, entryFix)
  if (labs !== undefined) return readLabsEntry({ ...common, labs: readLabs(labs) }, value, defaults)
  const scored = { ...common, formerly: formerly?.text(), roster: roster && readPath(roster, path) }
  if (exam !== undefined) {
    const { answers, released } = value.fields([...examKeys, ...commonKeys], entryFix)
    return {
      ...scored,
      kind: 'exam',
      labs: readLabs(exam),
      files: answers ? readScoreFiles(answers, path) : [],
      isReleased: released?.boolean() ?? false,
    }
  }
  const { outOf, column } = value.fields([...importedKeys, ...commonKeys], entryFix)
  if (outOf === undefined)
    throw errorAt(path, common.line, `${quote(name)} has no "outOf".`, 'Add the maximum grade, such as outOf: 20')
  return {
    ...scored,
    kind: 'imported',
    labs: [],
    files: readScoreFiles(grades!, path),
    outOf: readMaximum(outOf),
    column: column?.text(),
  }
}

function readLabsEntry(common: CommonEntry, value: YamlValue, defaults: Defaults): LabsEntry {
  const fields = value.fields([...labsKeys, ...commonKeys], entryFix)
  const readPaths = (paths: YamlValue | undefined): FileReference[] =>
    paths?.list().map((item) => readPath(item, defaults.path)) ?? []
  const due = fields.due === undefined ? null : readDeadline(fields.due, defaults)
  const late = fields.late === undefined ? defaults.late : readLateRule(fields.late, defaults.late)
  const extensions = readEntries(fields.extensions, 'extensions: { s1042: 2 days }')
  if (due === null && late !== null) {
    throw errorAt(
      defaults.path,
      common.line,
      `${quote(common.name)} has a late penalty, but no deadline.`,
      'Add one, such as due: 2027-02-08, or turn off the penalty with late: none',
    )
  }
  if (due === null && extensions.length > 0)
    throw fields.extensions!.error('An extension needs a deadline.', 'Add one, such as due: 2027-02-08')
  const submissions = readPaths(fields.submissions)
  const rosters = readPaths(fields.roster)
  if (rosters.length > 1 && rosters.length !== submissions.length) {
    throw fields.roster!.error(
      `"roster" lists ${rosters.length} files, but "submissions" lists ${submissions.length}.`,
      'List one roster for each download, in the same order.',
    )
  }
  if (fields.columns !== undefined && rosters.length === 0) {
    throw fields.columns.error(
      `"columns" describes an assignment's own roster, but ${quote(common.name)} has none.`,
      `For the class's roster, move "columns" to the top of the file.`,
    )
  }
  return {
    ...common,
    kind: 'labs',
    due,
    dueOffsetMs: offsetOf(fields.due?.text() ?? ''),
    late,
    submissions,
    rosters,
    extensions,
    columns: fields.columns && readColumns(fields.columns),
    groups: fields.groups && readEntries(fields.groups, 'groups: { red: [s1001, s1002] }'),
    anyway: fields.anyway?.boolean() ?? false,
  }
}

/** Checks an assignment against the others. */
function checkEntry(entry: Entry, { path, assignments }: ClassFile): void {
  const { name, kind, labs, weight } = entry
  const fail = (problem: string, fix: string): UsageError => errorAt(path, entry.line, `${quote(name)} ${problem}`, fix)
  const before = assignments.slice(0, assignments.indexOf(entry))
  if (!/^[\p{L}\p{N}][\p{L}\p{M}\p{N} _.+-]{0,59}$/u.test(name))
    throw fail(
      "can't be the name of a directory.",
      'Use up to 60 letters, digits, spaces, and hyphens, such as week-3.',
    )
  const isOtherLab = listLabIds().includes(name) && !(kind === 'labs' && labs.includes(name))
  if (reservedNames.test(name) || isOtherLab || before.some((other) => other.name.toLowerCase() === name.toLowerCase()))
    throw fail('is already the name of a lab, an assignment, or a part of the results.', 'Choose another name.')
  if (weight === undefined && assignments.some((other) => other.weight !== undefined))
    throw fail(
      'has no "weight", but other assignments do.',
      "Add one, such as weight: 25, or weight: 0 if it doesn't count.",
    )
  if (kind !== 'labs') return
  if ((weight ?? 0) > 0 && readManifestsFor(labs).every((manifest) => maxPoints(manifest) === 0))
    throw fail('has a weight, but its labs are worth no points.', 'Set weight: 0')
  for (const other of before) {
    const shared = other.labs.find((lab) => labs.includes(lab))
    if (other.kind !== 'labs' || shared === undefined) continue
    throw fail(
      `has ${shared}, which ${quote(other.name)} already grades.`,
      `For resubmissions, list both downloads in ${quote(other.name)}, as in submissions: [first.zip, second.zip]`,
    )
  }
}
