/** Lab files, keyed by lab ID. They're exported in the layout that `peerlab grade` and `peerlab class` expect. */
import { strToU8, unzipSync, zipSync } from 'fflate'
import { codeFile } from '../../compiler/labs/source-rules.ts'
import { findProgram } from '../../course/labs/program.ts'
import { decodeText } from '../../shared/decode-text.ts'
import { isJunk } from '../../shared/junk-files.ts'
import type { Files } from '../../ui/labs/code/labs.ts'

export type FilesByLab = { readonly [lab: string]: Files }

/** The manifest fields that this module needs. */
interface LabFiles {
  readonly id: string
  readonly files: readonly string[]
}

/** No legitimate lab file comes close to this size. */
const maxFileBytes = 512 * 1024

/** Creates a ZIP archive with one directory per lab. */
export function pack(labs: FilesByLab): Uint8Array<ArrayBuffer> {
  const files = Object.entries(labs).flatMap(([lab, texts]) =>
    Object.entries(texts).map(([name, text]) => [`${lab}/${name}`, strToU8(text)] as const),
  )
  return zipSync(Object.fromEntries(files)) as Uint8Array<ArrayBuffer>
}

/**
 * Extracts lab files, and the helpers that they import, from a ZIP archive or a single file. Like the grader, it accepts
 * the paths `<file>`, `<lab>/<file>`, and `labs/<lab>/<file>`. The last two forms may also be inside one wrapper directory.
 *
 * @param onTooLarge receives the path of each of those files that's left out because of its size
 */
export function unpack(
  name: string,
  bytes: Uint8Array,
  labs: readonly LabFiles[],
  onTooLarge?: (path: string) => void,
): FilesByLab {
  const found: Record<string, Files> = {}
  const entries = name.toLowerCase().endsWith('.zip') ? unzip(bytes) : { [name]: bytes }
  const sources = Object.keys(entries).filter((path) => path.endsWith('.ts'))
  const wrapper = findWrapperDir(sources)
  for (const path of sources) {
    const [, folder, fileName = ''] = /^(?:(?:labs\/)?([^/]+)\/)?([^/]+)$/.exec(path.slice(wrapper.length)) ?? []
    const lab = labs.find(({ id, files }) => files.includes(fileName) && (folder === undefined || folder === id))
    if (lab === undefined) continue
    const { files } = findProgram(fileName, (each) => {
      const entry = path.slice(0, -fileName.length) + each
      if (entries[entry] === null) onTooLarge?.(entry)
      return entries[entry] ? decodeText(entries[entry]).text : undefined
    })
    if (fileName in files) found[lab.id] = { ...found[lab.id], ...files }
  }
  return found
}

/** A file that's too large has null for its content. */
function unzip(bytes: Uint8Array): Record<string, Uint8Array | null> {
  const tooLarge: Record<string, null> = {}
  const entries = unzipSync(bytes, {
    filter({ name, originalSize }) {
      if (!codeFile.test(name) || isJunk(name) || name.includes('node_modules/')) return false
      if (originalSize > maxFileBytes) tooLarge[name] = null
      return originalSize <= maxFileBytes
    },
  })
  return { ...entries, ...tooLarge }
}

/** Returns the wrapper directory that many archives have, or ''. A lab's own directory doesn't count as a wrapper. */
function findWrapperDir(paths: readonly string[]): string {
  const [top = ''] = /^[^/]+\//.exec(paths[0] ?? '') ?? []
  const isWrapper = paths.every((path) => path.startsWith(top) && path.slice(top.length).includes('/'))
  return isWrapper && top !== 'labs/' ? top : ''
}
