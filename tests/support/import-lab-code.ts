import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transform } from 'esbuild'
import { labsFolder } from '../../cli/grading/lab/lab-folders.ts'

/** Imports the source text of a single lab file, such as a patched solution, without writing it to disk. */
export async function importLabCode(source: string): Promise<Record<string, unknown>> {
  const { code } = await transform(source, { loader: 'ts' })
  const linked = code.replaceAll('@peerlab/engine/lab', import.meta.resolve('@peerlab/engine/lab'))
  return (await import(`data:text/javascript,${encodeURIComponent(linked)}`)) as Record<string, unknown>
}

/** Imports a lab's original starter, even if the user has edited the file in their clone. */
export function importStarter(lab: string, file: string): Promise<Record<string, unknown>> {
  return importLabCode(readFileSync(join(labsFolder, lab, file), 'utf8'))
}
