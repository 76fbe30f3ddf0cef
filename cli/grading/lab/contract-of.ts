import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Contract, Mistake } from '@peerlab/engine/judging'
import { projectRoot } from '../../shared/project.ts'
import { foldersOf } from './lab-folders.ts'

const bundled = new Map<string, Promise<string>>()

/** What a lab promises. Always that of its module: the folder that a student works in may have another. */
export async function contractOf(lab: string): Promise<Contract> {
  const { contract } = (await import(await addressOf(lab))) as { readonly contract: Contract }
  return contract
}

/** The known mistakes of a lab. None where it has no file of them. */
export async function mistakesOf(lab: string): Promise<readonly Mistake[]> {
  const { root, solution } = foldersOf(lab)
  const path = join(solution, 'mistakes.ts')
  if (!existsSync(path)) return []
  const address = root === projectRoot ? pathToFileURL(path).href : await addressOf(lab)
  return ((await import(address)) as { readonly mistakes: readonly Mistake[] }).mistakes
}

async function addressOf(lab: string): Promise<string> {
  const { root, source } = foldersOf(lab)
  if (root === projectRoot) {
    const path = join(source, 'contract', 'index.ts')
    if (!existsSync(path)) throw new RangeError(`the lab "${lab}" has no contract: ${path} does not exist`)
    return pathToFileURL(path).href
  }
  const known = bundled.get(lab)
  if (known !== undefined) return await known
  const { bundleContract } = await import('./bundle-contract.ts')
  const address = bundleContract(lab, 'node')
  bundled.set(lab, address)
  return await address
}
