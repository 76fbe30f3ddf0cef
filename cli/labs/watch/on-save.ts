import { basename, join } from 'node:path'
import { entriesIn } from '../../../shared/list-files.ts'
import { FileChangeDetector } from '../../../stage/labs/saved-files.ts'
import { languageOfFile } from '../../grading/languages/language.ts'
import { codeFile, isTestFile } from '../../../compiler/labs/source-rules.ts'

export const pollIntervalMs = 50

/** Calls `onChange` when the code in a directory changes. Returns a function that stops watching. */
export function onSave(dir: string, onChange: () => void): () => void {
  return onFilesChanged(() => listCodeFiles(dir), onChange)
}

/** Editors save in several steps, so this waits until the contents are stable. Returns a function that stops watching. */
export function onFilesChanged(listFiles: () => readonly string[], onChange: () => void): () => void {
  const files = new FileChangeDetector()
  const snapshot = (): string => files.fingerprint(listFiles())
  let lastNotified = snapshot()
  let previous = lastNotified
  const timer = setInterval(() => {
    const current = snapshot()
    if (current === previous && current !== lastNotified) {
      lastNotified = current
      onChange()
    }
    previous = current
  }, pollIntervalMs)
  return () => clearInterval(timer)
}

/** Returns an empty list if the directory is missing, since it may reappear. */
function listCodeFiles(dir: string): readonly string[] {
  try {
    return entriesIn(dir).flatMap((entry) => {
      const path = join(dir, entry.name)
      const isGenerated = entry.name === 'node_modules' || (entry.name === 'target' && basename(dir) === 'rust')
      if (entry.isDirectory()) return isGenerated ? [] : listCodeFiles(path)
      if (isTestFile(entry.name)) return []
      return codeFile.test(entry.name) || languageOfFile(entry.name) !== undefined ? [path] : []
    })
  } catch {
    return []
  }
}
