import { posix } from 'node:path'
import { formatNumber } from '../../shared/format.ts'
import { readPackagedManifests, starterNames, type Manifest } from '../lab/manifest.ts'
import { starterText } from '../lab/starter.ts'
import { sourceLimits } from '../languages/detect.ts'
import {
  exportPattern,
  languageNames,
  languages,
  languagesOf,
  mainFileOf,
  rootFilesOf,
  workFileOf,
  type Language,
  type SourceFile,
} from '../languages/language.ts'
import { compiledStarter, isCompiledStarter } from '../languages/starters.ts'
import { UnusableCode, type CodeFile } from '../../../course/labs/submission/code-file.ts'
import type { FileMap } from '../../../course/labs/submission/helper-files.ts'
import {
  findMainFiles,
  isCrateRoot,
  languageOfName,
  mayBeCode,
  scriptExportPattern,
} from '../../../course/labs/submission/main-files.ts'
import { foldCase } from '../../../course/labs/submission/name-variants.ts'
import { submissionLimits } from '../../../course/labs/submission/scan.ts'
import { scriptLayouts, type Layout } from '../../../course/labs/submission/script-layouts.ts'
import { goLayouts, rustLayouts } from './layouts.ts'
import { isStarter } from './starter-detection.ts'

/** A program that the student may have meant as their work on a lab. */
export interface Candidate {
  readonly language: Language
  readonly main: CodeFile
  /** The files that the program needs, starting with `main`. */
  readonly used: readonly CodeFile[]
  /** The helpers that were uploaded under another path than the one that the program expects. */
  readonly moved: FileMap
  /** The contents of a lab directory for the grader, sorted by path. */
  readonly files: readonly SourceFile[]
  /** The modification time of the newest of `files`, in ms since 1970. */
  readonly writtenAt: number
  /** Whether all of the lab's files are unchanged starters. */
  readonly isStarter: boolean
  /** Whether it's what `lab check` would run in this directory, without a renamed copy of any file. */
  readonly isInPlace: boolean
  /** Returns the program with the uploads that can stand in for its missing imports, or undefined if there are none. */
  readonly withMovedHelpers: () => Candidate | undefined
}

export interface Search {
  readonly candidates: readonly Candidate[]
  /** Why other possible candidates can't be graded, such as a file that's too large. */
  readonly problems: readonly string[]
}

/** Bounds the work that a submission with thousands of copies of a lab can cause. */
const maxMainFiles = 50

const layoutsIn: Record<Language, typeof rustLayouts> = {
  ts: (...args) => scriptLayouts(...args, readPackagedManifests),
  rust: rustLayouts,
  go: goLayouts,
}

/**
 * Finds every program whose main file has the lab's name or its export, in any language and any directory.
 *
 * @param extraMain a file to treat as a main file, whatever it contains
 */
export function findCandidates(all: readonly CodeFile[], manifest: Manifest, extraMain?: CodeFile): Search {
  const files = all.filter(({ entry }) => entry.kind === 'file')
  const code = files.filter(mayBeCode)
  const { searchedFiles } = submissionLimits
  const candidates: Candidate[] = []
  const problems = code.length > searchedFiles ? [`only ${searchedFiles} code files were searched`] : []
  const supported = languagesOf(manifest)
  for (const language of languages) {
    const expectedName = mainFileOf(manifest, language)
    const pattern = labExportPattern(manifest, language)
    const found = new Set(
      findMainFiles(files, { name: expectedName, pattern, needsExport: !supported.includes(language) }),
    )
    const labFiles = files.filter(
      (file) => found.has(file) || (file === extraMain && (languageOfName(file.name) ?? 'ts') === language),
    )
    if (!supported.includes(language)) {
      problems.push(
        ...labFiles.map(({ path }) => `${path} is in ${languageNames[language]}, which this lab doesn't support`),
      )
      continue
    }
    const crateRoots = language === 'rust' && labFiles.length > 0 ? files.filter(isCrateRoot) : []
    const mainFiles = [...new Set([...labFiles, ...crateRoots])]
    if (mainFiles.length > maxMainFiles) problems.push(`only ${maxMainFiles} copies of ${expectedName} were read`)
    for (const main of mainFiles.slice(0, maxMainFiles)) {
      for (const layout of layoutsIn[language](main, files, manifest)) {
        if (!layout.used.values().some((file) => labFiles.includes(file))) continue
        try {
          candidates.push(toCandidate(layout, { main, language, manifest, files }))
        } catch (error) {
          if (!(error instanceof UnusableCode)) throw error
          problems.push(error.message)
        }
      }
    }
  }
  return { candidates, problems }
}

interface LayoutSource extends Pick<Candidate, 'main' | 'language'> {
  readonly manifest: Manifest
  readonly files: readonly CodeFile[]
}

/** Throws a {@link UnusableCode} if a file is unreadable, or the program is over the limits. */
function toCandidate(layout: Layout, source: LayoutSource): Candidate {
  const { main, language, manifest, files } = source
  const moved = findMovedHelpers(main, layout)
  return {
    language,
    main,
    used: [...layout.used.values()],
    moved,
    isStarter: isStarterLayout(layout, manifest, language, files),
    ...readLayout(layout, manifest, language),
    isInPlace: isMainInPlace(main, manifest, language) && moved.size === 0,
    withMovedHelpers() {
      const completed = layout.withMovedHelpers?.() ?? layout
      try {
        return completed.used.size > layout.used.size ? toCandidate(completed, source) : undefined
      } catch (error) {
        if (!(error instanceof UnusableCode)) throw error
        return undefined
      }
    },
  }
}

