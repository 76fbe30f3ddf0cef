import { posix } from 'node:path'
import { WasmProgram, WasmSubject, type CallReply, type Reply, type Subject } from '@peerlab/engine/judging'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { compileModule, type LabModule } from '../lab-program.ts'
import { detectInDirectory, workFileOf, workingLanguage, type Source } from '../languages/index.ts'
import { printable } from '../printable.ts'
import { foldersOf } from './lab-folders.ts'
import type { Manifest } from './manifest.ts'

/** A student's own experiments can be much larger than the runs that we grade. */
const limits = { maxInstances: 1000, maxTotalMiB: 4096 }

/** The compiler returns the same bytes for unchanged code, and loading them takes longer than most runs. */
const programs = new WeakMap<Uint8Array, WasmProgram>()

/**
 * Reads the student's own Rust or Go code. Returns undefined if they work on this lab in TypeScript.
 *
 * @throws {@link LabProblem} if the main file is missing or the code is too large
 */
export function workingSource(manifest: Manifest): Source | undefined {
  const language = workingLanguage(manifest)
  if (language === 'ts') return undefined
  const { source } = detectInDirectory(manifest, foldersOf(manifest.id).work, { language })
  if (source === undefined) throw new LabProblem(`couldn't find ${workFileOf(manifest, language)}`)
  return source
}

/** Compiles the student's own Rust or Go code, and runs it in this process. */
export async function loadWorkingModule(manifest: Manifest, onPrint: (text: string) => void): Promise<Subject> {
  const { module, source } = await compileWorkingModule(manifest)
  const program = programs.getOrInsertComputed(module, () => new WasmProgram(module, { ...limits, onPrint }))
  const subject = new WasmSubject(program, { onPrint })
  const locate = <R extends Reply | CallReply>(reply: R): R => {
    if (reply.ok || reply.error.stack === undefined) return reply
    const stack = reply.error.stack.replace(/(?<=at )(?:src\/)?(.+)/, (_, location: string) =>
      posix.join(source.dir, location),
    )
    return { ...reply, error: { ...reply.error, stack } }
  }
  return {
    create: (setup) => locate(subject.create(setup)),
    deliver: (node, event) => locate(subject.deliver(node, event)),
    call: (name, args) => locate(subject.call(name, args)),
    remove: (node) => subject.remove(node),
    inspect: (node) => subject.inspect(node),
  }
}

async function compileWorkingModule(manifest: Manifest): Promise<LabModule> {
  try {
    return (await compileModule(workingSource(manifest)!, { onSlowStep: (message) => console.error(message) }))!
  } catch (error) {
    if (!(error instanceof LabProblem)) throw error
    throw new ExecutionError(`Couldn't compile your code for lab ${manifest.id}.`, printable(error.message), error)
  }
}
