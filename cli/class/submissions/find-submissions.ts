import { lstatSync } from 'node:fs'
import { basename } from 'node:path'
import { isSystemFile } from '../../../shared/junk-files.ts'
import { messageOf } from '../../../shared/contain.ts'
import { decodeText } from '../../../shared/decode-text.ts'
import { UsageError } from '../../shared/failure.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { formerRows } from '../roster/identity.ts'
import type { Roster } from '../roster/roster.ts'
import { diskFile, diskFolder, openArchive } from '../../grading/submission/entries.ts'
import { isArchive, virtualFolder, type Entry } from '../../../course/labs/submission/entry.ts'
import { isMainFile, isProjectFolder, marksProject } from './lab-languages.ts'
import { areNamedAfterStudents, parseLooseFile, type LooseFile } from './loose-files.ts'
import { matchStudents, type Claim, type Matches } from './match-students.ts'
import { isLabFolder } from '../../../course/labs/submission/name-variants.ts'
import {
  gradescopeFile,
  nameSuffixes,
  parsePlatformName,
  readGradescope,
  sakaiFeedbackDir,
  type PlatformName,
} from './platform-names.ts'

/** A submission that we've located but haven't read yet. */
export interface Submission extends Claim, Pick<PlatformName, 'submittedAt' | 'isLate'> {
  /** A directory, an archive, a symbolic link, or a virtual directory of loose files. */
  readonly root: Entry
  /** The path prefix that makes the platform deliver a feedback file to the student who made this submission. */
  readonly returnTo: string
}

export interface FoundSubmissions {
  /** Sorted by name, in UTF-16 code unit order. */
  readonly submissions: readonly Submission[]
  /** The files that aren't part of any submission. Each name is a path relative to the submissions' directory. */
  readonly notRead: readonly Entry[]
  /** The paths of the drafts that Microsoft Teams keeps under "Working files", which were never turned in. */
  readonly drafts: readonly string[]
}

/** The people whose work the download might contain. */
export type People = Pick<Roster, 'students'> & Partial<Pick<Roster, 'others' | 'aliases'>>

export interface SearchOptions {
  readonly manifests: readonly Manifest[]
  /** Null if there's no roster. */
  readonly people: People | null
}

/** Archives often wrap their contents in a directory, and extracting an archive often adds a second wrapper. */
const maxWrapperDepth = 4
/** Extensions of files that might contain code. Other files are assumed to be reports, images, or lists. */
const codeOrArchive = /\.(?:[cm]?[jt]sx?|rs|go|zip|rar|7z|gz|tgz|tar|xz|bz2)$/i

/**
 * Finds the submissions in a platform's download, which is a directory or a ZIP file. Each submission can be a
 * directory, an archive, or a set of loose files.
 *
 * A lone subdirectory could be one student's submission or a wrapper around all of them. We pick the level at which the
 * most submissions match students or, without a roster, the level at which several contain lab files. We also descend
 * into unmatched directories that contain students' submissions, such as one directory per class section.
 */
export async function findSubmissions(path: string, search: SearchOptions): Promise<FoundSubmissions> {
  let best: { readonly found: FoundSubmissions; readonly score: number } | undefined
  let level: Entry | undefined = await openDownload(path)
  const outside: Entry[] = []
  const drafts: string[] = []
  for (let depth = 0; level !== undefined && depth <= maxWrapperDepth; depth++) {
    const inner = submissionsIn(level, search)
    drafts.push(...inner.drafts)
    const found = { ...inner, notRead: [...outside, ...inner.notRead], drafts: [...drafts] }
    const score = scoreLevel(found.submissions, search)
    if (best === undefined || score > best.score || best.found.submissions.length === 0) best = { found, score }
    const isFolder = (entry: Entry): boolean => entry.kind === 'folder' || isArchive(entry)
    const folders: Entry[] = entriesOf(level).filter(isFolder)
    outside.push(...entriesOf(level).filter((entry) => !isFolder(entry)))
    level = folders.length === 1 ? await asFolder(folders[0]!) : undefined
  }
  return withStrayFiles(await expandWrappers(best!.found, search, maxWrapperDepth), search)
}

