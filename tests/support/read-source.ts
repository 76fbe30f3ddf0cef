import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot, workspaceRoot } from '../../cli/shared/project.ts'

const studentFile = /^labs\/[^/]+\/(?!contract\/)/

/** Reads a file by the path that Git lists. A student's lab file reads as its starter, or as empty if they added it. */
export function readSource(file: string): string {
  if (isAddedByStudent(file)) return ''
  return readFileSync(join(studentFile.test(file) ? workspaceRoot : projectRoot, file), 'utf8')
}

export function isAddedByStudent(file: string): boolean {
  return studentFile.test(file) && !existsSync(join(workspaceRoot, file))
}
