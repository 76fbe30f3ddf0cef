import { lstatSync } from 'node:fs'
import { join, posix } from 'node:path'
import { hashFile, listFiles, readRecord, type SiteRecord } from './site-record.ts'

/** The changes that update an output directory to the newly built site. Paths are relative to the site's root. */
export interface UpdatePlan {
  /** Files to copy from the new site. */
  readonly write: readonly string[]
  /** Files from an earlier build that are outdated, including those that `write` replaces. */
  readonly remove: readonly string[]
  /** The user's files that the new site would overwrite. */
  readonly conflicts: readonly string[]
  /** Files that would have been replaced or removed if the user hadn't written or edited them. */
  readonly kept: readonly string[]
}

/** We can keep the user's version of these files without breaking the site, which isn't true of any other. */
const customizableFiles = new Set(['404.html', '.nojekyll'])

export function planUpdate(siteDir: string, next: SiteRecord): UpdatePlan {
  const record = readRecord(siteDir)
  const existing = listFiles(siteDir)
  const hashOf = (path: string): string => hashFile(join(siteDir, path))
  const generated = new Set(existing.filter((path) => record.has(path) && record.get(path) === hashOf(path)))

  const upToDate = new Set(existing.filter((path) => next.has(path) && next.get(path) === hashOf(path)))
  const kept = existing.filter((path) => record.has(path) && !next.has(path) && !generated.has(path))
  const write: string[] = []
  const conflicts = new Set<string>()
  for (const path of next.keys()) {
    if (upToDate.has(path)) continue
    const obstacle = findObstacle(siteDir, path)
    if (obstacle === undefined || generated.has(obstacle)) write.push(path)
    else if (customizableFiles.has(obstacle)) kept.push(path)
    else conflicts.add(obstacle)
  }
  const remove = [...generated.difference(upToDate)]
  return { write, remove, conflicts: [...conflicts], kept }
}

/** Returns the path itself if it exists, or a file or symbolic link that blocks one of its parent directories. */
function findObstacle(siteDir: string, path: string): string | undefined {
  let current = ''
  for (const name of path.split('/')) {
    current = posix.join(current, name)
    const stats = lstatSync(join(siteDir, current), { throwIfNoEntry: false })
    if (stats === undefined) return undefined
    if (!stats.isDirectory()) break
  }
  return current
}
