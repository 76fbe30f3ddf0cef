import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../../shared/read-text.ts'
import { testFileOf, type Manifest } from './manifest.ts'

/**
 * Returns the original contents of a starter file, which the manifest identifies by blob ID. In an installed package
 * the file is unmodified, a clone has it in git, and a ZIP download has a saved copy.
 *
 * @param root Peerlab's directory
 * @returns undefined if the file has changed and we have no other copy
 */
export function findStarter(
  root: string,
  { id, starter }: Pick<Manifest, 'id' | 'starter'>,
  file: string,
): string | undefined {
  const path = join(root, 'labs', id, file)
  const blob = starter[file]
  const text = existsSync(path) ? readText(path) : ''
  if (blobId(text) === blob) return text
  return readGitBlob(root, String(blob)) ?? readSavedStarter(root, blob)
}

/** Returns a lab's test file as of a clone's last commit, or undefined if `root` isn't a clone that has it. */
export function committedTestFile(root: string, manifest: Manifest): string | undefined {
  if (!existsSync(join(root, '.git'))) return undefined
  return readGitBlob(root, `HEAD:labs/${manifest.id}/${testFileOf(manifest)}`)
}

export function readGitBlob(root: string, name: string): string | undefined {
  try {
    return execFileSync('git', ['cat-file', 'blob', name], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    })
  } catch {
    return undefined
  }
}

/** Where a workspace keeps its copy of a starter that git may not have. */
export function savedStarterPath(workspace: string, blob: string): string {
  return join(workspace, '.peerlab', 'starters', blob)
}

/** Returns undefined unless the saved copy is intact. */
export function readSavedStarter(workspace: string, blob: string | undefined): string | undefined {
  if (blob === undefined) return undefined
  const path = savedStarterPath(workspace, blob)
  const text = existsSync(path) ? readText(path) : undefined
  return text !== undefined && blobId(text) === blob ? text : undefined
}

/** Returns the git blob ID of a text, after normalizing CRLF line endings. */
export function blobId(text: string): string {
  const bytes = Buffer.from(text.replaceAll('\r\n', '\n'))
  return createHash('sha1').update(`blob ${bytes.length}\0`).update(bytes).digest('hex')
}
