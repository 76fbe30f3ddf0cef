import { formatNumber } from '../../shared/format.ts'
import { LabProblem } from '../../../course/labs/lab-file.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { chooseFile, NoWork, type Choice } from './choose-file.ts'
import { CodeFile, pathless } from './code-file.ts'
import { archiveLimits, isArchive, unpacked, type Content, type Entry } from './entries.ts'
import type { Submission } from './find-submissions.ts'
import type { HandIn, HandInFile } from './hand-in.ts'
import { pathKey } from './match-students.ts'
import { isNearly, namedBefore } from './nearly-named.ts'

/** A lab's solution is some hundred lines: these bounds are far from every honest hand-in. */
export const handInLimits = {
  files: 100,
  /** Files and folders that are looked at. */
  entries: 5000,
  fileBytes: 512 * 1024,
  bytes: 2 * 1024 * 1024,
  depth: 8,
  archives: 10,
} as const

/** What the code of a lab may be in. All else in a folder (a report, pictures) is not read. */
const codeFile = /\.(?:[cm]?[jt]s|json)$/i
const lockedAway = /\.(?:rar|7z|gz|tgz|tar|xz|bz2)$/i
const skippedFolders = new Set(['node_modules', '__MACOSX', '.starter'])
/** The course's own code, where somebody hands in all of it: the engine has a gossip.ts that nobody here has written. */
const courseFolders = new Set('engine course recording shared cli slides solutions tests bench docs stage'.split(' '))
/** In the folder of a lab. */
const contractFolder = 'contract'

/**
 * Reads what a submission has for each lab. Never throws for what lies in it: that is the hand-in's trouble.
 *
 * @param chosen files of it that the roster names, by their paths as `pathKey` has them: no other is judged
 */
export async function readHandIns(
  { name, root }: Pick<Submission, 'name' | 'root'>,
  manifests: readonly Manifest[],
  chosen: readonly string[] = [],
): Promise<HandIn[]> {
  const search = new Search(chosen)
  const trouble = await search.root(root).catch(troubleOf)
  return manifests.map((manifest): HandIn => {
    const empty = { submission: name, lab: manifest.id, files: [] }
    try {
      return { ...empty, ...(trouble ?? search.handIn(manifest, manifests.length === 1)) }
    } catch (error) {
      const failed = { ...empty, ...troubleOf(error) }
      // The date shows whether a damaged archive came after the student's other uploads.
      const time = failed.missing === 'unclear' ? search.damagedAt : undefined
      return time === undefined ? failed : { ...failed, writtenAt: new Date(time).toISOString() }
    }
  })
}

function troubleOf(error: unknown): Pick<HandIn, 'trouble' | 'missing'> {
  if (error instanceof NoWork) return { trouble: error.message, missing: error.missing }
  return { trouble: error instanceof LabProblem ? error.message : `it cannot be read: ${pathless(error)}` }
}

/** Looks through one submission, and stops at the first bound. */
class Search {
  /** The file date of the newest archive that we couldn't unpack, in ms since 1970. */
  damagedAt: number | undefined
  readonly #chosen: readonly string[]
  readonly #files: CodeFile[] = []
  readonly #closed: string[] = []
  #entries = 0
  #archives = 0
  /** What archives may still take, all together: some of a few KB have gigabytes in them. */
  #left: number = archiveLimits.bytes

  constructor(chosen: readonly string[]) {
    this.#chosen = chosen
  }

  async root(root: Entry): Promise<undefined> {
    if (root.kind === 'link') throw new LabProblem('the submission is a link, not a folder')
    if (isArchive(root)) await this.#archive(root, '', 0)
    else await this.#folder(root, '', 0)
  }

  async #folder(folder: Entry, path: string, depth: number): Promise<void> {
    const { entries: most, depth: deepest } = handInLimits
    if (depth > deepest) throw new LabProblem(`its folders are more than ${deepest} deep`)
    const entries = folder.entries()
    const isCourse = entries.some(({ name, kind }) => name === 'labs' && kind === 'folder')
    const isLab = entries.some(({ name, kind }) => name === 'manifest.json' && kind === 'file')
    for (const entry of entries) {
      if (++this.#entries > most) throw new LabProblem(`it has more than ${formatNumber(most)} files and folders`)
      const { name, kind } = entry
      if (name.startsWith('.') || skippedFolders.has(name)) continue
      const isOurs = (isCourse && courseFolders.has(name)) || (isLab && name === contractFolder)
      if (kind === 'folder' && !isOurs) await this.#folder(entry, `${path}${name}/`, depth + 1)
      if (isArchive(entry)) await this.#archive(entry, path, depth + 1)
      else if (kind === 'file' && lockedAway.test(name))
        this.#closed.push(`${path}${name} is not opened: hand in a ZIP archive`)
      else if (kind !== 'folder' || codeFile.test(name))
        this.#files.push(new CodeFile(path, entry, handInLimits.fileBytes))
    }
  }

