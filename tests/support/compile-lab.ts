import { build } from 'esbuild'
import { compile } from '../../ui/labs/code/compile.ts'
import type { Files } from '../../ui/labs/code/labs.ts'
import type { LabCode } from '../../ui/labs/code/messages.ts'

/** Runs the practice site's compiler, with esbuild's native build. */
export const compileFiles = (files: Files) => compile(files, build, import.meta.dirname)

/** Throws the first compile error. */
export async function compileLab(files: Files, className = 'Node'): Promise<LabCode> {
  const { scripts, faults } = await compileFiles(files)
  for (const { file, line, column, message } of faults) throw new Error(`${file}:${line}:${column}: ${message}`)
  const [name, source] = Object.entries(files)[0]
  return { ...scripts, lab: '00-hello', name, className, source }
}
