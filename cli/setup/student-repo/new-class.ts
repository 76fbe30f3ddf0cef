import { randomBytes } from 'node:crypto'
import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { includesMessageBoard } from '../../../course/labs/message-board.ts'
import { messageBoardFiles } from '../../labs/workspace/message-board-files.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { checkFileName } from '../../shared/output-file.ts'
import { readKey } from '../../grading/key.ts'
import {
  applySync,
  isUnmodified,
  planSync,
  writeHistory,
  type FileHistory,
  type Files,
} from '../../labs/workspace/sync-files.ts'
import { classHistoryFile, labsOf, printPaths, printPlan } from '../../labs/workspace/update-workspace.ts'
import {
  labVitestFile,
  starterFiles,
  taskFile,
  vitestConfig,
  vitestConfigFile,
} from '../../labs/workspace/workspace-files.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { isInstalled, projectRoot } from '../../shared/project.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { replaceEmptyDirectory } from '../../../shared/replace-path.ts'
import { agentsEntry, agentsFile, omitsAgentsFile } from './agents-file.ts'
import { createRepository } from './class-git.ts'
import { prepareHandout, type Handout } from '../../class/handout/handout.ts'
import { filesIn, type ModuleFiles } from '../../labs/workspace/module-files.ts'
import { placeholderDir } from '../../grading/lab/lab-folders.ts'
import { parseLabList } from '../../class/parse-options.ts'
import { allGramHashes, ownHashes, overlapFraction } from '../../class/similarity/similarity.ts'
import {
  copiedFiles,
  isWithin,
  studentIgnore,
  studentPackage,
  studentReadme,
  studentWorkflow,
  workflowFile,
  type SolutionOverlap,
} from './student-files.ts'
import { isTarball, packagedFiles, packForStudents } from './student-package.ts'
import { referenceSources } from '../../class/similarity/lab-similarity.ts'
import { openClassRepository, summarizePaths, updateClassRepository, type ClassRepository } from './update-class.ts'
import { chooseAnswers, recordAnswersChoice } from '../../labs/answers-choice.ts'
import { noAnswersFile, noAnswersNote, withoutAnswers } from '../../labs/withhold-answers.ts'

export interface NewClassRequest {
  readonly folder: string
  readonly key?: string
  readonly labs?: string
  /** Copies the files of authors' modules even if they contain a solution. */
  readonly allowSolutions?: boolean
  /** Whether the hints include the answers. Default: as in the previous run, or else false. */
  readonly answers?: boolean | undefined
  /** Whether to include AGENTS.md. Default: true, unless it has been left out or deleted. */
  readonly agentsMd?: boolean | undefined
}

/** We report files that contain more than this fraction of a solution. Similar code overlaps a little by chance. */
const minReportedOverlap = 0.1

