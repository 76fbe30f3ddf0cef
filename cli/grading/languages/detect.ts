import { basename, join } from 'node:path'
import { LabProblem, readLabFile } from '../../../compiler/labs/lab-file.ts'
import { isStarterText } from '../lab/is-starter-text.ts'
import { foldersOf } from '../lab/lab-folders.ts'
import type { Manifest } from '../lab/manifest.ts'
import {
  choiceFile,
  crateRoot,
  declaredModules,
  exportPattern,
  isLanguagePath,
  isSafePath,
  languageNames,
  languageOfFile,
  languagesOf,
  listFiles,
  mainFileOf,
  rootFilesOf,
  type CompiledLanguage,
  type Language,
  type Source,
  type SourceFile,
} from './language.ts'
import { isCompiledStarter } from './starters.ts'

export interface Detection {
  readonly language: Language
  /** Undefined for TypeScript, and for a language that was asked for but whose main file is missing. */
  readonly source?: Source
  /** Whether the main file is the unchanged starter. */
  readonly isStarter: boolean
}

export interface DetectOptions {
  /** Uses this language, whatever the other files contain. */
  readonly language?: Language | undefined
}

export const sourceLimits = { files: 50, bytes: 1_000_000 } as const

/** Where we look for the main file. The later entries cover uploads that leave out the enclosing directories. */
const sourceDirs = { rust: ['rust/src', 'rust', 'src', ''], go: ['go', ''] } as const

/**
 * Decides which language a student is working in. Unchanged starters don't count. If there's work in several
 * languages, the one in `language.txt` wins, or else the first of TypeScript, Rust, and Go. A grade never depends on
 * that order, because `submission/choose-work.ts` tests each candidate.
 *
 * @param files The submission, with paths relative to the lab directory.
 */
export function detectLanguage(
  manifest: Manifest,
  files: readonly SourceFile[],
  { language }: DetectOptions = {},
): Detection {
  const found = languagesOf(manifest).flatMap((each) => findWork(manifest, files, each) ?? [])
  if (language !== undefined) return found.find((work) => work.language === language) ?? { language, isStarter: false }
  const edited = found.filter(({ isStarter }) => !isStarter)
  const candidates = edited.length > 0 ? edited : found
  const choice = choiceIn(manifest, files)
  const chosen = candidates.find((work) => work.language === choice) ?? candidates[0]
  return chosen ?? { language: 'ts', isStarter: false }
}

/**
 * Like {@link detectLanguage}, for a lab directory. Symbolic links are never followed.
 *
 * @throws {@link LabProblem} if the Rust or Go source is too large.
 */
export function detectInDirectory(manifest: Manifest, dir: string, options: DetectOptions = {}): Detection {
  const available = languagesOf(manifest)
  const paths = available.length === 1 ? [] : listFiles(dir)
  // Only read a language's files if its main file is there, so that unrelated files can't fail a submission.
  const sources = available.flatMap((language) => {
    if (language === 'ts' || (options.language ?? language) !== language) return []
    const found = locateSource(manifest, paths, language)?.paths ?? []
    if (found.length > sourceLimits.files)
      throw new LabProblem(`the submission has more than ${sourceLimits.files} ${languageNames[language]} files`)
    return found.map((path) => ({ path, text: readLabFile(join(dir, path), path, sourceLimits.bytes).text }))
  })
  if (sources.length === 0 && (options.language ?? 'ts') === 'ts') {
    // Most submissions end up here, and the grader has no need to tokenize their code outside the bundler's process.
    return {
      language: 'ts',
      get isStarter() {
        return isStarterIn(manifest, dir)
      },
    }
  }
  return detectLanguage(manifest, [...readIfValid(dir, [manifest.files[0]!, choiceFile]), ...sources], options)
}

/** The language that the student's own commands use. Unlike in grading, their choice counts before they edit a file. */
export function workingLanguage(manifest: Manifest): Language {
  const dir = foldersOf(manifest.id).work
  return chosenLanguage(manifest, dir) ?? detectInDirectory(manifest, dir).language
}

/** The language that the student has chosen for this lab directory with `--lang`, if any. */
export function chosenLanguage(manifest: Manifest, dir: string): Language | undefined {
  return choiceIn(manifest, readIfValid(dir, [choiceFile]))
}

