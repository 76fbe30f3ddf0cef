import { closeSync, openSync, readFileSync, readSync, statSync, type Stats } from 'node:fs'
import { decodeText } from './decode-text.ts'
import { fileKinds, megabyte, type FileKind } from './file-limits.ts'
import { FileRefused } from './file-refused.ts'

/** Like {@link readBytes}, but decodes the file with {@link decodeText}. */
export function readText(path: string, kind: FileKind = fileKinds.other): string {
  return decodeText(readBytes(path, kind), path).text
}

/**
 * Reads a user's file, or what a shell pipes into `/dev/stdin` or `<(command)`.
 *
 * @throws FileRefused as {@link checkFile} does. File system errors propagate.
 */
export function readBytes(path: string, kind: FileKind = fileKinds.other): Buffer {
  return checkFile(path, kind)?.isFIFO() === true ? readPipe(path, kind) : readFileSync(path)
}

/**
 * Checks a path without opening it, since opening a named pipe can block forever. Returns undefined if it's missing.
 *
 * @throws FileRefused if the file is over its kind's limit, or if it's a directory, a named pipe, or a device
 */
export function checkFile(path: string, kind: FileKind = fileKinds.other): Stats | undefined {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats === undefined || (stats.isFIFO() && shellPipe.test(path))) return stats
  if (!stats.isFile())
    throw new FileRefused(`The ${kind.noun} ${path} is ${describeType(stats)}.`, 'Use a regular file instead.')
  if (stats.size > kind.maxBytes) throw tooLarge(path, kind)
  return stats
}

/** These pipes already have a writer, so reading them ends when its command does. */
const shellPipe = /^\/(?:dev\/stdin|(?:dev|proc\/self)\/fd\/\d+)$/

/** A pipe has no size, so we count its bytes as they arrive. */
function readPipe(path: string, kind: FileKind): Buffer {
  const pipe = openSync(path, 'r')
  try {
    const buffer = Buffer.alloc(65_536)
    const chunks: Buffer[] = []
    let size = 0
    for (let length = readSync(pipe, buffer); length > 0; length = readSync(pipe, buffer)) {
      size += length
      if (size > kind.maxBytes) throw tooLarge(path, kind)
      chunks.push(Buffer.from(buffer.subarray(0, length)))
    }
    return Buffer.concat(chunks)
  } finally {
    closeSync(pipe)
  }
}

function describeType(stats: Stats): string {
  if (stats.isDirectory()) return 'a directory'
  if (stats.isFIFO()) return 'a named pipe'
  return stats.isSocket() ? 'a socket' : 'a device'
}

function tooLarge(path: string, { noun, maxBytes }: FileKind): FileRefused {
  return new FileRefused(
    `The ${noun} ${path} is larger than ${maxBytes / megabyte} MB.`,
    "Check that it's the right file, or make it smaller. The limits are in docs/limits.md.",
  )
}