  async #archive(archive: Entry, path: string, depth: number): Promise<void> {
    if (++this.#archives > handInLimits.archives) {
      throw new LabProblem(`it has more than ${handInLimits.archives} archives`)
    }
    let folder: Entry
    let content: Content | undefined
    try {
      content = archive.read(archive.name, this.#left)
      this.#left -= content.bytes.length
      folder = await unpacked(archive.name, content.bytes)
    } catch (error) {
      if (content !== undefined) this.damagedAt = Math.max(this.damagedAt ?? 0, content.time)
      this.#closed.push(`${path}${archive.name} cannot be opened: ${pathless(error)}`)
      return
    }
    await this.#folder(folder, `${path}${folder.name}/`, depth)
  }

  /** @param isOnly no other lab is judged, so a file that the roster names is meant for this one */
  handIn(manifest: Manifest, isOnly: boolean): Pick<HandIn, 'files' | 'remarks' | 'writtenAt'> {
    const asked = manifest.files[0]!
    const { file, remarks } = this.#choose(manifest, isOnly)
    const beside = this.#files.filter(
      (each) => each.folder.startsWith(file.folder) && each.entry.kind === 'file' && codeFile.test(each.name),
    )
    const own = beside.filter((each) => each !== file && each.path !== `${file.folder}${asked}`)
    const { files: most, bytes } = handInLimits
    if (own.length >= most) throw new LabProblem(`it has more than ${most} files with code`)
    let size = 0
    let newest = 0
    const files = [file, ...own].map((each): HandInFile => {
      const { text, time, length } = each.content
      size += length
      if (size > bytes) throw new LabProblem(`its code has more than ${formatNumber(bytes)} bytes`)
      newest = Math.max(newest, time)
      return { path: each === file ? asked : each.path.slice(file.folder.length), text }
    })
    files.push(...underOldNames(files))
    files.sort((a, b) => (a.path < b.path ? -1 : 1))
    return { files, ...(remarks.length === 0 ? {} : { remarks }), writtenAt: new Date(newest).toISOString() }
  }

  #choose(manifest: Manifest, isOnly: boolean): Choice {
    const asked = manifest.files[0]!
    const chosen = this.#files.filter(({ path }) => this.#chosen.includes(pathKey(path)))
    const [only] = chosen
    const there = (chosen.length > 0 ? chosen : this.#files).filter(({ entry }) => entry.kind === 'file')
    const choice =
      chooseFile(there, manifest) ?? (isOnly && only !== undefined ? { file: only, remarks: [] } : undefined)
    if (choice === undefined) throw this.#nothing(asked)
    const { encoding } = choice.file.content
    const path = choice.file.path
    const remarks = encoding === undefined ? [] : [`${path} was read as ${encoding}; save it as UTF-8`]
    return { ...choice, remarks: [...choice.remarks, ...remarks] }
  }

  #nothing(asked: string): LabProblem {
    const strange = this.#files.find(({ name, entry }) => entry.kind !== 'file' && isNearly(name, asked))?.entry
    if (strange?.kind === 'link') return new LabProblem(`${asked} is a link; hand in the file itself`)
    if (strange !== undefined) return new LabProblem(`${asked} is not a file`)
    const files = this.#files.flatMap(({ path, entry }) => (entry.kind === 'file' ? [path] : []))
    const code = files.filter((path) => codeFile.test(path))
    const there = code.length > 0 ? code : files
    const instead =
      there.length === 0 ? '' : `; there is ${there.slice(0, 5).join(', ')}${there.length > 5 ? ' and more' : ''}`
    return new NoWork(
      this.#closed.length > 0 ? 'unclear' : 'absent',
      [`there is no file ${asked}${instead}`, ...this.#closed].join('; '),
    )
  }
}

/** Canvas calls what is handed in again `helper-1.ts`, and the lab's file still imports `./helper`. */
function underOldNames(files: readonly HandInFile[]): HandInFile[] {
  const taken = new Set(files.map(({ path }) => path))
  const renamed = Map.groupBy(files, ({ path }) => namedBefore(path))
  return [...renamed].flatMap(([path, [file, ...others]]) =>
    taken.has(path) || others.length > 0 ? [] : [{ path, text: file!.text }],
  )
}
