import { lstatSync } from 'node:fs'
import { basename } from 'node:path'
import { decodeText } from '../../../shared/decode-text.ts'
import { WrongUse } from '../../shared/failure.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Student } from '../roster/student.ts'
import { diskFile, diskFolder, isArchive, madeFolder, opened, type Entry } from './entries.ts'
import { looseFile, type LooseFile } from './loose-files.ts'
import { matchStudents, type Claim, type Clues, type Matches } from './match-students.ts'
import { isLabFolder, labFileIn } from './nearly-named.ts'
import { endsOf, gradescopeFile, platformName, readGradescope } from './platform-names.ts'

/** What somebody has handed in, before anything of it is read. */
export interface Submission extends Claim {
  /** A folder, an archive, a link, or a folder that was made of loose files. */
  readonly root: Entry
  /** When, as the platform writes it. */
  readonly handedIn?: string
  /** Whether the platform flags it as late. */
  readonly isLate?: boolean
  /** What a file's path begins with that the platform gives back to the same student. */
  readonly returnTo: string
}

export interface Found {
  /** Sorted by name, by code units. */
  readonly submissions: readonly Submission[]
  /** The files that belong to no submission. Each one's name is its path from the level of the submissions. */
  readonly notRead: readonly Entry[]
  /** The paths of what Microsoft Teams keeps under "Working files": drafts that nobody turned in. */
  readonly drafts: readonly string[]
}

/** Everybody whose work may be there. */
export interface People {
  readonly students: readonly Student[]
  /** Teachers and test accounts, who get no marks. */
  readonly others?: readonly Student[]
  readonly clues?: Clues
}

export interface Search {
  readonly manifests: readonly Manifest[]
  /** Null where there is no roster. */
  readonly people: People | null
}

