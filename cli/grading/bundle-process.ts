/**
 * Bundles submissions for whoever started this process, one at a time. A file that breaks the bundler, or never lets it end,
 * gets no answer, and the next file gets a new process.
 */
import { SourceMap } from 'node:module'
import { transform } from 'esbuild'
import { bundleScript, type LabScript } from '../../course/labs/bundle.ts'
import { LabProblem } from '../../course/labs/lab-file.ts'
import { countSteps } from './count-steps.ts'

export type BundleAnswer = { readonly script: LabScript } | { readonly problem: string }

/** `begun` comes first: what takes long from then on is the bundler. */
export type BundleMessage = 'begun' | BundleAnswer

export interface BundleOrder {
  readonly folder: string
  readonly file: string
  /** The script counts its steps: see count-steps.ts. */
  readonly isCounted: boolean
}

process.on('message', (order: BundleOrder) => {
  process.send!('begun' satisfies BundleMessage)
  void answer(order).then((said) => process.send!(said))
})
// The bundler's own process starts while there is no order yet. Where it does not, the order says so.
transform('').catch(() => undefined)

/** Hashes and signatures always end, and counting their steps would take as long as running them. */
const endsAnyway = /^\.\.\/.*\/@noble\//

async function answer({ folder, file, isCounted }: BundleOrder): Promise<BundleAnswer> {
  try {
    const { code, map } = await bundleScript(folder, file)
    if (!isCounted) return { script: { code, map } }
    const sources = new SourceMap(map)
    const sourceOf = (line: number): string => {
      const entry = sources.findEntry(line, Infinity)
      return 'originalSource' in entry ? entry.originalSource : ''
    }
    return { script: { code: countSteps(code, (line) => endsAnyway.test(sourceOf(line))), map } }
  } catch (error) {
    if (error instanceof LabProblem) return { problem: error.message }
    throw error
  }
}
