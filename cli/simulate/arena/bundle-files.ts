import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { Bundler } from '../../grading/bundler.ts'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import { compileModule, CompilerUnavailable, firstCompileError } from '../../grading/lab-program.ts'
import {
  detectInDirectory,
  languageOfFile,
  languagesOf,
  mainFileOf,
  sourceOfFile,
  type Source,
} from '../../grading/languages/index.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { ArenaEntry } from './play-arena.ts'
import type { EnteredFile } from './players.ts'

/** Bundles or compiles the files in parallel. A file that fails to compile yields a `problem` instead of a script. */
export async function bundleFiles(
  manifest: Manifest,
  files: readonly EnteredFile[],
  concurrency = availableParallelism(),
): Promise<readonly ArenaEntry['script'][]> {
  const scripts: ArenaEntry['script'][] = []
  const queue = [...files.entries()]
  const drainQueue = async (): Promise<void> => {
    const bundler = new Bundler()
    try {
      for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
        const [i, file] = next
        scripts[i] = await bundleOne(bundler, manifest, file)
      }
    } finally {
      bundler.close()
    }
  }
  await Promise.all(Array.from({ length: concurrency }, drainQueue))
  return scripts
}

async function bundleOne(
  bundler: Bundler,
  manifest: Manifest,
  { folder, file }: EnteredFile,
): Promise<ArenaEntry['script']> {
  const isCompiled = languageOfFile(file) !== undefined
  try {
    return (await (isCompiled ? compileModule(sourceOf(manifest, folder, file)) : bundler.bundle(folder, file)))!
  } catch (error) {
    if (error instanceof LabProblem) return { problem: isCompiled ? firstCompileError(error.message) : error.message }
    if (error instanceof CompilerUnavailable) return { problem: `${error.message} ${error.fix}` }
    throw error
  }
}

/** The lab's main file is compiled with the files next to it, and a file with any other name on its own. */
function sourceOf(manifest: Manifest, folder: string, file: string): Source {
  const language = languageOfFile(file)!
  if (!languagesOf(manifest).includes(language)) throw new LabProblem(`lab ${manifest.id} only supports TypeScript`)
  const { source } = detectInDirectory(manifest, folder, { language })
  const isMainFile =
    source !== undefined &&
    [source.main, mainFileOf(manifest, language)].some((name) => join(source.dir, name) === join(file))
  return isMainFile ? source : sourceOfFile(manifest, join(folder, file))
}