/** Archives often have a folder around everything, and people unpack them into one more. */
const mostAround = 4
const hidden = /^(?:\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/
/** What might be work: all other files are reports, pictures and lists. */
const perhapsWork = /\.(?:[cm]?[jt]sx?|zip|rar|7z|gz|tgz|tar|xz|bz2)$/i

/**
 * Finds the submissions in a platform's download: a folder or its archive, with a folder, an archive or loose files for
 * each of them. Where there is only one thing in it, that may be somebody's, or something around all: the level counts at
 * which most submissions belong to students, and without a roster the one at which the work of several lies. A folder that
 * is nobody's and has those of students in it, such as one for each lesson, is looked into.
 */
export async function findSubmissions(path: string, search: Search): Promise<Found> {
  let best: { readonly found: Found; readonly score: number } | undefined
  let level: Entry | undefined = await openedPath(path)
  const outside: Entry[] = []
  const drafts: string[] = []
  for (let around = 0; level !== undefined && around <= mostAround; around++) {
    const inner = submissionsIn(level, search)
    drafts.push(...inner.drafts)
    const found = { ...inner, notRead: [...outside, ...inner.notRead], drafts: [...drafts] }
    const score = scoreOf(found.submissions, search)
    if (best === undefined || score > best.score || best.found.submissions.length === 0) best = { found, score }
    outside.push(...entriesOf(level).filter((entry) => entry.kind !== 'folder' && !isArchive(entry)))
    level = await onlyFolderIn(level)
  }
  return withStrayFiles(await lookedInto(best!.found, search, mostAround), search)
}

/** If all we have from a student is a file such as `Ann Ash.pdf`, it becomes their submission, so they don't get a silent zero. */
function withStrayFiles(found: Found, { people }: Search): Found {
  if (people === null || found.notRead.length === 0) return found
  const strays = found.notRead.map((file): Submission => {
    const stem = file.name.replace(/\.[^./]+$/, '')
    const root = madeFolder(stem, [{ ...file, name: basename(file.name) }])
    return { name: file.name, owners: [{ facts: [[basename(stem)]] }], returnTo: `${stem}/`, root }
  })
  const { owners } = matchPeople([...found.submissions, ...strays], people)
  const having = new Set(found.submissions.flatMap(({ name }) => owners.get(name) ?? []))
  const adopted = strays.filter(({ name }) => owners.get(name)?.every((id) => !having.has(id)))
  return {
    ...found,
    submissions: [...found.submissions, ...adopted].sort((a, b) => (a.name < b.name ? -1 : 1)),
    notRead: found.notRead.filter((_, i) => !adopted.includes(strays[i]!)),
  }
}

/** Whose the submissions are, teachers and test accounts included. */
export function matchPeople(submissions: readonly Submission[], { students, others = [], clues }: People): Matches {
  return matchStudents(submissions, [...students, ...others], clues)
}

async function openedPath(path: string): Promise<Entry> {
  const stats = lstatSync(path, { throwIfNoEntry: false })
  const file = diskFile(path, basename(path))
  try {
    if (stats?.isFile() === true && isArchive(file)) return await opened(file)
  } catch (error) {
    throw new WrongUse(
      `${path} cannot be opened: ${inWords(error)}.`,
      'Download it again, or unpack it and name the folder.',
      error,
    )
  }
  // Whoever links the folder itself means what it leads to.
  if (stats !== undefined && !stats.isFile()) return diskFolder(path)
  throw new WrongUse(`There is no folder ${path}.`, 'Name the folder with the submissions, or its archive.')
}

async function onlyFolderIn(folder: Entry): Promise<Entry | undefined> {
  const inner = entriesOf(folder).filter((entry) => entry.kind === 'folder' || isArchive(entry))
  return inner.length === 1 ? asFolder(inner[0]!) : undefined
}

/** Undefined for what is no folder, and for an archive that cannot be opened: that is named with the submissions. */
async function asFolder(entry: Entry): Promise<Entry | undefined> {
  if (entry.kind === 'folder') return entry
  try {
    return isArchive(entry) ? await opened(entry) : undefined
  } catch {
    return undefined
  }
}

function entriesOf(folder: Entry): readonly Entry[] {
  const entries = folder.entries().filter(({ name }) => !hidden.test(name))
  const drafts = teamsDraftsIn(entries)
  return entries.filter((entry) => entry !== drafts)
}

/** Microsoft Teams keeps drafts next to the submitted work. */
function teamsDraftsIn(entries: readonly Entry[]): Entry | undefined {
  if (!entries.some(({ name }) => /^submitted files$/i.test(name))) return undefined
  return entries.find(({ name, kind }) => kind === 'folder' && /^working files$/i.test(name))
}

/** With the submissions of students in the place of folders that are only around them. */
async function lookedInto(found: Found, search: Search, depth: number): Promise<Found> {
  if (search.people === null || depth === 0) return found
  const { unsure } = matchPeople(found.submissions, search.people)
  const lookInto = async (submission: Submission): Promise<Found> => {
    const itself = { submissions: [submission], notRead: [], drafts: [] }
    const folder = unsure.get(submission.name)?.length === 0 ? await asFolder(submission.root) : undefined
    if (folder === undefined) return itself
    const inner = await lookedInto(submissionsIn(folder, search, `${submission.name}/`), search, depth - 1)
    const { owners } = matchPeople(inner.submissions, search.people!)
    return owners.size > inner.submissions.length / 2 ? inner : itself
  }
  const parts: Found[] = []
  for (const submission of found.submissions) parts.push(await lookInto(submission))
  return {
    submissions: parts.flatMap(({ submissions }) => submissions),
    notRead: [...found.notRead, ...parts.flatMap(({ notRead }) => notRead)],
    drafts: [...found.drafts, ...parts.flatMap(({ drafts }) => drafts)],
  }
}

function scoreOf(submissions: readonly Submission[], { people, manifests }: Search): number {
  if (people !== null) return matchPeople(submissions, people).owners.size
  const hasWork = ({ root }: Submission): boolean => {
    if (root.kind !== 'folder') return false
    return root.entries().some(({ name }) => isLabFolder(name, manifests) || labFileIn(name, manifests) === name)
  }
  const count = submissions.filter(hasWork).length
  return count > 1 ? count : 0
}

/** What is known of a submission by the names of its files. */
type Named = Omit<Submission, 'root' | 'paths'>

/** @param way where the folder lies, with a / at its end */
function submissionsIn(folder: Entry, { manifests, people }: Search, way = ''): Found {
  const entries = entriesOf(folder)
  const metadata = entries.find(({ name }) => name === gradescopeFile)
  const submitted = metadata === undefined ? undefined : readGradescope(textOf(metadata))
  const groups = new Map<string, Named & { readonly entries: Entry[]; readonly paths: string[] }>()
  const notRead: Entry[] = []
  const add = (named: Named, original: string, entry: Entry | undefined): void => {
    const name = `${way}${named.name}`
    const group = groups.get(name) ?? { ...named, name, entries: [], paths: [] }
    groups.set(name, group)
    group.paths.push(`${way}${original}`, original)
    if (entry !== undefined) group.entries.push(entry)
  }
  const loose: Entry[] = []
  for (const entry of entries) {
    const { name, kind } = entry
    const said = submitted?.get(name)
    const platform = platformName(name)
    const returnTo = isOfSakai(entry) ? `${name}/Feedback Attachment(s)/` : `${name}/`
    if (said !== undefined) add({ name, returnTo, ...said }, name, entry)
    else if (platform !== undefined && (kind === 'folder' || kind === 'file')) {
      const { submission, owner, file, before, ...timing } = platform
      const isFolder = kind === 'folder'
      const own = { name: submission, owners: [owner], returnTo: isFolder ? returnTo : before, ...timing }
      const isWhole = isFolder || (file === '' && isArchive(entry))
      add(own, name, isWhole ? entry : file === '' ? undefined : { ...entry, name: file })
    } else if (kind === 'folder' || kind === 'link') add({ name, owners: [{ facts: [[name]] }], returnTo }, name, entry)
    else if (isArchive(entry)) {
      const stem = name.replace(/\.zip$/i, '')
      add({ name, owners: [{ facts: [[stem]] }], returnTo: `${stem}/` }, name, entry)
    } else if (kind === 'file' && entry !== metadata) loose.push(entry)
  }
  const files = loose.map((entry) => ({ entry, file: looseFile(entry.name, manifests) }))
  const beginnings = files.flatMap(({ file }) => (file === undefined || file.before === '' ? [] : [file]))
  for (const { entry, file: own } of files) {
    const { name } = entry
    const file = own ?? besideOf(name, beginnings)
    if (file === undefined && (people === null || !perhapsWork.test(name)))
      notRead.push({ ...entry, name: `${way}${name}` })
    else {
      const who = file?.who ?? name.replace(/\.[^.]+$/, '')
      // Who hands in twice is Ann Ash, and Ann Ash (1).
      const owner = { facts: [[who, who.replace(/\s*\(\d+\)$/, '')]] }
      add({ name: who, owners: [owner], returnTo: `${who}/` }, name, { ...entry, name: file?.file ?? name })
    }
  }
  const submissions = [...groups.values()].map(({ entries: own, ...claim }): Submission => {
    const [only] = own
    const isOne = own.length === 1 && (only!.kind !== 'file' || isArchive(only!))
    // Several folders of one submission are what it has in them: files, and a text typed into the platform.
    const all = own.flatMap((entry) => (entry.kind === 'folder' ? entry.entries() : [entry]))
    return { ...claim, root: isOne ? only! : madeFolder(claim.name, all) }
  })
  const working = teamsDraftsIn(folder.entries())
  const drafts =
    working === undefined
      ? []
      : entriesOf(working)
          .map(({ name }) => `${way}${working.name}/${name}`)
          .sort()
  return { submissions: withoutPrefix(submissions).sort((a, b) => (a.name < b.name ? -1 : 1)), notRead, drafts }
}

function isOfSakai(entry: Entry): boolean {
  const mayBe = entry.kind === 'folder' && entry.name.endsWith(')')
  return mayBe && entry.entries().some(({ name }) => name === 'Submission attachment(s)')
}

/** `bob_helper.ts`, where there is `bob_gossip.ts`. */
function besideOf(name: string, others: readonly LooseFile[]): LooseFile | undefined {
  const found = others.find(({ before }) => name.startsWith(before))
  return found === undefined ? undefined : { ...found, file: name.slice(found.before.length) }
}

/** Repositories are named after their assignment, and then their owner: what all have in common is nobody's name. */
function withoutPrefix(submissions: readonly Submission[]): Submission[] {
  const isNamed = ({ owners, paths = [] }: Submission): boolean => owners[0]?.facts[0]?.[0] === paths.at(-1)
  const [first = '', ...others] = submissions.filter(isNamed).map(({ paths = [] }) => paths.at(-1)!)
  let length = others.length === 0 ? 0 : first.length
  for (const other of others) while (!other.startsWith(first.slice(0, length))) length--
  if (!/[-_]/.test(first.slice(0, length))) return [...submissions]
  return submissions.map((submission) =>
    isNamed(submission)
      ? { ...submission, owners: [{ facts: [endsOf(submission.paths!.at(-1)!, length)] }] }
      : submission,
  )
}

function textOf(file: Entry): string {
  return decodeText(file.read(file.name, 20 * 1024 ** 2).bytes).text
}

export function inWords(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