/** `peerlab class new`: creates the student repository, or updates one that it created earlier. */
export function createOrUpdateClass(
  context: Context,
  { folder, key, labs, allowSolutions = false, ...requested }: NewClassRequest,
): void {
  if (key === undefined) {
    throw new UsageError(
      'Missing --key. A class needs a secret key to generate its hidden tests.',
      "Add a path such as --key ~/peerlab.key. Peerlab creates the file if it doesn't exist.",
    )
  }
  const target = realPath(resolve(folder))
  const repository = openTarget(target)
  const keyFile = realPath(resolve(key))
  if (isWithin(target, keyFile)) {
    throw new UsageError(
      `The key ${keyFile} would be inside the student repository, where students could read it.`,
      'Choose a path outside the repository.',
    )
  }
  // An update only reads the key, and mustn't suggest a new one.
  if (repository === undefined) checkFileName(key, { option: '--key', example: 'peerlab.key' })
  const requestedLabs = labs === undefined ? undefined : parseLabList(labs)
  if (repository !== undefined && !existsSync(keyFile)) {
    throw new UsageError(
      `The key ${keyFile} doesn't exist, and a new key would change this class's grades.`,
      'Use --key with the file that you used when you created the repository.',
    )
  }
  const wanted =
    repository === undefined ? (requestedLabs ?? readManifests()) : [...repository.labs, ...(requestedLabs ?? [])]
  const manifests = readManifests().filter((lab) => wanted.some((each) => each.id === (lab.challengeOf ?? lab.id)))
  const otherFiles = repository === undefined ? new Map() : instructorFiles(repository)
  const handout = prepareHandout(manifests, { includesSlides: true, includesSolutions: allowSolutions, otherFiles })
  const isNew = createKeyIfMissing(keyFile)
  const { id } = readKey(keyFile)
  const history: FileHistory = repository?.history ?? new Map()
  const hadAnswers = repository !== undefined && !history.has(noAnswersFile)
  const { answers, note } = chooseAnswers(requested.answers ?? hadAnswers)
  const agentsMd = requested.agentsMd ?? !omitsAgentsFile(target, history)
  const { files, readable: overlaps } = classFiles(manifests, handout, { keyFile, history, answers, agentsMd })
  const next = repository === undefined ? create(context, target, files) : update(context, repository, files)
  recordAnswersChoice(target, { answers })
  const { out } = context
  out.line(
    `${isNew ? 'Created' : 'Using the existing'} key ${id} in ${keyFile}.${isNew ? ' Keep a backup of this file.' : ''}`,
  )
  out.line(note)
  if (!answers) out.line('"start --share" and "build" will leave them out too.')
  if (hadAnswers && !answers)
    out.line(
      'Earlier commits, and any hints that you edited, still have them. For a clean history, use a new directory.',
    )
  if (agentsMd && !history.has(agentsFile))
    out.line(`${agentsFile} asks coding assistants to tutor, but enforces nothing. You can edit or delete it.`)
  if (requested.agentsMd === false && existsSync(join(target, agentsFile)))
    out.line(`Kept ${agentsFile}, because it has your edits. To remove it, delete it and commit.`)
  const overlapLines = overlaps.map(({ lab, path, share }) => `${path}: ${Math.round(share * 100)}% of ${lab}`)
  printPaths(out, 'These files contain parts of a solution, and students can read them:', [
    ...overlapLines,
    ...handout.notes,
  ])
  if (allowSolutions && handout.files.size > 0)
    out.line("Because of --allow-solutions, Peerlab didn't check your module's files for solutions.")
  out.line(`Next: ${next}`)
}

/** Creates the repository atomically. Returns the instructor's next step. */
function create({ out }: Context, target: string, files: Files): string {
  const stagingDir = `${target}.${process.pid}.part`
  try {
    const history = applySync(stagingDir, files, new Map(), planSync(stagingDir, files, new Map()))
    writeHistory(join(stagingDir, classHistoryFile), history)
    const commit = createRepository(stagingDir)
    replaceEmptyDirectory(stagingDir, target)
    const state = commit === undefined ? "no commit, because git wasn't found" : `commit ${commit.slice(0, 10)}`
    out.line(`Created the student repository in ${target} (${state}).`)
  } finally {
    tryRemoveFolder(stagingDir)
  }
  return 'push it to the remote that your students will clone. To grade their submissions, start with: npx peerlab class init <dir>'
}

/** Returns the instructor's next step. */
function update({ out }: Context, repository: ClassRepository, files: Files): string {
  const labs = labsOf([...files.keys()]).filter((id) => files.has(`labs/${id}/manifest.json`))
  const newLabs = labs.filter((id) => !repository.labs.some((lab) => lab.id === id))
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
    return 'to add a lab, use --labs.'
  }
  out.line(`Updated ${repository.dir} in commit ${commit.id.slice(0, 10)}.`)
  return `push this commit. ${pull}`
}

/** Returns the files that the instructor has added to the repository or edited there. */
function instructorFiles({ dir, history }: ClassRepository): ModuleFiles {
  const paths = filesIn(dir, '.').filter((path) => !isTarball(path) && !isUnmodified(dir, path, history))
  return new Map(paths.map((path) => [join(dir, path), readFileSync(join(dir, path))]))
}

/** Resolves symbolic links in the part of the path that already exists. */
function realPath(path: string): string {
  if (existsSync(path)) return realpathSync(path)
  const parent = dirname(path)
  return parent === path ? path : join(realPath(parent), basename(path))
}

/**
 * Returns the repository to update, or undefined if the target is missing or empty. Throws if it contains anything
 * else.
 */
