import { randomBytes } from 'node:crypto'
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmdirSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import type { Context } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { readKey } from '../../grading/key.ts'
import { applySync, planSync, writeHistory, type FileHistory, type Files } from '../../labs/workspace/sync-files.ts'
import { classHistoryFile, labsOf, printPaths, printPlan } from '../../labs/workspace/update-workspace.ts'
import { starterFiles } from '../../labs/workspace/workspace-files.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { isInstalled, projectRoot } from '../../shared/project.ts'
import { tidyUp } from '../../shared/remove-folder.ts'
import { replacePath } from '../../../shared/replace-path.ts'
import { createRepository } from './class-git.ts'
import { readLabs } from '../../class/read-grading.ts'
import { hashesOf, ownHashes, shareOf } from '../../class/similarity/similarity.ts'
import {
  copiedFiles,
  isWithin,
  moduleFiles,
  studentIgnore,
  studentPackage,
  studentReadme,
  studentWorkflow,
  workflowFile,
  type Readable,
} from './student-files.ts'
import { packagedFiles, packForStudents } from './student-package.ts'
import { knownTexts } from '../../class/similarity/lab-similarity.ts'
import { openClassRepository, summarizePaths, updateClassRepository, type ClassRepository } from './update-class.ts'

export interface NewClassRequest {
  readonly folder: string
  readonly key?: string
  readonly labs?: string
}

/** Files that have more of a solution than this are named, 0 to 1. Code of the same kind has some of it by chance. */
const namedShare = 0.1

/** `peerlab class new`: creates the student repository, or updates one that it created earlier. */
export function newClass(context: Context, { folder, key, labs }: NewClassRequest): void {
  if (key === undefined) {
    throw new WrongUse(
      'A class needs a secret key, which students must not see.',
      'For example: --key ~/peerlab.key. If the file does not exist, it is created.',
    )
  }
  const target = realPath(resolve(folder))
  const repository = openTarget(target)
  const keyFile = realPath(resolve(key))
  if (isWithin(target, keyFile)) {
    throw new WrongUse(`The key ${keyFile} would be in the students' repository.`, 'Choose a file outside of it.')
  }
  const named = labs === undefined ? undefined : readLabs(labs)
  if (repository !== undefined && !existsSync(keyFile)) {
    throw new WrongUse(
      `The key ${keyFile} doesn't exist, and a new key would change this class's grades.`,
      'Use --key with the file that you used when you created the repository.',
    )
  }
  const isNew = makeKey(keyFile)
  const { id } = readKey(keyFile)
  const wanted = repository === undefined ? (named ?? readManifests()) : [...repository.labs, ...(named ?? [])]
  const manifests = readManifests().filter((lab) => wanted.some((each) => each.id === lab.id))
  const { files, readable } = classFiles(manifests, keyFile, repository?.history ?? new Map())
  const next = repository === undefined ? create(context, target, files) : update(context, repository, files)
  const { out } = context
  out.line(`The key ${id} is ${keyFile}${isNew ? ', which is new: keep a copy of it' : ', which was not changed'}.`)
  const shares = readable.map(({ lab, path, share }) => `${path}: ${Math.round(share * 100)} % of ${lab}`)
  printPaths(out, 'These files contain parts of a solution, and students can read them:', shares)
  out.line(`Next: ${next}`)
}

/** Creates the repository completely or not at all. Returns the instructor's next step. */
function create({ out }: Context, target: string, files: Files): string {
  const beside = `${target}.${process.pid}.part`
  try {
    const history = applySync(beside, files, new Map(), planSync(beside, files, new Map()))
    writeHistory(join(beside, classHistoryFile), history)
    const commit = createRepository(beside)
    if (existsSync(target)) rmdirSync(target)
    replacePath(beside, target)
    const state = commit === undefined ? 'without git, which was not found' : `commit ${commit.slice(0, 10)}`
    out.line(`The repository for students is ${target}, ${state}.`)
  } finally {
    tidyUp(beside)
  }
  return 'push it to the repository your students use. When they have handed in: npx peerlab class grade --help'
}

