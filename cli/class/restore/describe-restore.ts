/** Tells the instructor what a restore took back. No page has these lists, so we never shorten them. */
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { formatArgument, formatCount } from '../../shared/format.ts'
import { identityKey } from '../roster/identity.ts'
import { displayName, listStudents } from '../roster/student.ts'
import { labAssignments, scoredAssignments, type Assignment } from '../term/assignment.ts'
import type { Change, ClassPair } from './class-pair.ts'
import { compareManualGrades } from './compare-manual-grades.ts'
import { compareSettings, listSavedOptions } from './compare-settings.ts'
import { compareUploads } from './compare-uploads.ts'

/** @param hasImportFiles whether the restore wrote any gradebook for the platform */
export function describeRestore(classes: ClassPair, regrades: readonly Change[], hasImportFiles: boolean): string[] {
  const { unreadCount, lost, returned, times } = compareUploads(classes)
  const grades = compareManualGrades(classes)
  const others = [...compareSettings(classes), ...regrades]
  const outdated = [
    ...listMissing('Students', findMissingStudents(classes)),
    ...listMissing('Assignments', findMissingAssignments(classes)),
  ]
  if (unreadCount > 0)
    outdated.push(`Grade again to read ${formatCount(unreadCount, 'uploads')} that this backup doesn't have.`)
  if (hasImportFiles) {
    outdated.push(
      "Warning: The files to import come from the backup's platform export, so they could overwrite your later edits there.",
      "Download a new export (on Moodle, each assignment's worksheet), and grade again before importing any of them.",
    )
  }
  const withdraw = `npx peerlab class withdraw <student> --upload <id> --out ${formatArgument(classes.folder)}`
  return [
    ...section('Uploads that are back:', returned),
    ...(returned.length === 0
      ? []
      : [`They need no action, unless one is a wrong file. To withdraw that: ${withdraw}`]),
    ...section(
      "Warning: These uploads no longer count, and your files don't have them, so check these students' grades:",
      lost,
    ),
    ...section('Manual grades that changed:', grades),
    ...section('Submission times that changed:', times),
    ...outdated,
    ...section('Other decisions that the restore took back:', others),
    ...describeNextSteps(classes, [...times, ...others, ...grades], outdated.length + others.length > 0),
  ]
}

function section(heading: string, changes: readonly Change[]): string[] {
  return changes.length === 0 ? [] : [heading, ...changes.map(({ text }) => `  ${safeLine(text, Infinity)}`)]
}

function listMissing(kind: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [`${kind} missing until you grade again: ${formatNames(names, Infinity)}.`]
}

function findMissingStudents({ current, saved, followStudent }: ClassPair): string[] {
  const restored = new Set(listStudents(saved.settings).map(followStudent).map(identityKey))
  return listStudents(current.settings)
    .filter((student) => !restored.has(identityKey(student)))
    .map(displayName)
}

/** Includes those that the backup lists, but has no grades for. */
function findMissingAssignments({ current, saved, followAssignment }: ClassPair): string[] {
  const declaredLabs = labAssignments(saved).flatMap(({ labs }) => labs)
  const isRestored = (assignment: Assignment): boolean => {
    if (assignment.kind === 'labs') {
      const isDeclared = assignment.labs.every((lab) => declaredLabs.includes(lab))
      return isDeclared && assignment.settings.labs.every((lab) => saved.settings.labs.includes(lab))
    }
    const restored = scoredAssignments(saved).find(({ name }) => followAssignment(name) === assignment.name)
    return restored !== undefined && (restored.scores !== null || assignment.scores === null)
  }
  return current.assignments.filter((each) => !isRestored(each)).map(({ name }) => name)
}

/** Grading comes first, because the other commands need the missing students and assignments. */
function describeNextSteps(classes: ClassPair, changes: readonly Change[], needsGrading: boolean): string[] {
  const { classFile, savedOptions, anyway } = classes.current.settings
  const source = formatArgument(classFile ?? savedOptions?.submissions ?? 'SUBMISSIONS')
  const grade = `npx peerlab class grade ${source} --out ${formatArgument(classes.folder)}`
  const options = changes.flatMap((each) => each.options ?? [])
  const commands = changes.flatMap((each) => each.command ?? [])
  const hasEntries = options.length + commands.length > 0
  if (!hasEntries && !needsGrading) return []
  return [
    ...(anyway ? ['Your last run used --anyway, so add that again if it still applies.'] : []),
    hasEntries
      ? 'To grade again and re-enter what you had before this restore, run the following in order. Leave out anything that you no longer want.'
      : 'To grade again, run:',
    ...[[grade, ...listGradingOptions(classes), ...options].join(' '), ...commands].map((command) => `  ${command}`),
  ]
}

function listGradingOptions(classes: ClassPair): string[] {
  const { classFile, oralExams } = classes.current.settings
  if (classFile !== undefined) return []
  const options = listSavedOptions(classes).map(({ flag, value }) => `${flag} ${formatArgument(value)}`)
  return oralExams === false ? [...options, '--no-oral-exams'] : options
}
