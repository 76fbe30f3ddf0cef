import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { readFileBytes, tooLarge } from '../../../course/labs/lab-file.ts'
import { readZip, type ZipFile } from './read-zip.ts'

export interface Content {
  readonly bytes: Uint8Array
  /** When it was written, in ms since 1970. */
  readonly time: number
}

/** Something in a folder, which may lie on the disk or in an archive. Links are never followed. */
export interface Entry {
  readonly name: string
  readonly kind: 'folder' | 'file' | 'link' | 'other'
  /** What a folder has, in no order. */
  entries(): readonly Entry[]
  /** What a file has. Throws a LabProblem, with `name` for it, for more than `most` bytes. */
  read(name: string, most: number): Content
}

/** So much is opened, and no more. Far above what students bring; larger archives can be unpacked by hand. */
export const archiveLimits = {
  bytes: 512 * 1024 ** 2,
  files: 60_000,
} as const

export function diskFolder(path: string, name = ''): Entry {
  return {
    name,
    kind: 'folder',
    entries: () =>
      readdirSync(path, { withFileTypes: true }).map((entry): Entry => {
        const inner = join(path, entry.name)
        if (entry.isDirectory()) return diskFolder(inner, entry.name)
        return diskFile(inner, entry.name, entry.isFile() ? 'file' : entry.isSymbolicLink() ? 'link' : 'other')
      }),
    read: notIts('folder'),
  }
}

export function diskFile(path: string, name: string, kind: Entry['kind'] = 'file'): Entry {
  return { name, kind, entries: notIts(kind), read: (shown, most) => readFileBytes(path, shown, most) }
}

/** A folder of what is there already. */
export function madeFolder(name: string, entries: readonly Entry[]): Entry {
  return { name, kind: 'folder', entries: () => entries, read: notIts('folder') }
}

export function isArchive({ name, kind }: Entry): boolean {
  return kind === 'file' && /\.zip$/i.test(name)
}

/** An archive as a folder. Throws where it cannot be read. */
export async function opened(archive: Entry): Promise<Entry> {
  return unpacked(archive.name, archive.read(archive.name, archiveLimits.bytes).bytes)
}

/** What an archive has in it, as {@link opened}. */
export async function unpacked(name: string, archive: Uint8Array): Promise<Entry> {
  return madeFolder(name.replace(/\.zip$/i, ''), entriesOf(await readZip(archive, archiveLimits.files), 0))
}

/** The files that have the same way down to this depth, as files and folders. */
function entriesOf(files: readonly ZipFile[], depth: number): Entry[] {
  return [...Map.groupBy(files, ({ path }) => path[depth]!)].flatMap(([name, own]) => {
    const inner = own.filter(({ path }) => path.length > depth + 1)
    const here = own.filter(({ path }) => path.length === depth + 1)
    return [
      ...here.map((file) => zipped(name, file)),
      ...(inner.length === 0 ? [] : [madeFolder(name, entriesOf(inner, depth + 1))]),
    ]
  })
}

function zipped(name: string, file: ZipFile): Entry {
  const read = (shown: string, most: number): Content => {
    if (file.size > most) throw tooLarge(shown, file.size, most)
    return { bytes: file.read(), time: file.time }
  }
  return { name, kind: 'file', entries: notIts('file'), read }
}

function notIts(kind: Entry['kind']): () => never {
  return () => {
    throw new TypeError(`a ${kind} has nothing of the kind: ask for its kind first`)
  }
}
