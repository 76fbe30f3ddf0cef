import { crc32, inflateRawSync } from 'node:zlib'
import { fromBufferPromise, type Entry } from 'yauzl'
import { sanitizePath } from '../../../course/labs/submission/entry.ts'
import { formatNumber } from '../../shared/format.ts'

/** A file in an archive. It's decompressed only when it's read. */
export interface ZipFile {
  /** The path's segments, none of which is empty, `.`, or `..`. */
  readonly path: readonly string[]
  /** The uncompressed size in bytes, as declared by the archive. */
  readonly size: number
  /** The modification time in ms since 1970. ZIP stores the creator's local time without a time zone. */
  readonly time: number
  /** Throws if the file is corrupt, encrypted, or larger than its declared size. */
  read(): Uint8Array
}

const endSignature = 'PK\x05\x06'
const endRecordLength = 22
const encryptedMessage = "it's password-protected (create the archive without a password)"

/** Lists an archive's files without decompressing them. Throws if it's unreadable or has more than `maxFiles` entries. */
export async function readZip(archive: Uint8Array, maxFiles: number): Promise<ZipFile[]> {
  const bytes = trimToEndRecord(Buffer.from(archive.buffer, archive.byteOffset, archive.length))
  // With these options on, yauzl would reject the whole archive because of one unusual name or one damaged file.
  const options = { decodeStrings: false, validateEntrySizes: false }
  const zip = await fromBufferPromise(bytes, options).catch(rethrowDirectoryError)
  if (zip.entryCount > maxFiles)
    throw new Error(`it has ${formatNumber(zip.entryCount)} files, but the limit is ${formatNumber(maxFiles)}`)
  const files: ZipFile[] = []
  try {
    for await (const entry of zip.eachEntry()) {
      const path = sanitizePath(decodeName(entry.fileNameRaw))
      if (path === undefined) continue
      const header = await zip.readLocalFileHeaderPromise(entry, { minimal: true }).catch(() => undefined)
      const data = header && bytes.subarray(header.fileDataStart, header.fileDataStart + entry.compressedSize)
      // Stored classes identify a submission's version by its timestamp, so we must keep using the DOS time in whole
      // minutes.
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
  if (start < 0) throw new Error("it's truncated or isn't a ZIP archive")
  const commentStart = start + endRecordLength
  return bytes.subarray(0, commentStart + bytes.readUInt16LE(commentStart - 2))
}

function rethrowDirectoryError(cause: unknown): never {
  throw new Error(String(cause).includes('encryption') ? encryptedMessage : 'its central directory is corrupt', {
    cause,
  })
}

/** yauzl doesn't verify checksums, and its streams would make every read asynchronous. */
function extract(entry: Entry, data: Buffer | undefined): Buffer {
  if (entry.isEncrypted()) throw new Error(encryptedMessage)
  if (!entry.canDecodeFileData()) throw new Error('it uses an unsupported compression method (use Deflate instead)')
  if (data === undefined) throw corruptError()
  const content = entry.compressionMethod === 0 ? data : inflate(data, entry.uncompressedSize)
  if (content.length !== entry.uncompressedSize || crc32(content) !== entry.crc32) throw corruptError()
  return content
}

function inflate(content: Buffer, size: number): Buffer {
  try {
    return inflateRawSync(content, { maxOutputLength: Math.max(1, size) })
  } catch (error) {
    throw corruptError(error)
  }
}

function corruptError(cause?: unknown): Error {
  return new Error('its data is corrupt (download or create the archive again)', { cause })
}

/**
 * The upper half of code page 850, which Windows uses for ZIP names in Western Europe. Its common letters match the US
 * code page 437.
 */
const codePage850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0'

/**
 * Many tools write UTF-8 names without setting ZIP's UTF-8 flag. If a name isn't valid UTF-8, a byte from 0x80 to 0xBF
 * suggests code page 850, because Windows-1252 has almost no letters in that range.
 */
function decodeName(name: Buffer): string {
  const text = name.toString('utf8')
  if (!text.includes('\ufffd')) return text
  if (!name.some((byte) => byte >= 0x80 && byte < 0xc0)) return new TextDecoder('windows-1252').decode(name)
  return [...name].map((byte) => (byte < 0x80 ? String.fromCharCode(byte) : codePage850[byte - 0x80]!)).join('')
}
