import { existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js'
import { isReleasedStarter } from '../../course/labs/released-starters.ts'
import { blobId, readGitBlob } from '../../course/labs/starter.ts'
import { readBytes } from '../../shared/read-text.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { formatArgument } from '../shared/format.ts'
import { labLanguage, mainFilePath } from './languages/lab-language.ts'
import { listBackups } from './workspace/back-up.ts'

/** Says how to get a lab's deleted files back, the student's own versions first. Returns undefined if none is missing. */
export function describeRecovery(manifest: Manifest): string | undefined {
  const dir = foldersOf(manifest.id).work
  const language = labLanguage(manifest)
  const files = language === 'ts' ? manifest.files : [relative(dir, mainFilePath(manifest, language))]
  const deleted = files.filter((file) => !existsSync(join(dir, file)))
  if (deleted.length === 0) return undefined
  const goal = deleted.length < files.length ? "back up the lab's other files and start over" : 'restore the starter'
  const copies = deleted.flatMap((file) => describeCopies(manifest, file))
  return [...copies, `To ${goal}, run: npx peerlab lab reset ${manifest.id}`].join('\n')
}

function describeCopies({ id, starter }: Manifest, file: string): string[] {
  const dir = foldersOf(id).work
  const shown = (parent: string): string => formatArgument(relative(process.cwd(), join(parent, file)))
  const isWork = (text: string | undefined): boolean =>
    text !== undefined && blobId(text) !== starter[file] && !isReleasedStarter(file, text)
  const lines: string[] = []
  if (isWork(readGitBlob(dir, `:./${file}`)))
    lines.push(`To restore your version from Git, run: git restore ${shown(dir)}`)
  else if (isWork(readGitBlob(dir, `HEAD:./${file}`)))
    lines.push(`To restore your version from Git, run: git checkout HEAD -- ${shown(dir)}`)
  // A reset also backs up a file that we refuse to decode.
  const hasWork = (path: string): boolean => existsSync(path) && isWork(legacyHookDecode(readBytes(path)))
  const backup = listBackups(id).findLast((each) => hasWork(join(each, file)))
  if (backup !== undefined)
    lines.push(`To restore the latest backup of your work, run: cp ${shown(backup)} ${shown(dir)}`)
  return lines
}
