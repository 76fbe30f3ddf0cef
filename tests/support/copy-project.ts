import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { copyDirectory } from '../../shared/copy-directory.ts'

const root = join(import.meta.dirname, '..', '..')

/**
 * Copies the working tree into an empty directory, without build output. Dependencies are symlinked to the originals,
 * but workspace packages link to their copies.
 */
export function copyProject(copy: string): void {
  const isCopied = (path: string): boolean => !/^(?:node_modules|dist|\.git|\.slidev|\.peerlab)$/.test(basename(path))
  copyDirectory(root, copy, { filter: isCopied })
  for (const workspace of ['.', 'cli', 'slides']) {
    const from = join(root, workspace, 'node_modules')
    const to = join(copy, workspace, 'node_modules')
    if (!existsSync(from)) continue
    mkdirSync(join(to, '@peerlab'), { recursive: true })
    for (const name of readdirSync(from)) {
      if (name !== '@peerlab' && name !== '.cache') symlinkSync(join(from, name), join(to, name), 'junction')
    }
    for (const name of ['engine', 'slides', 'ui']) symlinkSync(join(copy, name), join(to, '@peerlab', name), 'junction')
  }
}
