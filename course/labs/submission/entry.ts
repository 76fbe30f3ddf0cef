import { groupBy } from '@peerlab/engine'

export interface FileContent {
  readonly bytes: Uint8Array
  /** The modification time, in ms since 1970. */
  readonly time: number
}

/** A directory entry, either on disk or in an archive. Symbolic links are never followed. */
export interface Entry {
  readonly name: string
  readonly kind: 'folder' | 'file' | 'link' | 'other'
  /** Lists a directory's entries, in no particular order. */
  entries(): readonly Entry[]
  /** Reads a file. If it's larger than `maxBytes`, this throws a user-facing error that refers to it as `name`. */
  read(name: string, maxBytes: number): FileContent
}

/**
 * These archive limits are far above the size of a normal submission. An instructor can still extract a larger archive
 * manually.
 */
export const archiveLimits = {
  bytes: 512 * 1024 ** 2,
  files: 60_000,
} as const

/** Creates an in-memory directory from existing entries. */
export function virtualFolder(name: string, entries: readonly Entry[]): Entry {
  return { name, kind: 'folder', entries: () => entries, read: unsupportedFor('folder') }
}

export function isArchive({ name, kind }: Pick<Entry, 'name' | 'kind'>): boolean {
  return kind === 'file' && /\.zip$/i.test(name)
}

export interface ArchivedFile {
  /** The result of {@link sanitizePath}. */
  readonly path: readonly string[]
  readonly entry: Entry
}

/** Presents an archive's files as a directory. */
export function archiveFolder(archiveName: string, files: readonly ArchivedFile[]): Entry {
  return virtualFolder(archiveName.replace(/\.zip$/i, ''), entriesOf(files, 0))
}

/**
 * Returns undefined for a directory. We sanitize a path such as `../gossip.ts` instead of rejecting it, because some
 * tools create these innocently and we never write to disk under this path.
 */
export function sanitizePath(name: string): string[] | undefined {
  const path = name.split(/[\\/]/)
  if (path.at(-1) === '') return undefined
  const parts = path.filter((part) => !/^(?:\.{0,2}|[a-z]:)$/i.test(part)).map((part) => part.replace(/[\0:]/g, '_'))
  return parts.length === 0 ? undefined : parts
}

export function unsupportedFor(kind: Entry['kind']): () => never {
  return () => {
    throw new TypeError(`unsupported operation for a ${kind}; check the entry's kind first`)
  }
}

/** Builds the directory tree for files whose paths share their first `depth` segments. */
function entriesOf(files: readonly ArchivedFile[], depth: number): Entry[] {
  return [...groupBy(files, ({ path }) => path[depth]!)].flatMap(([name, group]) => {
    const inner = group.filter(({ path }) => path.length > depth + 1)
    const atThisLevel = group.filter(({ path }) => path.length === depth + 1)
    return [
      ...atThisLevel.map(({ entry }) => entry),
      ...(inner.length === 0 ? [] : [virtualFolder(name, entriesOf(inner, depth + 1))]),
    ]
  })
}
