import { foldersOf } from '../../cli/grading/lab/lab-folders.ts'
import { findManifest, type Manifest } from '../../cli/grading/lab/manifest.ts'
import { compile, detectInDirectory, type CompiledLanguage, type Source } from '../../cli/grading/languages/index.ts'

export const compiledLanguages = ['rust', 'go'] as const

export const labs = ['00-hello', '02-discovery', '03-gossip', '06b-kademlia', '10-swarm'].map(findManifest)

export function solutionOf(manifest: Manifest, language: CompiledLanguage): Source {
  return detectInDirectory(manifest, foldersOf(manifest.id).solution, { language }).source!
}

/** The hello lab's solution with more code at its end, or in place of the statement that sends the reply. */
export function helloWith(
  language: CompiledLanguage,
  { handler, end = '' }: { handler?: string; end?: string },
): Source {
  const source = solutionOf(labs[0]!, language)
  const text = source.files[0]!.text.replace(/(?:h\.)?host\.send\(.*/i, (original) => handler ?? original)
  return { ...source, files: [{ path: source.main, text: text + end }] }
}

/** Throws unless the source compiles. */
export async function build(source: Source): Promise<{ module: Uint8Array; warnings: string }> {
  const result = await compile(source)
  if (result.kind === 'compiled') return result
  throw new Error(result.kind === 'rejected' ? result.output : JSON.stringify(result))
}
