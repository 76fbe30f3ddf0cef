import { concatBytes } from '@noble/hashes/utils.js'
import { Gunzip, ZipPassThrough } from 'fflate'
import { sniff, type ByteSink } from './byte-sink.ts'

/** Decompresses a whole zstd file, or throws. */
export type ZstdDecompressor = (bytes: Uint8Array) => Uint8Array

export interface DecompressOptions {
  /** Browsers have no zstd support, so the caller supplies a decompressor if it has one. */
  readonly zstd: ZstdDecompressor | undefined
  readonly onCompression: (name: 'gzip' | 'zstd') => void
  /** Called at most once, with a phrase that completes "The file …". The output up to that point remains valid. */
  readonly onProblem: (problem: string) => void
}

const gzipMagic = [0x1f, 0x8b]
const zstdMagic = [0x28, 0xb5, 0x2f, 0xfd]

/**
 * Small slices limit both the decompressed size of one slice and the amount of output that's lost if a slice is
 * corrupt.
 */
const gzipSliceLength = 1 << 15
/** A gzip trailer consists of a CRC-32 and the uncompressed length. */
const gzipTrailerLength = 8

/** Forwards a file to `output`, decompressing it first if its magic bytes (not its name) indicate gzip or zstd. */
export function decompress(output: ByteSink, options: DecompressOptions): ByteSink {
  return sniff((head) => {
    const startsWith = (magic: readonly number[]): boolean => magic.every((byte, i) => head[i] === byte)
    if (startsWith(gzipMagic)) return gunzip(output, options)
    return startsWith(zstdMagic) ? unzstd(output, options) : output
  })
}

/** Uses fflate because `DecompressionStream` discards output when a file is truncated, as a live trace always is. */
function gunzip(output: ByteSink, { onCompression, onProblem }: DecompressOptions): ByteSink {
  onCompression('gzip')
  // Gunzip ignores the trailer, so we check the last member's CRC-32 ourselves.
  let checksum = newChecksum()
  let trailer: Uint8Array = new Uint8Array()
  let hasFailed = false
  const stream = new Gunzip((chunk) => {
    checksum.push(chunk)
    output.write(chunk)
  })
  stream.onmember = () => (checksum = newChecksum())
  return {
    write(chunk) {
      trailer = concatBytes(trailer, chunk.subarray(-gzipTrailerLength)).slice(-gzipTrailerLength)
      try {
        // We copy each slice because fflate holds on to the input that it hasn't consumed yet.
        for (let at = 0; at < chunk.length && !hasFailed; at += gzipSliceLength)
          stream.push(new Uint8Array(chunk.subarray(at, at + gzipSliceLength)))
      } catch {
        hasFailed = true
      }
    },
    end() {
      checksum.push(new Uint8Array(), true)
      const crc = trailer.length === gzipTrailerLength ? new DataView(trailer.buffer).getInt32(0, true) : undefined
      if (hasFailed || crc !== checksum.crc) onProblem('has truncated or corrupt gzip data')
      output.end()
    },
  }
}

/** fflate only exposes its CRC-32 implementation through this class. */
function newChecksum(): ZipPassThrough {
  return Object.assign(new ZipPassThrough(''), { ondata() {} })
}

function unzstd(output: ByteSink, { zstd, onCompression, onProblem }: DecompressOptions): ByteSink {
  onCompression('zstd')
  if (zstd === undefined) {
    onProblem('is compressed with zstd, which only "peerlab trace" can read (run unzstd first)')
    return { write() {}, end() {} }
  }
  const chunks: Uint8Array[] = []
  return {
    write: (chunk) => chunks.push(new Uint8Array(chunk)),
    end() {
      try {
        output.write(zstd(concatBytes(...chunks)))
      } catch {
        onProblem('has corrupt zstd data')
      }
      output.end()
    },
  }
}
