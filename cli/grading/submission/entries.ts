import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { readFileBytes, tooLarge } from '../../../compiler/labs/lab-file.ts'
import {
  archiveFolder,
  archiveLimits,
  unsupportedFor,
  type Entry,
  type FileContent,
} from '../../../course/labs/submission/entry.ts'
import { scanFiles, type Scan } from '../../../course/labs/submission/scan.ts'
import { readZip, type ZipFile } from './read-zip.ts'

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
    read: unsupportedFor('folder'),
  }
}

export function diskFile(path: string, name: string, kind: Entry['kind'] = 'file'): Entry {
  return {
    name,
    kind,
    entries: unsupportedFor(kind),
    read: (displayName, maxBytes) => readFileBytes(path, displayName, maxBytes),
  }
}

/** Opens an archive as a directory. Throws if it's unreadable. */
export async function openArchive(archive: Entry): Promise<Entry> {
  return unpackArchive(archive.name, archive.read(archive.name, archiveLimits.bytes).bytes)
}

/** Like {@link openArchive}, but for an archive that's already in memory. */
export async function unpackArchive(name: string, archive: Uint8Array): Promise<Entry> {
  const files = await readZip(archive, archiveLimits.files)
  return archiveFolder(
    name,
    files.map((file) => ({ path: file.path, entry: zipEntry(file.path.at(-1)!, file) })),
  )
}

/** Lists a directory or a ZIP archive. */
export function scanSubmission(root: Entry): Promise<Scan> {
  return scanFiles(root, unpackArchive)
}

function zipEntry(name: string, file: ZipFile): Entry {
  const read = (displayName: string, maxBytes: number): FileContent => {
    if (file.size > maxBytes) throw tooLarge(displayName, file.size, maxBytes)
    return { bytes: file.read(), time: file.time }
  }
  return { name, kind: 'file', entries: unsupportedFor('file'), read }
}
