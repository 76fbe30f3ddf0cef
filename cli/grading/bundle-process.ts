/**
 * The bundler's child process, which handles one request at a time. If a file crashes or hangs it, the parent gets no
 * response and starts a new process for the next file.
 */
import { SourceMap } from 'node:module'
import { transform } from 'esbuild'
import { bundleScript } from '../../compiler/labs/bundle.ts'
import { LabProblem } from '../../compiler/labs/lab-file.ts'
import { editScript, type LabScript } from '../../compiler/labs/lab-script.ts'
import { countSteps } from '../../compiler/labs/count-steps.ts'

export type BundleResponse = { readonly script: LabScript } | { readonly problem: string }

/** We send `begun` first, so that the parent can tell startup time from bundling time. */
export type BundleMessage = 'begun' | BundleResponse

export interface BundleRequest {
  readonly folder: string
  readonly file: string
  /** Whether to add step counters to the script. See count-steps.ts. */
  readonly isCounted: boolean
}

process.on('message', (request: BundleRequest) => {
  process.send!('begun' satisfies BundleMessage)
  void handleRequest(request).then((response) => process.send!(response))
})
// Start esbuild's service before the first request. If that fails, the request will report the error.
transform('').catch(() => undefined)

/** Hashing and signing code always terminates, and counting its steps would double its running time. */
const uncountedSources = /^\.\.\/.*\/@noble\//

async function handleRequest({ folder: dir, file, isCounted }: BundleRequest): Promise<BundleResponse> {
  try {
    const script = await bundleScript(dir, file)
    if (!isCounted) return { script }
    const sources = new SourceMap(script.map)
    const sourceOf = (line: number): string => {
      const entry = sources.findEntry(line, Infinity)
      return 'originalSource' in entry ? entry.originalSource : ''
    }
    const isExcluded = (line: number): boolean => uncountedSources.test(sourceOf(line))
    return { script: editScript(script, (code, shifts) => countSteps(code, isExcluded, shifts)) }
  } catch (error) {
    if (error instanceof LabProblem) return { problem: error.message }
    // The parser rejects some code that esbuild accepts, such as deep nesting. Its positions refer to the bundle.
    if (error instanceof SyntaxError || error instanceof RangeError)
      return { problem: `can't bundle ${file}: ${error.message.replace(/ \(\d+:\d+\)$/, '')}` }
    throw error
  }
}
