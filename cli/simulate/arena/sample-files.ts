import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { applyMistake, type Opponent } from '@peerlab/engine/judging'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { EnteredFile } from './players.ts'

/** With so many files there is no need for sample players. */
export const company = 6

/** Writes the kit's sample players of a lab into a folder. */
export async function writeSamples({ id, files }: Manifest, folder: string): Promise<readonly EnteredFile[]> {
  const { solution: own } = foldersOf(id)
  const path = join(own, 'opponents.ts')
  if (!existsSync(path)) return []
  const { opponents } = (await import(pathToFileURL(path).href)) as { readonly opponents: readonly Opponent[] }
  return opponents.map((opponent) => {
    const file = `${opponent.name}.ts`
    const solution = readFileSync(join(own, opponent.of ?? files[0]!), 'utf8')
    writeFileSync(join(folder, file), applyMistake(solution, opponent))
    return { name: opponent.name, folder, file }
  })
}
