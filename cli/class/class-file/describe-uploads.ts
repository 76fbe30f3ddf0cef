import { letterGradeName, termGradeName } from '../roster/named-columns.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { gradeTargets } from '../roster/lab-columns.ts'
import { warnIfForGroups } from '../roster/moodle-worksheet.ts'
import { isWorksheet, warnIfIgnored } from '../roster/platform-sheets.ts'
import type { StoredTerm } from '../term/assignment.ts'

/** Says which of the platform's columns will get the grades that aren't labs', or what's missing for a file to import. */
export function describeUploads(term: StoredTerm): string[] {
  const { hasTermGrade, sheet: termSheet, rules } = term.settings
  if (!hasTermGrade) return []
  const sheets = [termSheet, ...term.assignments.map((each) => (each.kind === 'labs' ? each.settings : each).sheet)]
  const usesWorksheets = sheets.some((sheet) => sheet && isWorksheet(sheet))
  const askForWorksheet = (label: string, place: string): string[] =>
    usesWorksheets ? [`${label}: To get a file to upload, download its grading worksheet, and ${place}.`] : []
  const assignments = term.assignments.flatMap((each) => {
    const { name } = each
    if (each.kind !== 'labs' && each.sheet !== undefined)
      return [describeColumn(each.sheet, name, name), ...warnIfForGroups(each.sheet)].map((line) => `${name}: ${line}`)
    const needsSheet =
      each.kind === 'labs' ? each.settings.labs.length > 0 && !each.settings.sheet : each.scores !== null
    return needsSheet ? askForWorksheet(name, 'add it to the assignment as "roster"') : []
  })
  if (termSheet === undefined)
    return [...assignments, ...askForWorksheet('Term grade', 'add it at the top as "termRoster"')]
  const hasLetters = (rules?.letters.length ?? 0) > 0 && !isWorksheet(termSheet)
  return [
    ...assignments,
    `Term grade: ${describeColumn(termSheet, termGradeName, 'grade')}`,
    ...(hasLetters ? [`Letter grade: ${describeColumn(termSheet, letterGradeName, 'letter')}`] : []),
  ]
}

/** @param key its key in the class file's `columns` */
function describeColumn(sheet: ImportSheet, name: string, key: string): string {
  if (sheet.usesScale === true) return "There's no file to import, because the assignment uses a scale, not points."
  if (sheet.targets === undefined) return 'Its column is in question.'
  const { column, isNew } = gradeTargets(sheet, [name])[0]!
  const [warning] = warnIfIgnored(sheet, column.name)
  if (warning !== undefined) return warning
  const scale = column.max === 0 || name === letterGradeName ? '' : ` (out of ${column.max})`
  if (!isNew) return `The import fills in "${column.name}"${scale}.`
  if (name === letterGradeName && sheet.platform === 'canvas')
    return 'Canvas can\'t import letters yet. Create a 100-point assignment named "Letter grade" that displays your letter scheme, and export again.'
  return `The import creates "${column.name}". To use an existing column, add: columns: { ${key}: <its header> }`
}
