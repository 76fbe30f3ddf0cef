/**
 * The bundler's child process, which handles one request at a time. If a file crashes or hangs it, the parent gets no
 * response and starts a new process for the next file.
 */
import { transform } from 'esbuild'
import { bundleLinkedScript, bundleScript, withStepCounters } from '../../compiler/labs/bundle.ts'
import { LabProblem } from '../../compiler/labs/lab-file.ts'
import type { LabScript } from '../../compiler/labs/lab-script.ts'

export type BundleResponse = { readonly script: LabScript } | { readonly problem: string }

export interface BundleRequest {
  readonly folder: string
  readonly file: string
  /** A slide's player has the libraries, whereas the sandbox needs them in the script, and counts its steps. */
  readonly isForPlayer: boolean
}

process.on('message', (request: BundleRequest) => {
  void handleRequest(request).then((response) => process.send!(response))
})
// Start esbuild's service before the first request. If that fails, the request will report the error.
transform('').catch(() => undefined)

async function handleRequest({ folder: dir, file, isForPlayer }: BundleRequest): Promise<BundleResponse> {
  try {
    if (isForPlayer) return { script: await bundleLinkedScript(dir, file) }
    return { script: withStepCounters(await bundleScript(dir, file), file) }
  } catch (error) {
    if (error instanceof LabProblem) return { problem: error.message }
    throw error
  }
}
