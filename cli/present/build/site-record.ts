import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { entriesIn } from '../../../shared/list-files.ts'

/** Lists the files that the last build wrote. */
export const recordFile = '.peerlab-site'

/** Maps each file's path, relative to the site and with forward slashes, to its `hashFile()`. */
export type SiteRecord = ReadonlyMap<string, string>

const recordSchema = v.object({ version: v.literal(1), files: v.record(v.string(), v.string()) })

/** If the record is missing or corrupt, it lists no files, so all of them count as the user's. */
export function readRecord(siteDir: string): SiteRecord {
  try {
    const { files } = v.parse(recordSchema, JSON.parse(readFileSync(join(siteDir, recordFile), 'utf8')))
    return new Map(Object.entries(files))
  } catch {
    return new Map()
  }
}

export function formatRecord(record: SiteRecord): string {
  return `${JSON.stringify({ version: 1, files: Object.fromEntries(record) }, undefined, 2)}\n`
}

/** Ignores line endings, which git may convert when a site is checked out on Windows. */
export function hashFile(path: string): string {
  const content = readFileSync(path, 'latin1').replaceAll('\r\n', '\n')
  return createHash('sha256').update(content, 'latin1').digest('hex').slice(0, 32)
}

/** Lists regular files, using the same path format as a record. Skips symbolic links and `.git`. */
export function listFiles(dir: string, prefix = ''): string[] {
  return entriesIn(dir).flatMap((entry) => {
    if (entry.name === '.git') return []
    if (entry.isDirectory()) return listFiles(join(dir, entry.name), `${prefix}${entry.name}/`)
    return entry.isFile() ? [prefix + entry.name] : []
  })
}
