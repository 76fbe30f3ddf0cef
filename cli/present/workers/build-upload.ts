import type { BuiltCode, LabCode, SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import { RejectedRequestError } from '../../../stage/http/parse-request.ts'
import { Bundler } from '../../grading/bundler.ts'
import { CompilerUnavailable } from '../../grading/lab-program.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { detectLanguage } from '../../grading/languages/index.ts'
import { compileSource } from '../start/compile-for-slide.ts'
import { listUpload, writeUpload } from './write-upload.ts'

/** A typical file bundles in a fraction of a second, and the other participants are waiting. */
const bundleTimeoutMs = 15_000
const bundler = new Bundler({ isForPlayer: true })

/** Bundles or compiles a participant's files for a slide. Returns undefined if the lab's main file isn't among them. */
export async function buildUpload(lab: string, files: SubmittedFiles): Promise<LabCode | undefined> {
  const manifest = findManifest(lab)
  const main = manifest.files[0]!
  const identity = { name: main, className: manifest.exports[0]! }
  if (Object.hasOwn(files, main)) return { ...identity, source: files[main]!, ...(await bundle(main, files)) }
  const { source } = detectLanguage(manifest, listUpload(files))
  try {
    return source && { ...identity, ...(await compileSource(source)) }
  } catch (error) {
    if (!(error instanceof CompilerUnavailable)) throw error
    throw new RejectedRequestError(
      `The presenter's computer can't compile your code. ${error.message}\nLet the presenter know.`,
    )
  }
}

async function bundle(main: string, files: SubmittedFiles): Promise<BuiltCode> {
  using folder = writeUpload(files)
  try {
    const script = await bundler.bundle(folder.path, main, AbortSignal.timeout(bundleTimeoutMs))
    if (script !== undefined) return { code: script.code }
    return { problem: `bundling ${main} timed out, possibly because the presenter's computer is busy` }
  } catch (error) {
    if (!(error instanceof LabProblem)) throw error
    return { problem: error.message.split('\n')[0]! }
  }
}
