import { crc32, inflateRawSync } from 'node:zlib'
import { formatNumber } from '../../shared/format.ts'

/** A file in an archive. Nothing of it is unpacked until it is read. */
export interface ZipFile {
  /** Each part is the name of a folder or of the file: none is empty, `.` or `..`. */
  readonly path: readonly string[]
  /** In bytes, unpacked, as the archive says. */
  readonly size: number
  /** As the clock of whoever packed it showed it, in ms since 1970. */
  readonly time: number
  /** Throws where it is damaged, locked, or larger than it says. */
  read(): Uint8Array
}

const signatures = { end: 0x06054b50, end64: 0x06064b50, locator: 0x07064b50, entry: 0x02014b50, file: 0x04034b50 }
/** With a comment of 64 KiB behind it, the directory's end is at most so far from the archive's. */
const endLength = 22
const longestComment = 0xffff
/** In the place of a number that stands in 64 bits elsewhere. */
const elsewhere = 0xffffffff

/**
 * The files of a ZIP archive, from its directory (APPNOTE 4.3). Unpacking one at a time keeps a class with hundreds of
 * archives small in memory, and Node's own inflate stops at the size that the directory says, so no archive is a bomb.
 *
 * We don't use a library because the search for submissions is synchronous, and the synchronous libraries misread real uploads.
 * fflate 0.8 returns corrupted files without an error and has no timestamps. adm-zip 0.6 rejects duplicate names and some valid
 * ZIP64 offsets, and needs over 1 GB of memory for 60,000 files.
 */
export function readZip(archive: Uint8Array, mostFiles: number): ZipFile[] {
  const bytes = Buffer.from(archive.buffer, archive.byteOffset, archive.length)
  const { count, start } = directoryOf(bytes)
  if (count > mostFiles)
    throw new Error(`it has ${formatNumber(count)} files, and at most ${formatNumber(mostFiles)} are read`)
  const files: ZipFile[] = []
  for (let i = 0, at = start; i < count; i++) {
    if (at + 46 > bytes.length || bytes.readUInt32LE(at) !== signatures.entry)
      throw new Error('its directory is damaged')
    const [name = 0, extra = 0, comment = 0] = [28, 30, 32].map((field) => bytes.readUInt16LE(at + field))
    const path = pathOf(bytes.subarray(at + 46, at + 46 + name))
    const more = bytes.subarray(at + 46 + name, at + 46 + name + extra)
    if (path !== undefined) files.push(fileAt(bytes, at, more, path))
    at += 46 + name + extra + comment
  }
  return files
}

/** How many entries the directory has, and where it starts. */
function directoryOf(bytes: Buffer): { readonly count: number; readonly start: number } {
  let end = bytes.length - endLength
  while (end >= 0 && bytes.readUInt32LE(end) !== signatures.end) {
    if (--end < bytes.length - endLength - longestComment) end = -1
  }
  if (end < 0) throw new Error('it is not a ZIP archive, or only the start of one')
  const locator = end - 20
  if (locator >= 0 && bytes.readUInt32LE(locator) === signatures.locator) {
    const end64 = Number(bytes.readBigUInt64LE(locator + 8))
    if (end64 + 56 > bytes.length || bytes.readUInt32LE(end64) !== signatures.end64)
      throw new Error('its directory is damaged')
    const [count, start] = [32, 48].map((field) => Number(bytes.readBigUInt64LE(end64 + field)))
    return { count: count!, start: start! }
  }
  return { count: bytes.readUInt16LE(end + 10), start: bytes.readUInt32LE(end + 16) }
}

function fileAt(bytes: Buffer, at: number, extra: Buffer, path: readonly string[]): ZipFile {
  const [flags = 0, method = 0, clock = 0, day = 0] = [8, 10, 12, 14].map((field) => bytes.readUInt16LE(at + field))
  const sum = bytes.readUInt32LE(at + 16)
  const [size = 0, packed = 0, start = 0] = inFull(
    [24, 20, 42].map((field) => bytes.readUInt32LE(at + field)),
    extra,
  )
  return {
    path,
    size,
    time: new Date((day >> 9) + 1980, ((day >> 5) & 15) - 1, day & 31, clock >> 11, (clock >> 5) & 63).getTime(),
    read: () => {
      if ((flags & 1) === 1) throw new Error('it is locked with a password; pack it without one')
      if (method !== 0 && method !== 8) throw new Error('it uses a rare compression method; choose ZIP with "deflate"')
      if (start + 30 > bytes.length || bytes.readUInt32LE(start) !== signatures.file) throw damaged()
      const from = start + 30 + bytes.readUInt16LE(start + 26) + bytes.readUInt16LE(start + 28)
      const content = bytes.subarray(from, from + packed)
      const unpacked = method === 0 ? content : inflated(content, size)
      if (unpacked.length !== size || crc32(unpacked) !== sum) throw damaged()
      return unpacked
    },
  }
}

function inflated(content: Buffer, size: number): Buffer {
  try {
    return inflateRawSync(content, { maxOutputLength: Math.max(1, size) })
  } catch (error) {
    throw damaged(error)
  }
}

function damaged(cause?: unknown): Error {
  return new Error('it is damaged in the archive; download or pack it again', { cause })
}

/** Numbers that had no room in 32 bits stand in the extra field 1, in this order (APPNOTE 4.5.3). */
function inFull(numbers: readonly number[], extra: Buffer): number[] {
  let at = 0
  while (at + 4 <= extra.length && extra.readUInt16LE(at) !== 1) at += 4 + extra.readUInt16LE(at + 2)
  at += 4
  return numbers.map((number) => {
    if (number !== elsewhere || at + 8 > extra.length) return number
    at += 8
    return Number(extra.readBigUInt64LE(at - 8))
  })
}

/**
 * Undefined for a folder. What would lie outside of the archive lies in it: nothing is ever written by this path, and
 * programs that pack `../gossip.ts` mean no harm.
 */
function pathOf(name: Buffer): string[] | undefined {
  const path = textOf(name).split(/[\\/]/)
  if (path.at(-1) === '') return undefined
  const parts = path.filter((part) => !/^(?:\.{0,2}|[a-z]:)$/i.test(part)).map((part) => part.replace(/[\0:]/g, '_'))
  return parts.length === 0 ? undefined : parts
}

/** The upper half of code page 850, in which Windows packs names in western Europe; letters are as in 437, America's. */
const dos =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

/** Many programs write UTF-8 without saying so. In Windows-1252, hardly any name has a byte below that of À. */
function textOf(name: Buffer): string {
  const text = name.toString('utf8')
  if (!text.includes('\ufffd')) return text
  if (!name.some((byte) => byte >= 0x80 && byte < 0xc0)) return new TextDecoder('windows-1252').decode(name)
  return [...name].map((byte) => (byte < 0x80 ? String.fromCharCode(byte) : dos[byte - 0x80]!)).join('')
}