function openTarget(target: string): ClassRepository | undefined {
  if (isWithin(realpathSync(projectRoot), target)) {
    throw new UsageError(`${target} is inside Peerlab's own directory.`, 'Choose a directory outside it.')
  }
  const found = lstatSync(target, { throwIfNoEntry: false })
  if (found === undefined) return undefined
  if (!found.isDirectory())
    throw new UsageError(`${target} is a file, not a directory.`, 'Choose a new or empty directory.')
  if (namesIn(target).length === 0) return undefined
  if (isWithin(target, realpathSync(projectRoot))) {
    throw new UsageError(
      `${target} contains the copy of Peerlab that is running this command.`,
      'Run it from your own installation of Peerlab, outside the student repository.',
    )
  }
  const repository = openClassRepository(target)
  if (repository !== undefined) return repository
  throw new UsageError(
    `${target} isn't empty, and it isn't a student repository.`,
    'Choose a new directory, or one that "peerlab class new" created.',
  )
}

/** Returns true if a new key was created. An existing key is never replaced, because that would change every grade. */
function createKeyIfMissing(file: string): boolean {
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
  handout: Handout,
  {
    keyFile,
    history,
    answers,
    agentsMd,
  }: { keyFile: string; history: FileHistory; answers: boolean; agentsMd: boolean },
): { files: Files; readable: SolutionOverlap[] } {
  const copied = copiedFiles(manifests)
    .map((path) => [path, join(projectRoot, path)] as const)
    .filter(([, file]) => existsSync(file))
  const overlaps = findSolutionOverlaps(manifests, copied)
  const read = (sources: readonly (readonly [path: string, file: string])[]): [string, Uint8Array][] =>
    sources.filter(([, file]) => realpathSync(file) !== keyFile).map(([path, file]) => [path, readFileSync(file)])
  const course: [string, string | Uint8Array][] = isInstalled
    ? packagedFiles(manifests, packForStudents(manifests, keyFile, { answers }), history)
    : [
        // The lab files in this clone may contain the instructor's solutions, so we don't copy them.
        ...manifests.flatMap(starterFiles),
        ...manifests.map(labVitestFile),
        ...(includesMessageBoard(manifests) ? messageBoardFiles() : []),
        ...read(copied),
        ['package.json', studentPackage(readFileSync(join(projectRoot, 'package.json'), 'utf8'))],
      ]
  const key = readFileSync(keyFile)
  const hasPlaceholders = handout.files.keys().some((path) => path.startsWith(`${placeholderDir}/`))
  const files = new Map<string, string | Uint8Array>([
    ['.gitignore', studentIgnore],
    [workflowFile, studentWorkflow],
    [vitestConfigFile, vitestConfig],
    ...course,
    ...manifests.flatMap(taskFile),
    ...[...handout.files].filter(([, content]) => !Buffer.from(content).equals(key)),
    // A clone treats every lab in its directory as built in, and built-in checks can't register a scenario.
    ...(isInstalled ? [] : [...handout.checks].map(([lab, code]) => [`labs/${lab}/contract/index.ts`, code] as const)),
    ['README.md', studentReadme(manifests, overlaps, hasPlaceholders)],
    agentsEntry(manifests, { agentsMd, answers }),
  ])
  if (!answers) {
    for (const [path, content] of files) files.set(path, withoutAnswers(path, content))
    files.set(noAnswersFile, noAnswersNote)
  }
  return { files, readable: overlaps }
}

/**
 * Measures how much of each solution appears in the files that students can read. Sorted by lab, then by highest
 * overlap.
 */
function findSolutionOverlaps(
  manifests: readonly Manifest[],
  files: Iterable<readonly [path: string, file: string]>,
): SolutionOverlap[] {
  const texts = [...files].filter(([path]) => /\.(?:ts|vue|md)$/.test(path))
  const hashedFiles = texts.map(([path, file]) => ({ path, hashes: allGramHashes([readFileSync(file, 'utf8')]) }))
  return manifests.flatMap((manifest) => {
    const { starter, solution } = referenceSources(manifest)
    const files = solution.map((text, i) => ({ path: String(i), text }))
    const solutionHashes = ownHashes({ name: manifest.id, files }, allGramHashes(starter))
    return hashedFiles
      .map(({ path, hashes }): SolutionOverlap => ({
        lab: manifest.id,
        path,
        share: overlapFraction(solutionHashes, hashes) ?? 0,
      }))
      .filter(({ share }) => share > minReportedOverlap)
      .sort((a, b) => b.share - a.share)
  })
}