/**
 * If a student's only file is something like `Ann Ash.pdf`, we treat it as their submission, so that they don't
 * silently get a zero.
 */
function withStrayFiles(found: FoundSubmissions, { people }: SearchOptions): FoundSubmissions {
  if (people === null || found.notRead.length === 0) return found
  const strays = found.notRead.map((file): Submission => {
    const stem = file.name.replace(/\.[^./]+$/, '')
    const root = virtualFolder(stem, [{ ...file, name: basename(file.name) }])
    return { name: file.name, owners: [{ identifiers: [[basename(stem)]] }], returnTo: `${stem}/`, root }
  })
  const { owners } = matchPeople([...found.submissions, ...strays], people)
  const withSubmission = new Set(found.submissions.flatMap(({ name }) => owners.get(name) ?? []))
  const adopted = strays.filter(({ name }) => owners.get(name)?.every((id) => !withSubmission.has(id)))
  return {
    ...found,
    submissions: [...found.submissions, ...adopted].sort((a, b) => (a.name < b.name ? -1 : 1)),
    notRead: found.notRead.filter((_, i) => !adopted.includes(strays[i]!)),
  }
}

/** Matches submissions to people, including staff and test accounts. One that matches nobody may use a former name. */
export function matchPeople(submissions: readonly Claim[], { students, others = [], aliases }: People): Matches {
  const matches = matchStudents(submissions, [...students, ...others], aliases)
  const unknown = submissions.filter(({ name }) => matches.unsure.get(name)?.length === 0)
  const former = students.flatMap((student) => formerRows(student).map((row) => ({ row, id: student.id })))
  const byFormerName = matchStudents(
    unknown,
    former.map(({ row }) => row),
  )
  const owners = new Map(matches.owners)
  const unsure = new Map(matches.unsure)
  for (const [name, formerIds] of [...byFormerName.owners, ...byFormerName.unsure]) {
    const ids = [...new Set(former.filter(({ row }) => formerIds.includes(row.id)).map(({ id }) => id))]
    if (ids.length === 1) {
      owners.set(name, ids)
      unsure.delete(name)
    } else {
      unsure.set(name, ids)
    }
  }
  return { ...matches, owners, unsure }
}

async function openDownload(path: string): Promise<Entry> {
  const stats = lstatSync(path, { throwIfNoEntry: false })
  const file = diskFile(path, basename(path))
  try {
    if (stats?.isFile() === true && isArchive(file)) return await openArchive(file)
  } catch (error) {
    throw new UsageError(
      `Couldn't open ${path}: ${messageOf(error)}.`,
      'Download it again, or extract it and pass the directory instead.',
      error,
    )
  }
  // We do follow a symbolic link here, because the instructor passed this path explicitly.
  if (stats !== undefined && !stats.isFile()) return diskFolder(path)
  throw new UsageError(
    `${path} isn't a directory or a ZIP file.`,
    'Pass the directory or ZIP file that contains the submissions.',
  )
}

/**
 * Returns undefined for a regular file or a corrupt archive. A corrupt archive is reported later, when we read the
 * submission.
 */
async function asFolder(entry: Entry): Promise<Entry | undefined> {
  if (entry.kind === 'folder') return entry
  try {
    return isArchive(entry) ? await openArchive(entry) : undefined
  } catch {
    return undefined
  }
}

function entriesOf(folder: Entry): readonly Entry[] {
  const entries = folder.entries().filter(({ name }) => !name.startsWith('.') && !isSystemFile(name))
  const drafts = teamsDraftsIn(entries)
  return entries.filter((entry) => entry !== drafts)
}

/** Microsoft Teams keeps drafts next to the submitted work. */
function teamsDraftsIn(entries: readonly Entry[]): Entry | undefined {
  if (!entries.some(({ name }) => /^submitted files$/i.test(name))) return undefined
  return entries.find(({ name, kind }) => kind === 'folder' && /^working files$/i.test(name))
}

