/** Decides which code in a submission gets graded. `grade`, `class grade`, `arena`, and the autograders all use this. */
import { pointsFor } from '../../../course/labs/manifest.ts'
import { formatNames } from '../../shared/format-names.ts'
import { readPackagedManifests, type Manifest } from '../lab/manifest.ts'
import { isStarterWithCommentedCode } from '../lab/is-starter-text.ts'
import { mainFileOf, type SourceFile } from '../languages/language.ts'
import { hasConflictingAnswers } from './answers.ts'
import { findCandidates, findUnexportedWork, type Candidate } from './candidates.ts'
import type { CodeFile } from '../../../course/labs/submission/code-file.ts'
import { languageOfName } from '../../../course/labs/submission/main-files.ts'
import { isVersionOf } from '../../../course/labs/submission/script-layouts.ts'
import { isLabFolder, isNameVariant } from '../../../course/labs/submission/name-variants.ts'
import { findPastedCode } from './pasted-code.ts'
import { findPossibleWork } from './possible-work.ts'
import type { Scan } from '../../../course/labs/submission/scan.ts'
import { shortlist } from './shortlist.ts'
import { isStarter } from './starter-detection.ts'

export const maxCandidates = 5

/** `module check` ensures that a starter scores less than this. */
const minPointsOfWork = 15

/** Runs a lab's public tests and returns the IDs of the tasks that pass. Rejects if this machine can't run them. */
export type PublicTests = (manifest: Manifest, files: readonly SourceFile[]) => Promise<readonly string[]>

export interface ChosenWork {
  readonly missing?: never
  readonly candidate: Candidate
  /** Every other candidate, including starters and those that were ruled out. */
  readonly alternatives: readonly Candidate[]
  /** Explains the choice, without final periods. */
  readonly remarks: readonly string[]
  /** Describes the possible work that didn't run, without final periods. */
  readonly skipped: readonly string[]
  /** Set if a candidate that might be better couldn't run. The choice is then provisional and must not be graded. */
  readonly error?: Error
}

export interface NoWork {
  /** With `unclear`, the grade must stay empty until the instructor decides. */
  readonly missing: 'absent' | 'untouched' | 'unclear'
  /** Has no final period. */
  readonly reason: string
  readonly starter?: Candidate
  /** Describes the possible work that `reason` doesn't mention, without final periods. */
  readonly skipped?: readonly string[]
  /** Set if there's edited code for this lab, as opposed to an unreadable archive that might contain some. */
  readonly isAttempted?: true
}

/** All but `prefersInPlace` are the instructor's answers to earlier questions. */
export interface ChoiceOptions {
  /** For a student's own lab directory, whose backups they won't submit. See {@link Candidate.isInPlace}. */
  readonly prefersInPlace?: boolean | undefined
  /** If any candidates include one of these files, only those count. */
  readonly selected?: readonly CodeFile[]
  /** Whether a selected file must be for this lab, even if it doesn't look like it. */
  readonly isOnlyLab?: boolean
  /** Whether to grade the readable work without asking about the parts that we couldn't read. */
  readonly anyway?: boolean | undefined
}

