/** Finds a solution's text in other files, even if it's renamed, reformatted, commented out, or in an archive. */
import { gunzipSync } from 'node:zlib'
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js'
import { unzipSync } from 'fflate'
import { isUnmarkedUtf16 } from '../../../shared/decode-text.ts'
import { parseMarkers } from '../../labs/starter/markers.ts'
import type { LabSources } from '../../labs/workspace/module-files.ts'
import { kGrams } from '../similarity/winnowing.ts'

export interface Copy {
  readonly path: string
  /** The fraction of the code that students write, from 0 to 1. */
  readonly share: number
}

export interface Copies {
  /** The files that contain more of the solution than chance explains, starting with the one that has the most. */
  readonly files: readonly Copy[]
  /** Whether they give away most of the solution, or one whole marked part. */
  readonly isLeak: boolean
}

/** Similar code overlaps a little by chance. */
const minReportedShare = 0.1
const minLeakedShare = 0.5
/** A marked part with fewer k-grams than this, about three lines, may be an idiom that any protocol contains. */
const minPartGrams = 20
const minLeakedPartShare = 0.9

export function findCopies({ solution, starter }: LabSources, files: ReadonlyMap<string, string | Uint8Array>): Copies {
  const marked = [...solution].map(([path, text]) => parseMarkers(text, path))
  // With markers, we know what students should get, so an answer in the starter's own code counts as a copy too.
  const given = marked.some(({ parts }) => parts.length > 0)
    ? marked.map((file) => file.starter.flatMap((line) => (line.isReplacement ? [] : line.text)).join('\n'))
    : starter
  const common = new Set(given.flatMap(hashesOf))
  const secretsOf = (text: string): number[] => hashesOf(text).filter((hash) => !common.has(hash))
  const parts = marked.flatMap((file) => file.parts.map(secretsOf))
  const secrets = [...new Set([...solution.values()].flatMap(secretsOf))]
  const scanned = [...files].map(([path, content]) => ({
    path,
    hashes: new Set(textsIn(content).flatMap((text) => [text, unwrapped(text)].flatMap(hashesOf))),
  }))
  const shareIn = (wanted: readonly number[], among: typeof scanned): number =>
    wanted.filter((hash) => among.some(({ hashes }) => hashes.has(hash))).length / Math.max(1, wanted.length)
  const hasWholePart = (file: (typeof scanned)[number]): boolean =>
    parts.some((part) => part.length >= minPartGrams && shareIn(part, [file]) >= minLeakedPartShare)
  const found = scanned.filter((file) => shareIn(secrets, [file]) > minReportedShare || hasWholePart(file))
  return {
    files: found
      .map((file) => ({ path: file.path, share: shareIn(secrets, [file]) }))
      .sort((a, b) => b.share - a.share),
    isLeak: shareIn(secrets, found) >= minLeakedShare || found.some(hasWholePart),
  }
}

/** Ignores braces and the choice between `let` and `const`, which formatters and linters change. */
function hashesOf(text: string): number[] {
  const normalized = text.replace(/(\$\{[^{}]*\})|[{}]/g, '$1 ').replace(/\b(?:let|var)\b/g, 'const')
  return kGrams(normalized).map(({ hash }) => hash)
}

const entities: { readonly [name: string]: string } = { lt: '<', gt: '>', amp: '&', quot: '"', '#39': "'" }

/** Turns code in a Markdown fence, a block quote, HTML, or a comment back into code. */
function unwrapped(text: string): string {
  return text
    .replace(/^[ \t>]*(?:```|~~~).*$/gm, '')
    .replace(/^(?:[ \t]*(?:>|\/\/+|\/\*+|\*+\/?))+/gm, '')
    .replace(/<\/?(?:pre|code|span)\b[^>]*>|<!--|-->/g, '')
    .replace(/&(lt|gt|amp|quot|#39);/g, (_, name: string) => entities[name]!)
    .replace(/^[^`\n]*`[^`\n]*(?:`[^`\n]*`[^`\n]*)*$/gm, '') // An unpaired backtick would turn the rest into one string.
}

/** Returns the texts in a file, which may be a ZIP file, a tarball, or a source map. An image has none. */
function textsIn(content: string | Uint8Array): string[] {
  if (typeof content === 'string') return [content, ...sourcesIn(content)]
  try {
    if (content[0] === 0x1f && content[1] === 0x8b) return textsIn(gunzipSync(content))
    if (content[0] === 0x50 && content[1] === 0x4b) return Object.values(unzipSync(content)).flatMap(textsIn)
  } catch {
    // The file only starts like an archive.
  }
  // A tar file separates its members with zero bytes.
  if (legacyHookDecode(content.subarray(257, 262)) === 'ustar') return legacyHookDecode(content).split(/\0+/)
  // Peerlab refuses such a file, but students could still read a solution in it.
  if (isUnmarkedUtf16(content)) return textsIn(content.filter((byte) => byte !== 0))
  const isBinary = content.subarray(0, 1024).includes(0) && getBOMEncoding(content) === null
  return isBinary ? [] : textsIn(legacyHookDecode(content))
}

function sourcesIn(text: string): string[] {
  if (!text.includes('"sourcesContent"')) return []
  try {
    return (JSON.parse(text) as { readonly sourcesContent: unknown[] }).sourcesContent.map(String)
  } catch {
    return [] // The file only mentions source maps.
  }
}
