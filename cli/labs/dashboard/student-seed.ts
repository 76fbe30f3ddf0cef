import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { nextPageSeed } from '@peerlab/engine/judging'
import {
  describeScoreSeed,
  drawIncidentSeed,
  findSeed,
  minIncidentSeed,
  parseIncidentSeed,
} from '../../../course/labs/incident-seed.ts'
import type { Manifest } from '../../../course/labs/manifest.ts'
import type { Passes } from '../../../course/labs/passes.ts'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { UsageError } from '../../shared/failure.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { outdatedPasses } from '../outdated.ts'

/** Returns the seed of this workspace's incidents. We save it so that the dashboard shows the same run every time. */
export function getOrCreateStudentSeed(path = join(workspaceRoot, '.peerlab', 'incident-seed')): number {
  const saved = existsSync(path) ? parseIncidentSeed(readText(path)) : undefined
  if (saved !== undefined) return saved
  const seed = drawIncidentSeed()
  writeAtomically(path, `${seed}\n`)
  return seed
}

/** Returns the seed of the page that the student last took in a lab, or else the workspace's seed. */
export function seedOfLab(lab: string): number {
  return getOrCreateStudentSeed(existsSync(pagePath(lab)) ? pagePath(lab) : undefined)
}

/**
 * Saves a seed for one lab only, so that the student's diagnoses in other labs still match their dashboards.
 *
 * @param page a seed, or `new` for a random one
 */
export function takePage(lab: string, page: string): void {
  const seed = page === 'new' ? nextPageSeed(seedOfLab(lab), drawIncidentSeed) : parseIncidentSeed(page)
  if (seed === undefined)
    throw new UsageError(`Invalid value "${page}" for --save-seed.`, `Use "new", or a seed from ${minIncidentSeed} up.`)
  writeAtomically(pagePath(lab), `${seed}\n`)
}

/** Warns a student who has taken a page, but whose diagnosis is still about another one. */
export function seedNotice({ id, files }: Manifest): string[] {
  const main = join(foldersOf(id).work, files[0]!)
  if (!existsSync(pagePath(id)) || !existsSync(main)) return []
  const stated = findSeed([readText(main)])
  const shown = seedOfLab(id)
  return !stated || stated === shown
    ? []
    : [`These results are for seed ${stated} in diagnosis(), but your dashboard shows seed ${shown}.`]
}

/** Returns a line that names the seed behind a current score, in a lab whose seed a class can assign. */
export function seedOfScore(manifest: Manifest, passes: Passes): string[] {
  if (!manifest.assignsSeed || passes.passed.length === 0 || outdatedPasses(manifest, passes) !== undefined) return []
  try {
    return [describeScoreSeed(readText(join(foldersOf(manifest.id).work, manifest.files[0]!)))]
  } catch {
    return [] // The check reports a file that's missing or unreadable.
  }
}

const pagePath = (lab: string): string => join(workspaceRoot, '.peerlab', `incident-seed-${lab}`)