/** Returns the candidate that does best on the public tests. They only run if there's something to decide. */
export async function chooseWork(
  scan: Scan,
  manifest: Manifest,
  runPublicTests: PublicTests,
  options: ChoiceOptions = {},
): Promise<ChosenWork | NoWork> {
  const selected = findSelected(scan, manifest, options)
  const { found, unread } = selected.length > 0 ? { found: selected, unread: [] } : search(scan, manifest)
  const pasted = await findPastedCode(scan.files, manifest)
  const describeSkipped = (ran: readonly Candidate[]): string[] => {
    const possible = selected.length > 0 ? [] : findPossibleWork(scan, manifest, found, ran, pasted)
    const paths = possible.filter((path) => !unread.some((text) => text.startsWith(`${path} `)))
    return paths.length === 0 ? [] : [`${formatNames(paths)} may hold work that wasn't graded`]
  }
  const edited = found.filter((candidate) => !candidate.isStarter)
  if (edited.length === 0) {
    // Most students leave out the challenge, so their other files raise no question about it.
    const skipped = manifest.challengeOf === undefined ? describeSkipped([]) : []
    return { ...explainNoWork(scan, manifest, found, unread), skipped }
  }

  const { candidates: versions, remarks } = shortlist(edited, scan.files, manifest, options.prefersInPlace)
  const names = formatNames(versions.map((each) => nameOf(each, versions)))
  if (versions.length > maxCandidates)
    return unclear(
      `found ${versions.length} versions of the lab, but Peerlab compares at most ${maxCandidates}: ${names}`,
    )
  const { candidates, error } = await addMovedHelpers(versions, manifest, runPublicTests)
  if (hasConflictingAnswers(candidates, manifest))
    return unclear(`several versions of the lab may give different answers in diagnosis(): ${names}`)

  const mayHideWork = unread.length > 0 && options.anyway !== true && manifest.challengeOf === undefined
  const needsTests = candidates.length > 1 || mayHideWork
  const results = needsTests ? await testCandidates(candidates, manifest, runPublicTests) : []
  // A version that passes nothing may be the finished one, with a typo that keeps it from loading.
  const working = results.flatMap(({ candidate, passed }) => (passed > 0 ? candidate : []))
  const choose = (candidate: Candidate, ...reasons: readonly string[]): ChosenWork => ({
    candidate,
    alternatives: found.filter((other) => other !== candidate),
    remarks: [...reasons, ...describeFile(candidate, manifest), ...remarks, ...unread],
    skipped: [...unread, ...describeSkipped([candidate, ...working])],
    ...(error && { error }),
  })
  if (!needsTests) return choose(candidates[0]!)

  const best = results.toSorted((a, b) => b.points - a.points || b.passed - a.passed)[0]!
  if (best.passed < manifest.tasks.length) {
    const untested = results.find(({ error }) => error !== undefined)
    if (untested !== undefined) return { ...choose(untested.candidate), error: untested.error! }
    if (mayHideWork && best.points < minPointsOfWork)
      return unclear(
        [
          `${best.candidate.main.path} scores only ${best.points} points, and the work may be elsewhere`,
          ...unread,
        ].join('; '),
      )
  }
  if (candidates.length === 1) return choose(best.candidate)
  return choose(best.candidate, describeComparison(best, results, candidates, manifest))
}

const unclear = (reason: string): NoWork => ({ missing: 'unclear', reason, isAttempted: true })

/** Returns the candidates that the instructor chose. Choosing one lab's file says nothing about the other labs. */
function findSelected(scan: Scan, manifest: Manifest, { selected = [], isOnlyLab }: ChoiceOptions): Candidate[] {
  if (selected.length === 0) return []
  const files = [...new Set([...selected, ...scan.files, ...scan.courseFiles])]
  const including = (extraMain?: CodeFile): Candidate[] =>
    findCandidates(files, manifest, extraMain).candidates.filter(({ used }) =>
      used.some((file) => selected.includes(file)),
    )
  const found = including()
  return found.length === 0 && isOnlyLab === true ? including(selected[0]) : found
}

/** Returns the candidates, and a description of anything else that might be the student's work. */
function search(
  scan: Scan,
  manifest: Manifest,
): { readonly found: readonly Candidate[]; readonly unread: readonly string[] } {
  const { candidates, problems } = findCandidates(scan.files, manifest)
  const inCourse = findCandidates(scan.courseFiles, manifest).candidates.filter((candidate) => !candidate.isStarter)
  const completed = candidates.slice(0, maxCandidates).flatMap((candidate) => candidate.withMovedHelpers() ?? [])
  const used = new Set([...candidates, ...completed].flatMap((candidate) => candidate.used))
  const unused = scan.files.filter((file) => !used.has(file))
  const isEditedPart = (file: CodeFile): boolean =>
    manifest.files
      .slice(1)
      .some(
        (name) =>
          manifest.parts?.[name] === undefined &&
          isVersionOf(file, name, readPackagedManifests) &&
          !isStarter(file, manifest, scan.files, name),
      )
  const unread = new Set([
    ...scan.unread,
    ...problems,
    ...inCourse.map(({ main }) => `skipped ${main.path}, because it may be the course's own code`),
    ...findUnexportedWork(unused, manifest).map(
      ({ path }) => `${path} resembles this lab's code, but doesn't export ${manifest.exports[0]}`,
    ),
    ...unused.flatMap((file) => {
      if (file.entry.kind === 'file') return isEditedPart(file) ? `no ${manifest.files[0]} imports ${file.path}` : []
      if (!isNameVariant(file.name, manifest.files[0]!) && !isLabFolder(file.name, [manifest])) return []
      return `${file.path} ${file.entry.kind === 'link' ? 'is a symbolic link (submit the file itself)' : "isn't a regular file"}`
    }),
  ])
  return { found: candidates, unread: [...unread].slice(0, 5) }
}

