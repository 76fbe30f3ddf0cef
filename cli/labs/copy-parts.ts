import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { planParts } from '../../course/labs/parts.ts'
import { areConfirmed } from '../../course/labs/passes.ts'
import { readText } from '../../shared/read-text.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { blobId } from '../grading/lab/starter.ts'
import { labLanguage } from './languages/lab-language.ts'
import { isComplete } from './next-step.ts'
import { currentDigest } from './outdated.ts'
import { ProgressFile } from './progress.ts'
import { isReleasedStarter } from '../../course/labs/released-starters.ts'

/** Copies the student's completed labs over a lab's untouched `parts`, and returns the notices to show. */
export function copyParts(manifest: Manifest, progress = new ProgressFile()): readonly string[] {
  const { files, notices } = planParts(manifest, {
    isStarter: (file) => readWork(manifest, file)?.isStarter === true,
    completedFile(id) {
      const lab = readManifests().find((each) => each.id === id)
      if (lab === undefined || !isComplete(lab, progress.of(id)) || labLanguage(lab) !== 'ts') return undefined
      const work = readWork(lab, lab.files[0]!)
      if (work?.isStarter !== false) return undefined
      return { text: work.text, isConfirmed: areConfirmed(lab, progress.of(id), currentDigest(lab)) }
    },
  })
  for (const [file, text] of Object.entries(files)) writeFileSync(join(foldersOf(manifest.id).work, file), text)
  return notices
}

function readWork({ id, starter }: Manifest, file: string): { text: string; isStarter: boolean } | undefined {
  const path = join(foldersOf(id).work, file)
  if (!existsSync(path)) return undefined
  const text = readText(path)
  return { text, isStarter: blobId(text) === starter[file] || isReleasedStarter(file, text) }
}
