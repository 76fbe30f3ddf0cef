import { existsSync, readFileSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'
import { projectRoot, workspaceRoot } from '../../cli/shared/project.ts'

/** Reads one of Peerlab's files. A student's lab file reads as its starter, and one that they added reads as empty. */
export function readSource(path: string): string {
  const file = relative(projectRoot, resolve(projectRoot, path)).replaceAll(sep, '/')
  if (!/^labs\/[^/]+\/[^/]+\.ts$/.test(file)) return readFileSync(join(projectRoot, file), 'utf8')
  const starter = join(workspaceRoot, file)
  return existsSync(starter) ? readFileSync(starter, 'utf8') : ''
}