/**
 * Finds the files that contain most of the lab's starter, but have no lab's export. A student who renames both the file
 * and its class ends up with one, and it can't be graded.
 */
export function findUnexportedWork(files: readonly CodeFile[], manifest: Manifest): CodeFile[] {
  return languagesOf(manifest).flatMap((language) => {
    const code = files.filter(({ name, entry }) => entry.kind === 'file' && languageOfName(name) === language)
    if (code.length === 0) return []
    const lines = starterLines(manifest, language)
    return code.slice(0, submissionLimits.searchedFiles).filter(({ textOrEmpty: text }) => {
      if (lines.filter((line) => text.includes(line)).length <= lines.length / 2) return false
      return ![manifest, ...readPackagedManifests()].some((lab) => labExportPattern(lab, language).test(text))
    })
  })
}

/** Returns the files that clearly belong to a lab. It's much cheaper than {@link findCandidates}. */
export function findProgramFiles(all: readonly CodeFile[], manifest: Manifest): CodeFile[] {
  const files = all.filter(({ entry }) => entry.kind === 'file')
  const programs = languagesOf(manifest).flatMap((language) => {
    const pattern = labExportPattern(manifest, language)
    return files
      .filter(({ name }) => languageOfName(name) === language)
      .slice(0, submissionLimits.searchedFiles)
      .filter((file) => file.name === mainFileOf(manifest, language) || pattern.test(file.textOrEmpty))
      .slice(0, maxMainFiles)
      .flatMap((main) => layoutsIn[language](main, files, manifest))
  })
  return [
    ...programs.flatMap(({ used }) => [...used.values()]),
    ...files.filter(({ path }) => starterNames(manifest).some((name) => path.endsWith(`${manifest.id}/${name}`))),
  ]
}

function starterLines(manifest: Manifest, language: Language): readonly string[] {
  try {
    const starter = language === 'ts' ? starterText(manifest, manifest.files[0]!) : compiledStarter(manifest, language)
    // Short lines are too common to tell labs apart, and students delete comments.
    return starter.match(/(?<=^ *\t*)[^\s/*].{20,}/gm) ?? []
  } catch {
    return [] // A shallow clone whose lab files were edited has no starter.
  }
}

/** Matches source code that exports the lab's main class or function. */
export function labExportPattern({ exports }: Manifest, language: Language): RegExp {
  return language === 'ts' ? scriptExportPattern(exports[0]!) : exportPattern(language, exports[0])
}

function isStarterLayout(
  { used }: Layout,
  manifest: Manifest,
  language: Language,
  files: readonly CodeFile[],
): boolean {
  // A starter imports only the lab's own files, so a program that needs any other file has been changed. Peerlab fills
  // in the parts itself, so they don't count as work.
  if (language === 'ts')
    return [...used].every(
      ([path, file]) => manifest.parts?.[path] !== undefined || isStarter(file, manifest, files, path),
    )
  const [main] = used.values()
  return isCompiledStarter(main!.content.text, manifest, language)
}

function findMovedHelpers(main: CodeFile, { used, entry }: Layout): FileMap {
  const paths = [...used].map(([path, file]) => [entry ? path.replace(/^src\//, '') : path, file] as const)
  return new Map(paths.filter(([path, file]) => file !== main && file.path !== main.folder + path))
}

function isMainInPlace(main: CodeFile, manifest: Manifest, language: Language): boolean {
  const mainDir = posix.dirname(workFileOf(manifest, language))
  return rootFilesOf(manifest, language).some((name) => main.path === posix.join(mainDir, name))
}

function readLayout(
  { used, neighbors = used, entry }: Layout,
  manifest: Manifest,
  language: Language,
): Pick<Candidate, 'files' | 'writtenAt'> {
  const limits = language === 'ts' ? submissionLimits : sourceLimits
  // On a case-insensitive disk, a file that the program doesn't use could overwrite one that it does.
  const all = new Map([...neighbors, ...used])
  const spellings = Map.groupBy(all.keys(), foldCase)
  let included: FileMap = new Map(
    [...all].filter(([path]) => used.has(path) || spellings.get(foldCase(path))!.length === 1),
  )
  try {
    checkLimits(included, limits)
  } catch {
    // Unrelated files must not fail a submission.
    included = used
    checkLimits(included, limits)
  }
  const files = [...included].map(([path, { content }]) => ({ path, text: content.text }))
  // A student who uploads only the files that they edited gets the starters of the others.
  const usedPaths = new Set([...used.keys()].map(foldCase))
  for (const path of language === 'ts' ? manifest.files.slice(1) : [])
    if (!included.has(path) && !usedPaths.has(foldCase(path))) files.push({ path, text: starterText(manifest, path) })
  return {
    files: [...files, ...(entry === undefined ? [] : [entry])].sort((a, b) => (a.path < b.path ? -1 : 1)),
    writtenAt: Math.max(...[...included.values()].map(({ content }) => content.time)),
  }
}

function checkLimits(files: FileMap, limits: { readonly files: number; readonly bytes: number }): void {
  if (files.size > limits.files) throw new UnusableCode(`the lab has more than ${limits.files} code files`)
  let bytes = 0
  for (const file of files.values()) {
    bytes += file.content.length
    if (bytes > limits.bytes)
      throw new UnusableCode(`the lab has more than ${formatNumber(limits.bytes)} bytes of code`)
  }
}