/** Returns the instructor's next step. */
function update({ out }: Context, repository: ClassRepository, files: Files): string {
  const newLabs = labsOf([...files.keys()]).filter((id) => !repository.labs.some((lab) => lab.id === id))
  const message = newLabs.length === 0 ? 'Peerlab: update the course' : `Peerlab: add ${newLabs.join(', ')}`
  const { added, updated, kept, removed, heldBack, commit } = updateClassRepository(repository, files, message)
  if (newLabs.length > 0) out.line(`New labs: ${newLabs.join(', ')}.`)
  printPlan(out, { added: summarizePaths(added), updated: summarizePaths(updated), kept })
  printPaths(out, 'Removed:', summarizePaths(removed))
  printPaths(out, 'Skipped these newer starters, because students may have edited theirs:', heldBack)
  if (isInstalled && heldBack.length > 0)
    out.line('Students who haven\'t edited them get them from "npx peerlab init".')
  const pull = `Students get the update with "git pull" and "${isInstalled ? 'npm install' : 'npm ci'}".`
  if (commit === undefined) {
    out.line(`Updated the files in ${repository.dir}, but couldn't commit them.`)
    return `commit and push the changes yourself. ${pull}`
  }
  if (commit.id === undefined) {
    out.line(`${repository.dir} is already up to date.`)
    return 'to add a lab, name it with --labs.'
  }
  out.line(`Updated ${repository.dir} in commit ${commit.id.slice(0, 10)}.`)
  return `push this commit. ${pull}`
}

/** With links on the way there resolved, as far as there is something. */
function realPath(path: string): string {
  if (existsSync(path)) return realpathSync(path)
  const parent = dirname(path)
  return parent === path ? path : join(realPath(parent), basename(path))
}

/** Returns the repository to update, or undefined if the target is free. Throws if it contains anything else. */
function openTarget(target: string): ClassRepository | undefined {
  if (isWithin(realpathSync(projectRoot), target)) {
    throw new WrongUse(`${target} is in the folder of Peerlab itself.`, 'Name a folder outside of it.')
  }
  const found = lstatSync(target, { throwIfNoEntry: false })
  if (found === undefined) return undefined
  if (!found.isDirectory()) throw new WrongUse(`${target} is a file.`, 'Name a folder that does not exist yet.')
  if (readdirSync(target).length === 0) return undefined
  if (isWithin(target, realpathSync(projectRoot))) {
    throw new WrongUse(
      `${target} contains the copy of Peerlab that is running this command.`,
      'Run it from your own installation of Peerlab, outside the student repository.',
    )
  }
  const repository = openClassRepository(target)
  if (repository !== undefined) return repository
  throw new WrongUse(
    `${target} is not empty, and it isn't a student repository.`,
    'Name a new directory, or one that "peerlab class new" created.',
  )
}

/** True if there was none. An existing key is left as it is: another one would change all marks. */
function makeKey(file: string): boolean {
  mkdirSync(dirname(file), { recursive: true })
  try {
    writeFileSync(file, `${randomBytes(32).toString('hex')}\n`, { mode: 0o600, flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    return false
  }
}

function classFiles(
  manifests: readonly Manifest[],
  keyFile: string,
  history: FileHistory,
): { files: Files; readable: Readable[] } {
  const copied = copiedFiles(manifests)
    .map((path) => [path, join(projectRoot, path)] as const)
    .filter(([, file]) => existsSync(file))
  const ofModules = [...moduleFiles(manifests)]
  const readable = readableFiles(manifests, [...copied, ...ofModules])
  const read = (sources: readonly (readonly [path: string, file: string])[]): [string, Uint8Array][] =>
    sources.filter(([, file]) => realpathSync(file) !== keyFile).map(([path, file]) => [path, readFileSync(file)])
  const course: [string, string | Uint8Array][] = isInstalled
    ? packagedFiles(manifests, packForStudents(manifests, keyFile), history)
    : [
        // The lab files in this clone may contain the instructor's solutions, so we don't copy them.
        ...manifests.flatMap(starterFiles),
        ...read(copied),
        ['package.json', studentPackage(readFileSync(join(projectRoot, 'package.json'), 'utf8'))],
      ]
  const files = new Map([
    ['.gitignore', studentIgnore],
    [workflowFile, studentWorkflow],
    ...course,
    ...read(ofModules),
    ['README.md', studentReadme(manifests, readable)],
  ])
  return { files, readable }
}

/** What a student can read that has a part of a lab's solution: measured, not remembered. By lab, the most first. */
function readableFiles(
  manifests: readonly Manifest[],
  files: Iterable<readonly [path: string, file: string]>,
): Readable[] {
  const texts = [...files].filter(([path]) => /\.(?:ts|vue|md)$/.test(path))
  const known = texts.map(([path, file]) => ({ path, hashes: hashesOf([readFileSync(file, 'utf8')]) }))
  return manifests.flatMap((manifest) => {
    const { starter, solution } = knownTexts(manifest)
    const files = solution.map((text, i) => ({ path: String(i), text }))
    const own = ownHashes({ name: manifest.id, files }, starter)
    return known
      .map(({ path, hashes }): Readable => ({ lab: manifest.id, path, share: shareOf(own, hashes) ?? 0 }))
      .filter(({ share }) => share > namedShare)
      .sort((a, b) => b.share - a.share)
  })
}
