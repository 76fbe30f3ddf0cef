import { readFileSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { importCandidates, isTestFile } from '../../../compiler/labs/source-rules.ts'
import { attachmentsOf } from '../../../course/labs/attachments.ts'
import { starterNames, type Manifest } from '../../../course/labs/manifest.ts'
import type { CourseContents } from '../../../course/modules/find-modules.ts'
import { moduleLists } from '../../../course/modules/module-lists.ts'
import { directoriesFor } from '../../../shared/directories.ts'
import { fileKinds } from '../../../shared/file-limits.ts'
import { readBytes, readText } from '../../../shared/read-text.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { courseContents, isAdded } from '../../shared/course-contents.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'
import { adaptDeck } from './adapt-deck.ts'
import { guardModuleCode } from './guard-module-code.ts'
import { messageBoard } from '../../../course/labs/message-board.ts'
import { manifestWithHints } from '../../../course/labs/text/readme-tasks.ts'
import { decodeText } from '../../../shared/decode-text.ts'

/** File contents by path. Paths are relative to the course's root, and use forward slashes. */
export type CourseFiles = ReadonlyMap<string, Buffer>

/** The decks' dev server also runs the stage's server, so it needs more of that directory than the pages do. */
const peerlabSources = [...directoriesFor('pages'), 'labs', 'stage', 'tsconfig.json']
const codeFile = /\.(?:[cm]?[jt]sx?|vue)$/
/** Finds relative paths in imports, code snippets, and image links. */
const relativePath = /(?<![\w./])\.\.?\/[^\s'"`#?(){}<>]+/g

let peerlabFiles: CourseFiles | undefined

/** Returns the sources of the whole course: the files that a clone would have if all modules were built in. */
export function courseFiles(): CourseFiles {
  const contents = courseContents()
  peerlabFiles ??= new Map(
    peerlabSources
      .flatMap((path) => filesIn(projectRoot, path))
      .map((path) => [path, readFileSync(join(projectRoot, path))]),
  )
  const inClone = contents.modules.filter((module) => isAdded(module) && module.root === projectRoot)
  const files = new Map(
    [...peerlabFiles].filter(([path]) => !inClone.some(({ id }) => path.startsWith(`slides/${id}/`))),
  )
  const added = addModuleFiles(files, contents)
  for (const { id, deck } of contents.modules.filter(isAdded)) {
    if (['course', 'theme'].includes(id))
      throw new UsageError(`A module can't be named "${id}", because Peerlab uses that name.`, `Rename slides/${id}.`)
    if (deck !== undefined) files.set(`slides/${id}/slides.md`, Buffer.from(adaptDeck(id, readText(deck))))
    // Slidev looks for these two directories only next to its entry file.
    for (const [path, bytes] of [...files].filter(([each]) => each.startsWith(`slides/${id}/`))) {
      const inner = path.slice(`slides/${id}/`.length)
      if (/^(?:public|layouts)\//.test(inner) && !files.has(`slides/theme/${inner}`))
        files.set(`slides/${inner}`, bytes)
    }
  }
  guardModuleCode(files, added)
  restoreStarters(files)
  separateHints(files)
  for (const [path, text] of moduleLists(projectRoot, contents)) files.set(path, Buffer.from(text))
  const usesTwoslash = added.some((path) => files.get(path)?.includes('twoslash'))
  const course = String(files.get('slides/course.md')).replace('twoslash: false', `twoslash: ${usesTwoslash}`)
  files.set('slides/course.md', Buffer.from(course))
  // Slidev rejects code snippets from outside the npm workspace.
  files.set('package.json', Buffer.from(JSON.stringify({ private: true, type: 'module', workspaces: [] })))
  return files
}

/** Adds the modules' directories and scenarios, and every other file that they refer to. Returns the new paths. */
function addModuleFiles(files: Map<string, Buffer>, { modules, labs, scenarios }: CourseContents): readonly string[] {
  const rootOf = new Map<string, string>()
  const add = (root: string, path: string): void => {
    const bytes = readBytes(join(root, path), fileKinds.asset)
    const existing = files.get(path)
    if (existing === undefined) {
      files.set(path, bytes)
      rootOf.set(path, root)
      for (const other of referencesOf(root, path, bytes)) add(root, other)
    } else if (codeFile.test(path) && !path.startsWith('labs/') && !existing.equals(bytes)) {
      throw new UsageError(
        `${join(root, path)} conflicts with ${join(rootOf.get(path) ?? projectRoot, path)}.`,
        'All modules are built into one course, so their files need distinct paths. Rename one of the two.',
      )
    }
  }
  for (const { id, root } of modules.filter(isAdded)) for (const file of filesIn(root, `slides/${id}`)) add(root, file)
  for (const { id, root } of labs.filter(isAdded))
    for (const file of [...filesIn(root, `labs/${id}`), ...attachmentsOf(root, id)]) add(root, file)
  for (const { file, root } of scenarios) add(root, file)
  return [...rootOf.keys()]
}

function referencesOf(root: string, path: string, bytes: Buffer): readonly string[] {
  if (!codeFile.test(path) && !/^slides\/.*\.(?:md|css)$/.test(path)) return []
  return (bytes.toString().match(relativePath) ?? []).flatMap((reference) => {
    const target = posix.join(posix.dirname(path), reference)
    if (/^(?:\.|node_modules\/)/.test(target)) return []
    return importCandidates(target).find((each) => statOf(join(root, each))?.isFile() === true) ?? []
  })
}

/** Several bundles import the manifests, but `--no-answers` can only remove hints from the practice page. */
function separateHints(files: Map<string, Buffer>): void {
  for (const [path, original] of files) {
    if (!/^labs\/[^/]+\/manifest\.json$/.test(path)) continue
    const manifest = JSON.parse(decodeText(original, path).text) as Manifest
    if (!manifest.tasks.some(({ hints }) => hints)) continue
    const tasks = manifest.tasks.map((task) => ({ ...task, hints: undefined }))
    files.set(`labs/${manifest.id}/${manifestWithHints}`, original)
    files.set(path, Buffer.from(JSON.stringify({ ...manifest, tasks })))
  }
}

/** Builds are cached and published, so they must not depend on the user's own attempt at a lab. */
function restoreStarters(files: Map<string, Buffer>): void {
  for (const manifest of readPackagedManifests()) {
    for (const name of starterNames(manifest)) {
      const path = `labs/${manifest.id}/${name}`
      try {
        if (files.has(path)) files.set(path, Buffer.from(starterText(manifest, name)))
      } catch (error) {
        // The builds verify each starter's hash, and only those that need the starter report it as missing.
        if (!(error instanceof ExecutionError)) throw error
      }
    }
  }
}

/** Lists the files under a path, which may itself be a file, without dependencies, build outputs, and hidden files. */
function filesIn(root: string, path: string): readonly string[] {
  const stats = statOf(join(root, path))
  if (stats === undefined || /^(?:\..*|node_modules|dist|target)$/.test(posix.basename(path))) return []
  // Editing a lab's tests or the message board must not cause a rebuild.
  if (isTestFile(path) || path === messageBoard.dir) return []
  if (!stats.isDirectory()) return stats.isFile() ? [path] : []
  return namesIn(join(root, path)).flatMap((name) => filesIn(root, `${path}/${name}`))
}

function statOf(path: string): ReturnType<typeof statSync> {
  try {
    return statSync(path)
  } catch {
    return undefined // Text that only looks like a path can fail in many ways.
  }
}
