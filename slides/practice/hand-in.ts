/** A lab's files on their way out of the browser, as `peerlab grade` and `peerlab class` read them, and back in. */
import { strToU8, unzipSync, zipSync } from 'fflate'
import { decodeText } from '../../shared/decode-text.ts'
import type { Files } from './labs.ts'

export type FilesByLab = { readonly [lab: string]: Files }

/** What is used here of a lab. */
interface LabFiles {
  readonly id: string
  readonly files: readonly string[]
}

/** No honest file is larger, in bytes. */
const maxSize = 512 * 1024

/** A ZIP archive with a folder for each lab. */
export function pack(labs: FilesByLab): Uint8Array<ArrayBuffer> {
  const files = Object.entries(labs).flatMap(([lab, texts]) =>
    Object.entries(texts).map(([name, text]) => [`${lab}/${name}`, strToU8(text)] as const),
  )
  return zipSync(Object.fromEntries(files)) as Uint8Array<ArrayBuffer>
}

/**
 * The files of labs in a ZIP archive or in a single file. In an archive they are found where the grader looks: in a folder
 * named after the lab, also within `labs/`, and all of this one folder deeper; or by their name alone.
 */
export function unpack(name: string, bytes: Uint8Array, labs: readonly LabFiles[]): FilesByLab {
  const found: Record<string, Record<string, string>> = {}
  const entries = name.toLowerCase().endsWith('.zip') ? unzip(bytes) : { [name]: bytes }
  for (const [path, content] of Object.entries(withoutTop(entries))) {
    const [, folder, inner = ''] = /^(?:(?:labs\/)?([^/]+)\/)?([^/]+)$/.exec(path) ?? []
    const lab = labs.find(({ id, files }) => files.includes(inner) && (folder === undefined || folder === id))
    if (lab !== undefined) (found[lab.id] ??= {})[inner] = decodeText(content).text
  }
  return found
}

function unzip(bytes: Uint8Array): Record<string, Uint8Array> {
  return unzipSync(bytes, { filter: ({ name, originalSize }) => name.endsWith('.ts') && originalSize <= maxSize })
}

/** Archives often have one folder around everything; the folder of a lab is none. */
function withoutTop(entries: Record<string, Uint8Array>): Record<string, Uint8Array> {
  const paths = Object.keys(entries)
  const [top = ''] = /^[^/]+\//.exec(paths[0] ?? '') ?? []
  const isAround = top !== '' && paths.every((path) => path.startsWith(top) && path.slice(top.length).includes('/'))
  if (!isAround || top === 'labs/') return entries
  return Object.fromEntries(paths.map((path) => [path.slice(top.length), entries[path]!]))
}