function explainNoWork(
  scan: Scan,
  manifest: Manifest,
  starters: readonly Candidate[],
  unread: readonly string[],
): NoWork {
  if (unread.length > 0) return { missing: 'unclear', reason: unread.join('; ') }
  const [starter] = shortlist(starters, scan.files, manifest).candidates
  const commented = starters.find(({ main }) => isStarterWithCommentedCode(main.textOrEmpty, manifest))
  if (commented !== undefined)
    return { missing: 'unclear', reason: `all of the new code in ${commented.main.path} is commented out` }
  if (starter !== undefined)
    return { missing: 'untouched', reason: `${starter.main.path} contains only the starter code`, starter }
  const files = [...scan.files, ...scan.tests].flatMap(({ path, entry }) => (entry.kind === 'file' ? [path] : []))
  const code = files.filter((path) => languageOfName(path) !== undefined)
  const listed = code.length > 0 ? code : files
  const contents =
    listed.length === 0 ? '' : ` (found ${listed.slice(0, 5).join(', ')}${listed.length > 5 ? ', and more' : ''})`
  return { missing: 'absent', reason: `${manifest.files[0]} is missing${contents}` }
}

interface TestResult {
  readonly candidate: Candidate
  readonly points: number
  /** The number of tasks that pass. It decides in a challenge, whose tasks have no points. */
  readonly passed: number
  readonly error?: Error
}

/** Stops at a candidate that passes everything, because a later one could only tie. */
async function testCandidates(
  candidates: readonly Candidate[],
  manifest: Manifest,
  runPublicTests: PublicTests,
): Promise<TestResult[]> {
  const results: TestResult[] = []
  for (const candidate of candidates) {
    try {
      const passed = await runPublicTests(manifest, candidate.files)
      results.push({ candidate, points: pointsFor(manifest, passed), passed: passed.length })
      if (passed.length === manifest.tasks.length) break
    } catch (error) {
      results.push({ candidate, points: 0, passed: 0, error: error as Error })
    }
  }
  return results
}

/**
 * Completes the programs that lack a helper. One that passes a task as it is stays as it is, because its missing import
 * must be one that compiling removes, and another file could only make it late or too large.
 */
async function addMovedHelpers(
  versions: readonly Candidate[],
  manifest: Manifest,
  runPublicTests: PublicTests,
): Promise<{ readonly candidates: readonly Candidate[]; readonly error: Error | undefined }> {
  const unchanged: Candidate[] = []
  const completed: Candidate[] = []
  let error: Error | undefined
  for (const version of versions) {
    const candidate = version.withMovedHelpers()
    const [result] = candidate === undefined ? [] : await testCandidates([version], manifest, runPublicTests)
    if (result?.passed === 0 && result.error === undefined) completed.push(candidate!)
    else unchanged.push(version)
    error ??= result?.error
  }
  // A tie goes to a version that needs no repair.
  return { candidates: [...unchanged, ...completed], error }
}

function describeComparison(
  best: TestResult,
  results: readonly TestResult[],
  candidates: readonly Candidate[],
  { tasks }: Manifest,
): string {
  const others = candidates.filter((each) => each !== best.candidate).map((each) => nameOf(each, candidates))
  const otherPoints = results.filter((result) => result !== best).map(({ points }) => points)
  const reason =
    best.passed === tasks.length
      ? 'it passes all public tests'
      : `no version does better on the public tests (${best.points} points, against ${otherPoints.join(' and ')})`
  return `graded ${nameOf(best.candidate, candidates)} instead of ${others.join(', ')}, because ${reason}`
}

/** Candidates that share a main file are told apart by their other files. */
function nameOf({ main, used }: Candidate, candidates: readonly Candidate[]): string {
  const related = candidates.filter((other) => other.main === main)
  const distinctive = used.filter((file) => related.some((other) => !other.used.includes(file)))
  return [main, ...distinctive].map(({ path }) => path).join(' + ')
}

function describeFile({ main, moved, language, files }: Candidate, manifest: Manifest): string[] {
  const expectedName = mainFileOf(manifest, language)
  const { encoding, text } = main.content
  const isRenamed = main.name !== expectedName && files.some((file) => file.path === expectedName && file.text === text)
  return [
    ...(isRenamed ? [`${main.path} was graded as ${expectedName}`] : []),
    ...[...moved].map(([path, file]) => `${file.path} was graded as ${main.folder}${path}`),
    ...(encoding === 'utf-8' ? [] : [`${main.path} was read as ${encoding} (save it as UTF-8)`]),
  ]
}
