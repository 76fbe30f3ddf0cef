import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { entriesIn, namesIn } from '../../../shared/list-files.ts'
import { testFileOf } from '../../../course/labs/manifest.ts'
import { messageBoard } from '../../../course/labs/message-board.ts'
import { blobId, committedTestFile } from '../../../course/labs/starter.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { messageBoardFiles } from '../../labs/workspace/message-board-files.ts'
import { fileId } from '../../labs/workspace/sync-files.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'

/** Matches Peerlab's own files in a lab's directory, and the dependencies, which npm never packs. */
const allowedName = /^(?:README\.md|tasks\.md|manifest\.json|vitest\.config\.mts|contract|node_modules)$/

/** What installing and running the message board creates. `files` in package.json leaves these out. */
const unpackedName = /^(?:node_modules|package-lock\.json|\.boards)$/

/** Throws if a lab directory contains the presenter's own work, because npm would include that work in the package. */
export function checkStarters(root: string, manifests: readonly Manifest[]): void {
  for (const manifest of manifests) {
    const { id, files, starter } = manifest
    const dir = join(root, 'labs', id)
    if (!existsSync(dir)) continue // the lab belongs to an installed module
    const names = starterNames(manifest)
    const tests = committedTestFile(root, manifest)
    const hasOwnTests = tests !== undefined && fileId(dir, testFileOf(manifest)) !== blobId(tests)
    const modified =
      names.find((name) => fileId(dir, name) !== starter[name]) ?? (hasOwnTests ? testFileOf(manifest) : undefined)
    if (modified !== undefined) {
      const path = `labs/${id}/${modified}`
      const restore = files.includes(modified) ? `npx peerlab lab reset ${id}` : `git stash push ${path}`
      throw new ExecutionError(
        `${path} differs from its starter, so the package would publish your work.`,
        `Pack a clean clone, or set your changes aside with: ${restore}`,
      )
    }
    const expected = [...names, testFileOf(manifest)]
    const extra = namesIn(dir).find((name) => !allowedName.test(name) && !expected.includes(name))
    if (extra !== undefined) {
      throw new ExecutionError(
        `labs/${id}/${extra} isn't part of the lab, but the package would publish it.`,
        'Pack a clean clone, or move it out of the labs directory.',
      )
    }
  }
}

/** Like {@link checkStarters}, for the message board. */
export function checkMessageBoard(root: string): void {
  const originals = new Map(messageBoardFiles().map(([path, text]) => [path, blobId(text)]))
  const own = filesIn(root, messageBoard.dir).find((path) => fileId(root, path) !== originals.get(path))
  if (own === undefined) return
  throw new ExecutionError(
    `${own} isn't part of the message board's starter, so the package would publish your work.`,
    'Pack a clean clone. If you meant to change the starter, update cli/labs/workspace/message-board-files.ts.',
  )
}

function filesIn(root: string, dir: string): string[] {
  return entriesIn(join(root, dir))
    .filter(({ name }) => !unpackedName.test(name))
    .flatMap((entry) => (entry.isDirectory() ? filesIn(root, `${dir}/${entry.name}`) : `${dir}/${entry.name}`))
}
