/** Decides which labs a Vitest command line asks for. */
import { existsSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { namesIn } from '../../shared/list-files.ts'
import { isTestFile } from '../../compiler/labs/source-rules.ts'
import { withoutNumber } from '../shared/suggest.ts'

export interface CommandLine {
  readonly filter: readonly string[]
  readonly options: { readonly project?: unknown; readonly shard?: unknown; readonly testNamePattern?: unknown }
}

/** Whether a command in a clone is meant for the labs. Their names also match many of Peerlab's own tests. */
export function selectsLabs(root: string, { filter: filters, options }: CommandLine): boolean {
  if (options.project !== undefined) return false
  // The message board has a Vitest of its own.
  const isInLabs = (filter: string): boolean => /^labs(?:$|[\\/](?!message-board))/.test(relative(root, filter))
  if (filters.length > 0 && filters.every(isInLabs)) return true
  if (options.shard !== undefined) return false
  const labs = labsIn(root)
  if (filters.length === 0) return labs.some(({ id }) => String(options.testNamePattern).includes(id))
  const testFiles = labs.flatMap(({ testFiles }) => testFiles)
  return filters.every((filter) => isInLabs(filter) || testFiles.some((file) => startsName(file, filter)))
}

/** Vitest's filters match substrings, so `labs/03-gossip` or `gossip` would also run labs/03-gossip-challenge. */
export function labsMatchedByAccident(root: string, filters: readonly string[]): string[] {
  const labs = labsIn(root)
  const isNameOf = (id: string, filter: string): boolean => basename(filter) === id || filter === withoutNumber(id)
  const isAccident = (id: string, filter: string): boolean =>
    !isNameOf(id, filter) && labs.some((other) => isNameOf(other.id, filter))
  return labs.flatMap(({ id, testFiles }) => {
    const matching = filters.filter((filter) => testFiles.some((file) => file.includes(basename(filter))))
    return matching.length > 0 && matching.every((filter) => isAccident(id, filter)) ? [id] : []
  })
}

/** The test files' paths are relative to labs/. */
function labsIn(root: string): { readonly id: string; readonly testFiles: readonly string[] }[] {
  const labsDir = join(root, 'labs')
  return namesIn(labsDir)
    .filter((id) => existsSync(join(labsDir, id, 'manifest.json')))
    .map((id) => ({
      id,
      testFiles: namesIn(join(labsDir, id)).flatMap((name) => (isTestFile(name) ? `${id}/${name}` : [])),
    }))
}

/** Whether a filter starts the name of the lab or the file. `core` is in score-params.test.ts, but doesn't name it. */
function startsName(testFile: string, filter: string): boolean {
  const name = filter.toLowerCase().replaceAll('\\', '/').replace(/:\d+$/, '')
  return [testFile, withoutNumber(testFile), basename(testFile)].some((each) => each.toLowerCase().startsWith(name))
}
