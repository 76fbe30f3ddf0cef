import { hash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, extname, isAbsolute, join } from 'node:path'
import { decodeText } from '../../../shared/decode-text.ts'
import { planFilesPath, type PlanFile } from '../../../stage/protocol/presentation.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { quote } from '../../shared/yaml-file.ts'

/** Creates the error for the line that names a file. */
export type Fail = (problem: string, fix: string) => Error

const maxFileBytes = 20_000_000

const imageTypes = new Map([
  ['.svg', 'image/svg+xml'],
  ['.png', 'image/png'],
  ['.jpg', 'image/jpeg'],
  ['.jpeg', 'image/jpeg'],
  ['.gif', 'image/gif'],
  ['.webp', 'image/webp'],
  ['.avif', 'image/avif'],
])

/** Resolves a path that's written in another file. Backslashes work on every system, because plans get shared. */
export function pathFrom(file: string, written: string): string {
  const path = written.replaceAll('\\', '/')
  return isAbsolute(path) ? path : join(dirname(file), path)
}

/** Reads the files that make up a plan, and keeps its images for the server. */
export class PlanFiles {
  /** Every file that has been read. */
  readonly paths: string[] = []
  /** By file name. The name is a hash, so it doesn't reveal anything about the presenter's disk. */
  readonly images = new Map<string, PlanFile>()

  text(path: string, fail: Fail): string {
    const { text } = decodeText(this.#read(path, fail))
    if (text.includes('\0') || text.startsWith('{\\rtf'))
      throw fail(`${quote(path)} isn't a plain text file.`, 'Save it as plain text, in UTF-8.')
    return text
  }

  /** Returns the image's URL, relative to the slides. */
  image(path: string, fail: Fail): string {
    const extension = extname(path).toLowerCase()
    const type = imageTypes.get(extension)
    if (type === undefined)
      throw fail(
        `${quote(path)} isn't a supported image.`,
        `Use one of these formats: ${[...imageTypes.keys()].join(', ')}.`,
      )
    const bytes = this.#read(path, fail)
    const name = hash('sha256', bytes).slice(0, 16) + extension
    this.images.set(name, { type, bytes })
    return planFilesPath + name
  }

  #read(path: string, fail: Fail): Uint8Array {
    let size: number | undefined
    try {
      const stats = statSync(path)
      size = stats.isFile() ? stats.size : undefined
      this.paths.push(path)
      if (size !== undefined && size <= maxFileBytes) return readFileSync(path)
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException
      if (!['ENOENT', 'ENOTDIR'].includes(code))
        throw fail(`Can't read ${quote(path)}: ${message}`, "Check the file's name and permissions.")
      throw fail(
        `Can't find the file "${path}".${didYouMean(basename(path), siblingsOf(path))}`,
        'Create it, or correct the path. A path is relative to the file that contains it.',
      )
    }
    if (size === undefined) throw fail(`${quote(path)} isn't a regular file.`, 'Name a file instead of a directory.')
    throw fail(`${quote(path)} is larger than ${maxFileBytes / 1e6} MB.`, 'Use a smaller file.')
  }
}

function siblingsOf(path: string): readonly string[] {
  try {
    return readdirSync(dirname(path))
  } catch {
    return []
  }
}
