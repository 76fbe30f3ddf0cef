import { lstatSync, mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { chosenLanguage } from '../../grading/languages/detect.ts'
import {
  choiceFile,
  languageNames,
  languagesOf,
  listFiles,
  rootFilesOf,
  type CompiledLanguage,
  type Language,
} from '../../grading/languages/language.ts'
import type { Output } from '../../shared/output.ts'
import { ProgressFile } from '../progress.ts'
import { labLanguage, parseLanguage, preferenceFile } from './lab-language.ts'
import { projectFiles } from './project-files.ts'

/**
 * Returns the language to work in, remembers it, and writes any files of its project that are missing.
 *
 * @param requested The value of `--lang`, if there is one.
 */
export function useLanguage(out: Output, manifest: Manifest, requested?: string): Language {
  const previous = labLanguage(manifest)
  const language = requested === undefined ? previous : parseLanguage(requested, manifest)
  if (languagesOf(manifest).length === 1 || (language === 'ts' && requested === undefined)) return language
  if (language !== 'ts' && writeProject(manifest, language))
    out.line(
      `Created a ${languageNames[language]} project in labs/${manifest.id}/${language}. Start with its README.md.`,
    )
  if (chosenLanguage(manifest, foldersOf(manifest.id).work) !== language) chooseLanguage(manifest, language)
  if (requested !== undefined) writeAtomically(preferenceFile(), `${language}\n`)
  if (language !== previous) new ProgressFile().update(manifest.id, (before) => ({ ...before, passed: [] }))
  return language
}

/** Call this after writing a lab's files, because a lab that's back at its starter would take the preferred language. */
export function keepLanguage(manifest: Manifest, language: Language): void {
  if (labLanguage(manifest) !== language) chooseLanguage(manifest, language)
}

function chooseLanguage({ id }: Manifest, language: Language): void {
  writeAtomically(join(foldersOf(id).work, choiceFile), `${language}\n`)
}

/** Writes only the files that are missing, and returns whether the starter was one of them. */
export function writeProject(manifest: Manifest, language: CompiledLanguage): boolean {
  const dir = foldersOf(manifest.id).work
  mkdirSync(dir, { recursive: true })
  const roots = rootFilesOf(manifest, language)
  const hasCode = listFiles(dir).some((path) => roots.includes(basename(path)))
  const [starter, ...others] = projectFiles(manifest, language, dir)
  // The student may keep their code somewhere else in the lab directory, and a new starter would take its place.
  const missing = [...(hasCode ? [] : [starter!]), ...others].filter(
    ({ path }) => lstatSync(join(dir, path), { throwIfNoEntry: false }) === undefined,
  )
  for (const { path, text } of missing) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), text, { flag: 'wx' })
  }
  return missing.includes(starter!)
}
