import { isSystemFile } from '../../../shared/junk-files.ts'
import { codeFile } from '../../../compiler/labs/source-rules.ts'
import { messageBoard } from '../message-board.ts'
import { topDirectories } from '../../../shared/directories.ts'
import { CodeFile, messageWithoutPaths } from './code-file.ts'
import { archiveLimits, isArchive, type Entry, type FileContent } from './entry.ts'
import { findTestFiles } from './test-files.ts'

/** A lab solution is a few hundred lines long, so only unrelated files bring a submission close to these limits. */
export const submissionLimits = {
  files: 100,
  /** The number of files and directories that we list. */
  entries: 5000,
  /** The number of code files that we open to look for a lab's export. */
  searchedFiles: 300,
  fileBytes: 512 * 1024,
  bytes: 2 * 1024 * 1024,
  depth: 8,
  archives: 10,
} as const

/** The contents of a submission, including those of its ZIP archives. */
export interface Scan {
  /** Shallow files come first. */
  readonly files: readonly CodeFile[]
  /** The student's tests, which aren't among `files` because they're never work on a lab. */
  readonly tests: readonly CodeFile[]
  /** Files in directories such as `solutions`, which could be either the course's or the student's. */
  readonly courseFiles: readonly CodeFile[]
  /** Describes each part that we couldn't read, and that might contain work. */
  readonly unread: readonly string[]
  /** The paths of the hidden files and directories that no common tool creates. We don't open them. */
  readonly hidden: readonly string[]
  /** The file date of the newest archive that we couldn't unpack, in ms since 1970. */
  readonly damagedAt: number | undefined
}

export const projectFiles = ['Cargo.toml', 'go.mod']

/** Opens a ZIP archive as a directory, or rejects. Node and browsers have their own readers. */
type Unpack = (name: string, archive: Uint8Array) => Promise<Entry>

/** Lists a directory or a ZIP archive. It goes breadth first, so that a huge subdirectory can't hide the work. */
export async function scanFiles(root: Entry, unpack: Unpack): Promise<Scan> {
  const scanner = new Scanner(unpack)
  await scanner.scan(root)
  const { courseFiles, unread, hidden, damagedAt } = scanner
  const tests = findTestFiles(scanner.files)
  const files = scanner.files.filter((file) => !tests.has(file))
  return { files, tests: [...tests], courseFiles, unread: [...unread], hidden, damagedAt }
}

const unsupportedArchive = /\.(?:rar|7z|gz|tgz|tar|xz|bz2)$/i
/** Student repositories include Peerlab itself as a tarball. */
const skippedName = /^(?:\..*|node_modules|peerlab(?:-[\da-f.]+)?\.tgz)$/
const hiddenByTool =
  /^\.(?:git|vs|idea|peerlab|vitest|devcontainer|classroom|ci$|cache|cargo|env|pnpm|yarn|editorconfig|.*(?:rc|ignore|version)\b)/
/**
 * The directories next to `labs` in a copy of the course or of a module. Several contain reference solutions, and
 * a stored upload may have `bench`.
 */
const courseFolders = new Set([...topDirectories.filter((name) => name !== 'labs'), 'bench'])

interface Location {
  /** Either empty or ends with a slash. */
  readonly path: string
  readonly depth: number
  readonly isCourse: boolean
}

class Scanner {
  readonly files: CodeFile[] = []
  readonly courseFiles: CodeFile[] = []
  readonly unread = new Set<string>()
  readonly hidden: string[] = []
  damagedAt: number | undefined
  readonly #queue: (readonly [folder: Entry, location: Location])[] = []
  readonly #unpack: Unpack
  #entries = 0
  #archives = 0
  /** The size budget that all archives share. It guards against zip bombs, where a few KB expand to gigabytes. */
  #remainingBytes: number = archiveLimits.bytes

  constructor(unpack: Unpack) {
    this.#unpack = unpack
  }

  async scan(root: Entry): Promise<void> {
    const top = { path: '', depth: 0, isCourse: false }
    if (root.kind === 'link') this.unread.add('the submission is a symbolic link, not a directory')
    else if (isArchive(root)) await this.#openArchive(root, top)
    else this.#queue.push([root, top])
    for (const [folder, location] of this.#queue) {
      try {
        await this.#scanFolder(folder, location)
      } catch (error) {
        this.unread.add(`couldn't read ${location.path || 'the submission'}: ${messageWithoutPaths(error)}`)
      }
    }
  }

  async #scanFolder(folder: Entry, { path, depth, isCourse }: Location): Promise<void> {
    if (this.#exceeds(depth, submissionLimits.depth, 'directory levels')) return
    const entries = folder.entries().toSorted((a, b) => (a.name < b.name ? -1 : 1))
    const has = (name: string, kind: Entry['kind']): boolean =>
      entries.some((entry) => entry.name === name && entry.kind === kind)
    if (isCourse && has('mistakes.ts', 'file')) return // These are reference solutions.
    const hasLabs = has('labs', 'folder')
    const skippedFolders = new Set([
      ...(hasLabs ? ['protocols', 'scenarios'] : []),
      ...(hasLabs && has('engine', 'folder') ? courseFolders : []),
      ...(`/${path}`.endsWith('/labs/') ? [messageBoard.id] : []),
      ...(has('manifest.json', 'file') ? ['contract'] : []),
      ...(projectFiles.some((name) => has(name, 'file')) ? ['target', 'vendor'] : []),
    ])
    const files = isCourse ? this.courseFiles : this.files
    for (const entry of entries) {
      if (this.#exceeds(++this.#entries, submissionLimits.entries, 'files and directories')) return
      const { name, kind } = entry
      if (isSystemFile(name)) continue
      if (name.startsWith('.') && !hiddenByTool.test(name) && !isCourse) this.hidden.push(path + name)
      if (skippedName.test(name) || (kind === 'folder' && skippedFolders.has(name))) continue
      const inner = { path, depth: depth + 1, isCourse: isCourse || (hasLabs && courseFolders.has(name)) }
      if (kind === 'folder') this.#queue.push([entry, { ...inner, path: `${path}${name}/` }])
      if (isArchive(entry)) await this.#openArchive(entry, inner)
      else if (kind === 'file' && unsupportedArchive.test(name))
        this.unread.add(`${path}${name} is in an unsupported format (submit a ZIP archive instead)`)
      else if (kind !== 'folder' || codeFile.test(name))
        files.push(new CodeFile(path, entry, submissionLimits.fileBytes))
    }
  }

  async #openArchive(archive: Entry, location: Location): Promise<void> {
    if (this.#exceeds(++this.#archives, submissionLimits.archives, 'archives')) return
    let content: FileContent | undefined
    try {
      content = archive.read(archive.name, this.#remainingBytes)
      this.#remainingBytes -= content.bytes.length
      const folder = await this.#unpack(archive.name, content.bytes)
      this.#queue.push([folder, { ...location, path: `${location.path}${folder.name}/` }])
    } catch (error) {
      if (content !== undefined) this.damagedAt = Math.max(this.damagedAt ?? 0, content.time)
      this.unread.add(`couldn't open ${location.path}${archive.name}: ${messageWithoutPaths(error)}`)
    }
  }

  #exceeds(count: number, limit: number, noun: string): boolean {
    if (count > limit) this.unread.add(`the submission has more than ${limit.toLocaleString('en-US')} ${noun}`)
    return count > limit
  }
}
