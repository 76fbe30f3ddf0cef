import { labText, type LabText } from '../../course/labs/lab-text.ts'
import type { Hint } from '../../course/labs/text/hint.ts'
import { readLabDocuments } from '../../course/labs/text/lab-documents.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import type { Language } from '../grading/languages/language.ts'
import { translateLabText } from './languages/translate.ts'

/** Reads the text that belongs to the installed checks, because a workspace's copy may be older. */
export function readLabText(manifest: Manifest, language: Language = 'ts'): LabText {
  const text = labText(readLabDocuments(foldersOf(manifest.id).source), manifest, 'terminal')
  return language === 'ts' ? text : translateLabText(text, manifest, language)
}

export function readHints(manifest: Manifest, task: string, language?: Language): readonly Hint[] {
  return readLabText(manifest, language).tasks.find(({ id }) => id === task)?.hints ?? []
}