/** Replaces each wrapper directory with the students' submissions inside it. */
async function expandWrappers(
  found: FoundSubmissions,
  search: SearchOptions,
  depth: number,
): Promise<FoundSubmissions> {
  if (search.people === null || depth === 0) return found
  const { unsure } = matchPeople(found.submissions, search.people)
  const expand = async (submission: Submission): Promise<FoundSubmissions> => {
    const unchanged = { submissions: [submission], notRead: [], drafts: [] }
    const folder = unsure.get(submission.name)?.length === 0 ? await asFolder(submission.root) : undefined
    if (folder === undefined) return unchanged
    const inner = await expandWrappers(submissionsIn(folder, search, `${submission.name}/`), search, depth - 1)
    const { owners } = matchPeople(inner.submissions, search.people!)
    return owners.size > inner.submissions.length / 2 ? inner : unchanged
  }
  const parts: FoundSubmissions[] = []
  for (const submission of found.submissions) parts.push(await expand(submission))
  return {
    submissions: parts.flatMap(({ submissions }) => submissions),
    notRead: [...found.notRead, ...parts.flatMap(({ notRead }) => notRead)],
    drafts: [...found.drafts, ...parts.flatMap(({ drafts }) => drafts)],
  }
}

function scoreLevel(submissions: readonly Submission[], { people, manifests }: SearchOptions): number {
  if (people !== null) return matchPeople(submissions, people).owners.size
  const hasWork = ({ root }: Submission): boolean => {
    if (root.kind !== 'folder' || isProjectFolder(root.name)) return false
    return root
      .entries()
      .some(({ name }) => isLabFolder(name, manifests) || isMainFile(name, manifests) || marksProject(name))
  }
  const count = submissions.filter(hasWork).length
  return count > 1 ? count : 0
}

/** The details of a submission that come from its file names. */
type SubmissionInfo = Omit<Submission, 'root' | 'paths'>

