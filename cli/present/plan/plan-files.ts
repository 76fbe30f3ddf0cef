import { hash } from 'node:crypto'
import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { basename, dirname, extname, isAbsolute, join, sep } from 'node:path'
import { fileKinds, megabyte, type FileKind } from '../../../shared/file-limits.ts'
import { FileRefused } from '../../../shared/file-refused.ts'
import { readBytes, readText } from '../../../shared/read-text.ts'
import { planFilesPath, type PlanFile } from '../../../stage/protocol/presentation.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { quotePath } from '../../shared/yaml-file.ts'

/** Creates the error for the line that names a file. */
export type Fail = (problem: string, fix: string) => Error

/** A link in a presenter's Markdown, and the place where it's written. */
export interface PlanLink {
  readonly href: string
  readonly path: string
  readonly line: number
}

const imageTypes = new Map([
  ['.svg', 'image/svg+xml'],
  ['.png', 'image/png'],
  ['.jpg', 'image/jpeg'],
  ['.jpeg', 'image/jpeg'],
  ['.gif', 'image/gif'],
  ['.webp', 'image/webp'],
  ['.avif', 'image/avif'],
])

/** Markdown isn't among these, because it would hand the speaker notes to the audience. */
const attachmentTypes = new Map([
  ['.pdf', 'application/pdf'],
  ['.zip', 'application/zip'],
  ['.txt', 'text/plain; charset=utf-8'],
  ['.csv', 'text/csv; charset=utf-8'],
  ...imageTypes,
])

export const attachmentExtensions = [...attachmentTypes.keys()]

const videoExtensions = ['.mp4', '.m4v', '.webm', '.mov', '.mkv', '.avi', '.ogv']

export const videoFix =
  "A plan's slides can't play video or audio. Link to its URL, use an animated GIF or WebP, or write a module: npx peerlab module new <name>"

/** Resolves a path that's written in another file. Backslashes work on every system, because plans get shared. */
export function pathFrom(file: string, written: string): string {
  const path = written.replaceAll('\\', '/')
  return isAbsolute(path) ? path : join(dirname(file), path)
}

/** Reads the files that make up a plan, and keeps its images and attachments for the server. */
export class PlanFiles {
  /** Every file that has been read, starting with the plan. */
  readonly paths: string[] = []
  /** By file name. The name is a hash, so it doesn't reveal anything about the presenter's disk. */
  readonly published = new Map<string, PlanFile>()
  /** The links to slides, which can only be checked once every slide is known, and to files that can't be published. */
  readonly unresolvedLinks: PlanLink[] = []

  text(path: string, kind: FileKind, fail: Fail): string {
    const text = this.#read(path, fail, () => readText(path, kind))
    if (text.includes('\0') || text.startsWith('{\\rtf'))
      throw fail(`${quotePath(path)} isn't a plain text file.`, 'Save it as plain text, in UTF-8.')
    // Slides may be large because of embedded images, which cost little to parse.
    const { maxBytes } = fileKinds.plan
    if (text.replace(/data:image\/[^\s)]*/g, '').length > maxBytes)
      throw fail(`${quotePath(path)} has more than ${maxBytes / megabyte} MB of text.`, 'Split it into several files.')
    return text
  }

  /** Returns the image's URL, relative to the slides. */
  image(path: string, fail: Fail): string {
    const extension = extname(path).toLowerCase()
    if (videoExtensions.includes(extension)) throw fail(`${quotePath(path)} is a video.`, videoFix)
    const type = imageTypes.get(extension)
    if (type === undefined)
      throw fail(
        `${quotePath(path)} isn't a supported image.`,
        `Use one of these formats: ${[...imageTypes.keys()].join(', ')}.`,
      )
    return this.#publish(path, type, fileKinds.image, fail)
  }

  /**
   * Returns a linked file's URL, or undefined if the file is missing or can't be published. Plans get shared, so a link
   * must not be able to hand the audience a file from elsewhere on the presenter's disk.
   */
  attachment(path: string, fail: Fail): string | undefined {
    const type = attachmentTypes.get(extname(path).toLowerCase())
    if (type === undefined || !existsSync(path)) return undefined
    const isWithPlan = realpathSync(path).startsWith(join(realpathSync(dirname(this.paths[0]!)), sep))
    return isWithPlan ? this.#publish(path, type, fileKinds.other, fail) : undefined
  }

  #publish(path: string, type: string, kind: FileKind, fail: Fail): string {
    const bytes = this.#read(path, fail, () => readBytes(path, kind))
    const name = hash('sha256', bytes).slice(0, 16) + extname(path).toLowerCase()
    this.published.set(name, { type, bytes })
    return planFilesPath + name
  }

  #read<Content>(path: string, fail: Fail, read: () => Content): Content {
    if (existsSync(path)) this.paths.push(path)
    try {
      return read()
    } catch (error) {
      if (error instanceof FileRefused) throw fail(error.message, error.fix)
      const { code = '', message } = error as NodeJS.ErrnoException
      if (!['ENOENT', 'ENOTDIR'].includes(code))
        throw fail(`Can't read ${quotePath(path)}: ${message}`, "Check the file's name and permissions.")
      throw fail(
        `Can't find the file "${path}".${didYouMean(basename(path), siblingsOf(path))}`,
        'Create it, or correct the path. A path is relative to the file that contains it.',
      )
    }
  }
}

function siblingsOf(path: string): readonly string[] {
  try {
    return readdirSync(dirname(path))
  } catch {
    return []
  }
}
