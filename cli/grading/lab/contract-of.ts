import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Contract, Mistake, Opponent, ValidDesign } from '@peerlab/engine/judging'
import { projectRoot } from '../../shared/project.ts'
import { foldersOf } from './lab-folders.ts'

const bundled = new Map<string, Promise<string>>()

/** Loads a lab's checks from the module that defines the lab, and never from the student's copy. */
export async function contractOf(lab: string): Promise<Contract> {
  const { contract } = (await import(await checksUrl(lab))) as { readonly contract: Contract }
  return contract
}

/** Returns a lab's known-wrong solutions, or an empty list if it has no mistakes.ts. */
export const mistakesOf = (lab: string): Promise<readonly Mistake[]> => listOf(lab, 'mistakes')

/** Returns a lab's known-right solutions, or an empty list if it has no valid-designs.ts. */
export const validDesignsOf = (lab: string): Promise<readonly ValidDesign[]> =>
  listOf(lab, 'validDesigns', 'valid-designs')

/** Returns a lab's arena bots, or an empty list if it has no opponents.ts. */
export const opponentsOf = (lab: string): Promise<readonly Opponent[]> => listOf(lab, 'opponents')

async function listOf<T>(lab: string, name: string, file = name): Promise<readonly T[]> {
  const { root, solution } = foldersOf(lab)
  const path = join(solution, `${file}.ts`)
  if (!existsSync(path)) return []
  const url = root === projectRoot ? pathToFileURL(path).href : await checksUrl(lab)
  return ((await import(url)) as { readonly [name: string]: readonly T[] })[name]!
}

async function checksUrl(lab: string): Promise<string> {
  const { root, source } = foldersOf(lab)
  if (root === projectRoot) {
    const path = join(source, 'contract', 'index.ts')
    if (!existsSync(path)) throw new RangeError(`lab "${lab}" has no checks: ${path} doesn't exist`)
    return pathToFileURL(path).href
  }
  const { bundleContract } = await import('./bundle-contract.ts')
  return await bundled.getOrInsertComputed(lab, () => bundleContract(lab, 'node'))
}