/** @param prefix the directory's path, with a trailing slash */
function submissionsIn(folder: Entry, { manifests, people }: SearchOptions, prefix = ''): FoundSubmissions {
  const entries = entriesOf(folder)
  const metadata = entries.find(({ name }) => name === gradescopeFile)
  const submitted =
    metadata === undefined ? undefined : readGradescope(decodeText(bytesOf(metadata), gradescopeFile).text)
  const groups = new Map<string, SubmissionInfo & { readonly entries: Entry[]; readonly paths: string[] }>()
  const notRead: Entry[] = []
  const add = (named: SubmissionInfo, original: string, entry: Entry | undefined): void => {
    const name = `${prefix}${named.name}`
    const group = groups.getOrInsert(name, { ...named, name, entries: [], paths: [] })
    group.paths.push(`${prefix}${original}`, original)
    if (entry !== undefined) group.entries.push(entry)
  }
  const loose: Entry[] = []
  for (const entry of entries) {
    const { name, kind } = entry
    const metadataEntry = submitted?.get(name)
    const platform = parsePlatformName(name)
    const returnTo = isSakaiFolder(entry) ? `${name}/${sakaiFeedbackDir}` : `${name}/`
    if (metadataEntry !== undefined) add({ name, returnTo, ...metadataEntry }, name, entry)
    else if (platform !== undefined && (kind === 'folder' || kind === 'file')) {
      const { submission, owner, file, namePrefix, ...timing } = platform
      const isFolder = kind === 'folder'
      const info = { name: submission, owners: [owner], returnTo: isFolder ? returnTo : namePrefix, ...timing }
      const isEntireSubmission = isFolder || (file === '' && isArchive(entry))
      if (isEntireSubmission || file !== '') add(info, name, isEntireSubmission ? entry : { ...entry, name: file })
      // Blackboard's receipt may have pasted code amid other text. Without an extension, it's asked about instead of run.
      else
        add(info, name, /[{}]/.test(Buffer.from(bytesOf(entry)).toString()) ? { ...entry, name: 'receipt' } : undefined)
    } else if (kind === 'folder' || kind === 'link')
      add({ name, owners: [{ identifiers: [[name]] }], returnTo }, name, entry)
    else if (isArchive(entry)) {
      const stem = name.replace(/\.zip$/i, '')
      add({ name, owners: [{ identifiers: [[stem]] }], returnTo: `${stem}/` }, name, entry)
    } else if (kind === 'file' && entry !== metadata) loose.push(entry)
  }
  const files = loose.map((entry) => ({ entry, file: parseLooseFile(entry.name, manifests) }))
  const prefixedFiles = files.flatMap(({ file }) => (file === undefined || file.namePrefix === '' ? [] : [file]))
  const otherCode = files.flatMap(({ entry, file }) =>
    file === undefined && codeOrArchive.test(entry.name) ? entry : [],
  )
  const namesAreOwners = people !== null || areNamedAfterStudents(otherCode, manifests)
  for (const { entry, file: parsed } of files) {
    const { name } = entry
    const file = parsed ?? matchByPrefix(name, prefixedFiles)
    if (file === undefined && (!namesAreOwners || !codeOrArchive.test(name)))
      notRead.push({ ...entry, name: `${prefix}${name}` })
    else {
      const ownerName = file?.ownerName ?? name.replace(/\.[^.]+$/, '')
      // A second upload from Ann Ash is named "Ann Ash (1)".
      const owner = { identifiers: [[ownerName, ownerName.replace(/\s*\(\d+\)$/, '')]] }
      add({ name: ownerName, owners: [owner], returnTo: `${ownerName}/` }, name, { ...entry, name: file?.file ?? name })
    }
  }
  const submissions = [...groups.values()].map(({ entries: members, ...claim }): Submission => {
    const [only] = members
    const hasSingleRoot = members.length === 1 && (only!.kind !== 'file' || isArchive(only!))
    // Merge the directories that belong to one submission, such as Moodle's separate directories for files and online
    // text.
    const all = members.flatMap((entry) => (entry.kind === 'folder' ? entry.entries() : [entry]))
    return { ...claim, root: hasSingleRoot ? only! : virtualFolder(claim.name, all) }
  })
  const working = teamsDraftsIn(folder.entries())
  const drafts =
    working === undefined
      ? []
      : entriesOf(working)
          .map(({ name }) => `${prefix}${working.name}/${name}`)
          .sort()
  return { submissions: stripCommonPrefix(submissions).sort((a, b) => (a.name < b.name ? -1 : 1)), notRead, drafts }
}

function isSakaiFolder(entry: Entry): boolean {
  const mayBe = entry.kind === 'folder' && entry.name.endsWith(')')
  return mayBe && entry.entries().some(({ name }) => name === 'Submission attachment(s)')
}

/** Groups a file such as `bob_helper.ts` with a lab file that has the same prefix, such as `bob_gossip.ts`. */
function matchByPrefix(name: string, others: readonly LooseFile[]): LooseFile | undefined {
  const found = others.find(({ namePrefix }) => name.startsWith(namePrefix))
  return found === undefined ? undefined : { ...found, file: name.slice(found.namePrefix.length) }
}

/**
 * Repositories are named `<assignment>-<owner>`, so a prefix that all submissions share isn't part of a student's name.
 */
function stripCommonPrefix(submissions: readonly Submission[]): Submission[] {
  const isNamedByPath = ({ owners, paths = [] }: Submission): boolean => owners[0]?.identifiers[0]?.[0] === paths.at(-1)
  const [first = '', ...others] = submissions.filter(isNamedByPath).map(({ paths = [] }) => paths.at(-1)!)
  let length = others.length === 0 ? 0 : first.length
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length--
  if (!/[-_]/.test(first.slice(0, length))) return [...submissions]
  return submissions.map((submission) =>
    isNamedByPath(submission)
      ? { ...submission, owners: [{ identifiers: [nameSuffixes(submission.paths!.at(-1)!, length)] }] }
      : submission,
  )
}

function bytesOf(file: Entry): Uint8Array {
  return file.read(file.name, 20 * 1024 ** 2).bytes
}
