import { copyFileSync, mkdirSync, rmdirSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { UsageError } from '../../shared/failure.ts'
import { removeFolder, tryRemoveFolder } from '../../shared/remove-folder.ts'
import { replacePath } from '../../../shared/replace-path.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { planUpdate, type UpdatePlan } from './plan-update.ts'
import { formatRecord, hashFile, listFiles, recordFile, type SiteRecord } from './site-record.ts'

export interface UpdateOptions {
  readonly siteDir: string
  /** Writes the new site into an empty directory. */
  readonly build: (dir: string) => Promise<void>
}

/**
 * Replaces the site in an output directory, touching only the files that a build wrote. If the build fails, or if it
 * would overwrite one of the user's files, this throws and leaves the old site as it was.
 *
 * @returns messages about files that were kept
 */
export async function updateSite({ siteDir, build }: UpdateOptions): Promise<readonly string[]> {
  using newDir = createTempFolder('site')
  await build(newDir.path)
  const next = new Map(listFiles(newDir.path).map((path) => [path, hashFile(join(newDir.path, path))]))
  const plan = planUpdate(siteDir, next)
  if (plan.conflicts.length > 0) {
    throw new UsageError(
      `The build would overwrite files that you added or edited in ${siteDir}: ${summarize(plan.conflicts)}`,
      'Nothing was changed. Move or delete these files, then build again.',
    )
  }
  applyPlan(plan, siteDir, newDir.path, next)
  return plan.kept.map((path) => `Kept your version of ${path}.`)
}

/**
 * Copies all files first, because that step can fill the disk. The remaining steps only rename files, so they can be
 * undone.
 */
function applyPlan({ write, remove }: UpdatePlan, siteDir: string, newDir: string, next: SiteRecord): void {
  // The staging directory is inside the site, because renaming doesn't work across file systems.
  const swapDir = join(siteDir, `${recordFile}.tmp`)
  const incoming = join(swapDir, 'new')
  const outgoing = join(swapDir, 'old')
  const moves: (readonly [from: string, to: string])[] = []
  const move = (path: string, fromDir: string, toDir: string): void => {
    replacePath(join(fromDir, path), withParent(join(toDir, path)))
    moves.push([join(fromDir, path), join(toDir, path)])
  }
  removeFolder(swapDir)
  try {
    for (const path of write) copyFileSync(join(newDir, path), withParent(join(incoming, path)))
    writeFileSync(withParent(join(incoming, recordFile)), formatRecord(next))
    for (const path of remove) move(path, siteDir, outgoing)
    for (const path of [...write, recordFile]) move(path, incoming, siteDir)
  } catch (error) {
    for (const [from, to] of moves.toReversed()) replacePath(to, from)
    throw error
  } finally {
    tryRemoveFolder(swapDir)
  }
  for (const path of remove) removeEmptyParents(siteDir, path)
}

function withParent(path: string): string {
  mkdirSync(dirname(path), { recursive: true })
  return path
}

function removeEmptyParents(siteDir: string, path: string): void {
  try {
    for (let dir = posix.dirname(path); dir !== '.'; dir = posix.dirname(dir)) rmdirSync(join(siteDir, dir))
  } catch {
    // The directory still has files in it, or it's already gone.
  }
}

/** Lists top-level files first, because those are the ones that people edit. */
function summarize(paths: readonly string[], limit = 5): string {
  const sorted = paths.toSorted((a, b) => a.split('/').length - b.split('/').length)
  return sorted.slice(0, limit).join(', ') + (paths.length > limit ? `, and ${paths.length - limit} more` : '')
}
