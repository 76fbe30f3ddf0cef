import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readHelpers } from '../../course/labs/lab-directory.ts'
import { planParts } from '../../course/labs/parts.ts'
import { readLabText } from '../../compiler/labs/lab-file.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { blobId } from '../grading/lab/starter.ts'
import { labLanguage } from './languages/lab-language.ts'
import { isComplete } from './next-step.ts'
import { outdatedPasses } from './outdated.ts'
import { ProgressFile } from './progress.ts'
import { isReleasedStarter } from '../../course/labs/released-starters.ts'

/** Copies the student's completed labs over a lab's untouched `parts`, and returns the notices to show. */
export function copyParts(manifest: Manifest, progress = new ProgressFile()): readonly string[] {
  const { files, notices, unchecked } = planParts(manifest, {
    isStarter: (file) => readWork(manifest, file)?.isStarter === true,
    completedFile(id) {
      const lab = readManifests().find((each) => each.id === id)
      if (lab === undefined || !isComplete(lab, progress.of(id)) || labLanguage(lab) !== 'ts') return undefined
      const work = readWork(lab, lab.files[0]!)
      if (work?.isStarter !== false) return undefined
      const hasHelpers = Object.keys(readHelpers(foldersOf(id).work, lab)).length > 0
      return { text: work.text, hasHelpers, isConfirmed: outdatedPasses(lab, progress.of(id)) === undefined }
    },
  })
  for (const [file, text] of Object.entries(files)) writeFileSync(join(foldersOf(manifest.id).work, file), text)
  return [...notices, ...unchecked.map((id) => `To check ${id}, run: npx peerlab lab check ${id}`)]
}

function readWork({ id, starter }: Manifest, file: string): { text: string; isStarter: boolean } | undefined {
  const path = join(foldersOf(id).work, file)
  if (!existsSync(path)) return undefined
  const text = readLabText(path)
  return { text, isStarter: blobId(text) === starter[file] || isReleasedStarter(file, text) }
}
