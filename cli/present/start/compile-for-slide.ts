/** Compiles Rust and Go for the slides, which run the module in a browser. */
import { basename } from 'node:path'
import { bundleForSlide } from '../../../compiler/labs/bundle-for-slide.ts'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import type { BuiltCode, BundleFile, SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import { RejectedRequestError } from '../../../stage/http/parse-request.ts'
import { createTaskQueue } from '../../shared/task-queue.ts'
import { workingSource } from '../../grading/lab/load-module.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { compileModule, CompilerUnavailable, firstCompileError } from '../../grading/lab-program.ts'
import { detectLanguage, type Source } from '../../grading/languages/index.ts'

/** Builds a lab in the workspace, in the language that the student has chosen. */
export const buildForSlide: BundleFile = async (directory, file) => {
  const manifest = manifestOf(basename(directory))
  let name: { readonly name?: string } = {}
  try {
    const source = manifest && workingSource(manifest)
    if (source === undefined) return await bundleForSlide(directory, file)
    name = { name: ['labs', source.lab, source.dir, source.main].filter(Boolean).join('/') }
    return { ...(await compileSource(source)), ...name }
  } catch (error) {
    if (error instanceof CompilerUnavailable) return { ...name, problem: `${error.message} ${error.fix}` }
    if (error instanceof LabProblem) return { problem: error.message }
    throw error
  }
}

/** One compiler at a time leaves the presenter's other cores to the slides. */
const enqueue = createTaskQueue({ concurrency: 1, timeoutMs: 100_000, contendedTimeoutMs: 60_000 })

/** Compiles a participant's upload. Returns undefined if it doesn't contain the lab's Rust or Go file. */
export async function compileUpload(lab: string, files: SubmittedFiles): Promise<BuiltCode | undefined> {
  const manifest = manifestOf(lab)
  const uploaded = Object.entries(files).map(([path, text]) => ({ path, text }))
  const source = manifest && detectLanguage(manifest, uploaded).source
  if (source === undefined) return undefined
  try {
    return await enqueue((signal, begin) => {
      begin()
      return compileSource(source, signal)
    })
  } catch (error) {
    if (!(error instanceof CompilerUnavailable)) throw error
    throw new RejectedRequestError(
      `The presenter's computer can't compile your code. ${error.message}\nLet the presenter know.`,
    )
  }
}

async function compileSource(source: Source, signal?: AbortSignal): Promise<BuiltCode> {
  const identity = { name: source.main, source: source.files.find(({ path }) => path === source.main)!.text }
  try {
    const compiled = await compileModule(source, { signal })
    if (compiled === undefined) return { ...identity, problem: "the presenter's computer was too busy to compile it" }
    return { ...identity, module: compiled.module.toBase64() }
  } catch (error) {
    if (error instanceof LabProblem) return { ...identity, problem: firstCompileError(error.message) }
    throw error
  }
}

function manifestOf(lab: string): Manifest | undefined {
  return readManifests().find(({ id }) => id === lab)
}
