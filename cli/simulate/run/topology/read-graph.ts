/** Detects a topology file's compression, encoding, and format from its contents. */
import { gunzipSync } from 'node:zlib'
import { decodeText } from '../../../../shared/decode-text.ts'
import { fileKinds, megabyte } from '../../../../shared/file-limits.ts'
import { GraphError, type GraphFile } from './graph-file.ts'
import { readCsv } from './read-csv.ts'
import { isGml, readGml } from './read-gml.ts'
import { readGraphml } from './read-graphml.ts'

/** Formats that we'd otherwise misread as an edge list. */
const unsupportedFormats: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['a spreadsheet, archive, or other binary file', /\0|^BZh\d1AY/],
  ['JSON', /^\s*(?:\{\s*"|\[\s*[[{])/],
  ['Graphviz DOT', /^[ \t]*(?:strict +)?(?:di)?graph\b[^\n,;{]*\n?\{(?!['}])/im],
  ['Pajek', /^\*vertices\b/im],
  ['Matrix Market', /^%%?MatrixMarket/i],
  ['GDF', /^nodedef>/i],
]

/** Throws a {@link GraphError} if the file is malformed or in an unsupported format. */
export function readGraph(bytes: Buffer): GraphFile {
  const content = decompress(bytes)
  const text = decodeText(content, 'The topology file', declaredEncoding(content)).text.replace(/\r\n?/g, '\n')
  if (/^\s*<(?:[?!]|[\w:]+(?:\s|>\s*<))/.test(text)) return readGraphml(text)
  if (isGml(text)) return readGml(text)
  const [format] = unsupportedFormats.find(([, pattern]) => pattern.test(text.slice(0, 4096))) ?? []
  if (format === undefined) return readCsv(text)
  throw new GraphError(undefined, `Unsupported format (${format})`, 'Extract or save it as CSV, GraphML, or GML.')
}

/** SNAP's downloads and yEd's .graphmlz files use gzip. */
function decompress(bytes: Buffer): Buffer {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes
  const { maxBytes } = fileKinds.topology
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE')
      throw new GraphError(undefined, `Larger than ${maxBytes / megabyte} MB when decompressed`, 'Use a smaller graph.')
    const problem = `Unreadable gzip data (${(error as Error).message})`
    throw new GraphError(undefined, problem, 'Download the file again, or decompress it first.')
  }
}

function declaredEncoding(bytes: Buffer): string | undefined {
  const label = /^<\?xml[^>]*encoding\s*=\s*["']([\w-]+)/.exec(bytes.toString('latin1', 0, 200))?.[1]
  try {
    // If the file declares a Unicode encoding but isn't valid Unicode, it gets the default code page.
    return label === undefined || /^utf/i.test(label) ? undefined : new TextDecoder(label).encoding
  } catch {
    // TextDecoder doesn't know this encoding, so the file gets the default code page.
    return undefined
  }
}
