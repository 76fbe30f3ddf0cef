import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { extensions, type CompiledLanguage, type Language } from '../../../course/labs/language-files.ts'
import { projectRoot } from '../../shared/project.ts'
import type { Manifest } from '../lab/manifest.ts'

export * from '../../../course/labs/language-files.ts'

/** When nothing else decides between a student's solutions, the first of these wins. */
export const languages = ['ts', 'rust', 'go'] as const satisfies readonly Language[]

export const languageNames = { ts: 'TypeScript', rust: 'Rust', go: 'Go' } as const satisfies Record<Language, string>

/** Cargo's default root for a library, which a crate may use instead of the lab's main file. */
export const crateRoot = 'lib.rs'

export const sdkDir = join(projectRoot, 'sdk')

export type LabName = Pick<Manifest, 'id' | 'files'>

export interface SourceFile {
  /** A relative path with forward slashes. */
  readonly path: string
  readonly text: string
}

/** Everything that the compiler sees of a submission. */
export interface Source {
  readonly language: CompiledLanguage
  readonly lab: string
  /** The path of the main file, which is one of `files`. */
  readonly main: string
  /** The directory that contains the files, relative to the lab directory, such as `rust/src`. */
  readonly dir: string
  readonly files: readonly SourceFile[]
}

/** The languages that a lab has a starter for. */
export function languagesOf(lab: LabName): Language[] {
  return languages.filter((language) => language === 'ts' || existsSync(starterPath(lab, language)))
}

/** The main file is named after the lab in every language, so that a loose upload can be matched to its lab. */
export function mainFileOf({ files }: LabName, language: Language): string {
  if (language === 'ts') return files[0]!
  return files[0]!.replace(/\.ts$/, '').replaceAll('-', '_') + extensions[language]
}

/** The names that the file at the root of a program can have. */
export function rootFilesOf(lab: LabName, language: Language): string[] {
  return [mainFileOf(lab, language), ...(language === 'rust' ? [crateRoot] : [])]
}

/** The path of the main file in a student's lab directory. */
export function workFileOf(lab: LabName, language: Language): string {
  return { ts: '', rust: 'rust/src/', go: 'go/' }[language] + mainFileOf(lab, language)
}

export function starterPath(lab: LabName, language: CompiledLanguage): string {
  return join(sdkDir, 'starters', lab.id, mainFileOf(lab, language))
}

/** File names become paths and compiler arguments, so they can't leave the directory or look like an option. */
export function isSafePath(path: string): boolean {
  return /^(?:\w[\w.-]{0,99}\/){0,6}\w[\w.-]{0,99}$/.test(path)
}

/**
 * Matches the statement that hands a node to the SDK, which every program has exactly one of.
 *
 * @param name The node's type. Omit it to match any lab's.
 */
export function exportPattern(language: CompiledLanguage, name = '\\w+'): RegExp {
  const call =
    language === 'rust' ? '(?:peerlab::)?export!\\s*[({[]\\s*' : '(?:func init\\(\\) \\{ )?peerlab\\.Export\\(\\s*"'
  return new RegExp(`^[ \\t]*${call}${name}\\b`, 'm')
}

/** Returns the names in a Rust file's `mod name;` declarations. */
export function declaredModules(text: string): string[] {
  return Array.from(text.replace(/\/\/.*/g, '').matchAll(/\bmod\s+(\w+)\s*;/g), ([, name]) => name!)
}