/** Treats a single `.rs` or `.go` file as the lab's main file, whatever its name. */
export function sourceOfFile(manifest: Manifest, path: string): Source {
  const language = languageOfFile(path)
  if (language === undefined) throw new LabProblem(`${basename(path)} isn't a Rust or Go file`)
  const main = mainFileOf(manifest, language)
  const { text } = readLabFile(path, basename(path), sourceLimits.bytes)
  return { language, lab: manifest.id, main, dir: '', files: [{ path: main, text }] }
}

function findWork(manifest: Manifest, files: readonly SourceFile[], language: Language): Detection | undefined {
  const main = mainFileOf(manifest, language)
  const textOf = new Map(files.map(({ path, text }) => [path, text]))
  if (language === 'ts') {
    const text = textOf.get(main)
    return text === undefined ? undefined : { language, isStarter: isStarterText(text, manifest) }
  }
  const location = locateSource(manifest, [...textOf.keys()].sort(), language)
  if (location === undefined) return undefined
  const { dir, prefix, paths } = location
  const all = paths.map((path) => ({ path: path.slice(prefix.length), text: textOf.get(path)! }))
  const own = language === 'go' ? withoutOtherPrograms(all, main) : all
  const root = language === 'rust' ? rootOfCrate(manifest, own) : main
  return {
    language,
    source: { language, lab: manifest.id, main: root, dir, files: own },
    isStarter: isCompiledStarter(textOf.get(prefix + root)!, manifest, language),
  }
}

/** `lib.rs` is the root if it has replaced the lab's main file, or if it declares that file as a module. */
function rootOfCrate(manifest: Manifest, files: readonly SourceFile[]): string {
  const main = mainFileOf(manifest, 'rust')
  const [mainText, libText] = [main, crateRoot].map((name) => files.find(({ path }) => path === name)?.text)
  if (libText === undefined) return main
  const isReplaced =
    mainText === undefined || (isCompiledStarter(mainText, manifest, 'rust') && exportPattern('rust').test(libText))
  return isReplaced || declaredModules(libText).includes(basename(main, '.rs')) ? crateRoot : main
}

/** Go compiles every file that it's given, but an upload can also contain other labs and older copies of this one. */
function withoutOtherPrograms(files: readonly SourceFile[], main: string): readonly SourceFile[] {
  const isProgram = ({ text }: SourceFile): boolean => exportPattern('go').test(text) && /^func main\(/m.test(text)
  const isComplete = files.some((file) => file.path === main && isProgram(file))
  return files.filter((file) => file.path === main || !isComplete || !isProgram(file))
}

/** A Rust crate includes the modules below its main file, whereas a Go package is a single directory. */
function locateSource(
  manifest: Manifest,
  all: readonly string[],
  language: CompiledLanguage,
): { dir: string; prefix: string; paths: string[] } | undefined {
  const roots = rootFilesOf(manifest, language)
  for (const dir of sourceDirs[language]) {
    const prefix = dir === '' ? '' : `${dir}/`
    if (!roots.some((root) => all.includes(prefix + root))) continue
    const isOwn = (path: string): boolean =>
      path.startsWith(prefix) &&
      isLanguagePath(path) &&
      languageOfFile(path) === language &&
      // A name such as `gossip (1).rs` can't be a Rust module, so Cargo would ignore the file too.
      (language === 'rust' ? isSafePath(path.slice(prefix.length)) : /^[^_][^/]*$/.test(path.slice(prefix.length)))
    return { dir, prefix, paths: all.filter(isOwn) }
  }
  return undefined
}

function choiceIn(manifest: Manifest, files: readonly SourceFile[]): Language | undefined {
  const text = files.find(({ path }) => path === choiceFile)?.text
  return languagesOf(manifest).find((language) => language === text?.trim().toLowerCase())
}

function isStarterIn(manifest: Manifest, dir: string): boolean {
  return readIfValid(dir, [manifest.files[0]!]).some(({ text }) => isStarterText(text, manifest))
}

/** Leaves out the files that are missing or unreadable, which the TypeScript bundler reports in its own words. */
function readIfValid(dir: string, paths: readonly string[]): SourceFile[] {
  return paths.flatMap((path) => {
    try {
      return [{ path, text: readLabFile(join(dir, path), path, sourceLimits.bytes).text }]
    } catch {
      return []
    }
  })
}
