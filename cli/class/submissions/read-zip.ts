import { crc32, inflateRawSync } from 'node:zlib'
import { fromBufferPromise, type Entry } from 'yauzl'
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

const endSignature = 'PK\x05\x06'
const endRecordLength = 22
const encrypted = 'it is locked with a password; pack it without one'

/** Lists an archive's files without decompressing them. Throws if it's unreadable or has more than `maxFiles` entries. */
export async function readZip(archive: Uint8Array, maxFiles: number): Promise<ZipFile[]> {
  const bytes = trimToEndRecord(Buffer.from(archive.buffer, archive.byteOffset, archive.length))
  // With these options on, yauzl would reject the whole archive because of one unusual name or one damaged file.
  const options = { decodeStrings: false, validateEntrySizes: false }
  const zip = await fromBufferPromise(bytes, options).catch(rethrowDirectoryError)
  if (zip.entryCount > maxFiles)
    throw new Error(`it has ${formatNumber(zip.entryCount)} files, and at most ${formatNumber(maxFiles)} are read`)
  const files: ZipFile[] = []
  try {
    for await (const entry of zip.eachEntry()) {
      const path = pathOf(entry.fileNameRaw)
      if (path === undefined) continue
      const header = await zip.readLocalFileHeaderPromise(entry, { minimal: true }).catch(() => undefined)
      const data = header && bytes.subarray(header.fileDataStart, header.fileDataStart + entry.compressedSize)
      // Stored classes identify a version by its time, which has always been the DOS time in whole minutes.
      const time = entry.getLastModDate({ forceDosFormat: true }).setSeconds(0)
      files.push({ path, size: entry.uncompressedSize, time, read: () => extract(entry, data) })
    }
  } catch (error) {
    rethrowDirectoryError(error)
  }
  return files
}

/** yauzl rejects bytes after the end record, but some tools, such as bsdtar, pad their output. */
function trimToEndRecord(bytes: Buffer): Buffer {
  const start = bytes.lastIndexOf(endSignature, -endRecordLength)
  if (start < 0) throw new Error('it is not a ZIP archive, or only the start of one')
  const commentStart = start + endRecordLength
  return bytes.subarray(0, commentStart + bytes.readUInt16LE(commentStart - 2))
}

function rethrowDirectoryError(cause: unknown): never {
  throw new Error(String(cause).includes('encryption') ? encrypted : 'its directory is damaged', { cause })
}

/** yauzl doesn't verify checksums, and its streams would make every read asynchronous. */
function extract(entry: Entry, data: Buffer | undefined): Buffer {
  if (entry.isEncrypted()) throw new Error(encrypted)
  if (!entry.canDecodeFileData()) throw new Error('it uses a rare compression method; choose ZIP with "deflate"')
  if (data === undefined) throw damaged()
  const content = entry.compressionMethod === 0 ? data : inflated(data, entry.uncompressedSize)
  if (content.length !== entry.uncompressedSize || crc32(content) !== entry.crc32) throw damaged()
  return content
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
