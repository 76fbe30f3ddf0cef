/** Chooses the files of an author's module that students get, and keeps the solutions out of them. */
import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, posix, relative, sep } from 'node:path'
import { decodeText } from '../../../shared/decode-text.ts'
import { fileKinds } from '../../../shared/file-limits.ts'
import { entriesIn, isFile } from '../../../shared/list-files.ts'
import { readBytes, readText } from '../../../shared/read-text.ts'
import { foldersOf, placeholderDir } from '../../grading/lab/lab-folders.ts'
import { readPackagedManifests, starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { generateStarter } from '../starter/generate-starter.ts'
import { withoutMarkers } from '../starter/markers.ts'
import { labFiles } from './workspace-files.ts'

/** File contents by path, relative to the module's root and with forward slashes. */
export type ModuleFiles = Map<string, string | Uint8Array>

export interface LabSources {
  /** The solution's files by path, with their markers. */
  readonly solution: ReadonlyMap<string, string>
  readonly starter: readonly string[]
}

export interface Selection {
  readonly includesSlides: boolean
  /** Copies the files as they are, including any solution that they import. */
  readonly includesSolutions: boolean
  /** Leaves out the comments in Markdown, which are speaker notes, and the files that only they refer to. */
  readonly omitsNotes?: boolean
}

const placeholderNote = (lab: string): string =>
  `// This copy of the starter stands in for the reference solution. Don't edit it: your code goes in labs/${lab}.\n`

const excludedName = /^\.|^(?:node_modules|dist|coverage)$|\.(?:test\.ts|log|tsbuildinfo)$/
const textFile = /\.(?:[cm]?[jt]sx?|vue|md|css|html|json|txt)$/
/** A relative path in an import, a link, or a Slidev snippet, where `@/` is the deck's directory. */
const relativePath = /(?<![\w./-])(?:@\/|\.\.?\/)[^\s'"`()<>{}#?*]+/g

/** Returns the files of these labs, which must share a root, and every file of that root that they refer to. */
export function moduleFiles(manifests: readonly Manifest[], selection: Selection): ModuleFiles {
  return addCheckFiles(new Map(manifests.flatMap(labFiles)), manifests, selection)
}

/** Adds the labs' checks, their scenarios, any slides, and whatever those refer to. */
export function addCheckFiles(files: ModuleFiles, manifests: readonly Manifest[], selection: Selection): ModuleFiles {
  const { includesSlides, includesSolutions } = selection
  const { root } = foldersOf(manifests[0]!.id)
  const placeholders = includesSolutions ? new Map<string, Placeholder>() : placeholdersIn(root)
  const scenarios = filesIn(root, 'scenarios').filter((path) => /^scenarios\/[^/]+\.ts$/.test(path))
  const pending = new Set(
    manifests.flatMap(({ id, module, scenario }) => [
      ...filesIn(root, `labs/${id}/contract`),
      ...scenarios.filter((path) => path === `scenarios/${scenario}.ts`),
      ...(includesSlides ? filesIn(root, `slides/${module}`) : []),
    ]),
  )
  // A set's iterator also visits the entries that we add along the way.
  for (const path of pending) {
    if (files.has(path)) continue
    const placeholder = placeholders.get(path)
    const content = placeholder?.read() ?? readContent(root, path, selection)
    const destination = placeholder?.path ?? path
    if (typeof content !== 'string') {
      files.set(path, content)
      continue
    }
    const redirected = content.replace(relativePath, (reference) => {
      const target = resolveReference(root, path, reference)
      if (target === undefined) return reference
      // A link to a solution or to another lab isn't a reason to hand it out.
      const isPrivate = /^(?:solutions|labs)\//.test(target) && !/^labs\/[^/]+\/contract\//.test(target)
      if (!isPrivate || placeholders.has(target) || includesSolutions) pending.add(target)
      const moved = placeholders.get(target)?.path
      return moved === undefined
        ? reference
        : `./${posix.relative(posix.dirname(destination), moved)}`.replace('./../', '../')
    })
    files.set(destination, redirected)
    for (const scenario of scenarios) if (namesScenario(content, posix.basename(scenario, '.ts'))) pending.add(scenario)
  }
  return files
}

/** The labs that a root defines, whether or not students get them now. */
export function labsIn(root: string): Manifest[] {
  return readPackagedManifests().filter(({ id }) => foldersOf(id).root === root)
}

/** Returns a lab's starter, and those files of its solution that exist. A class repository has none. */
export function labSources(lab: Manifest): LabSources {
  const { root, solution } = foldersOf(lab.id)
  const files = lab.files.map((file) => join(solution, file)).filter(existsSync)
  return {
    solution: new Map(files.map((file) => [relative(root, file).replaceAll(sep, '/'), readText(file)])),
    starter: lab.files.filter((file) => file in lab.starter).map((file) => starterText(lab, file)),
  }
}

interface Placeholder {
  readonly path: string
  readonly read: () => string
}

/** The main file gets another name, so that `class grade` can't mistake its placeholder for a student's work. */
function placeholdersIn(root: string): Map<string, Placeholder> {
  return new Map(
    labsIn(root).flatMap((lab) =>
      starterNames(lab).map((file, index): [string, Placeholder] => [
        `solutions/${lab.id}/${file}`,
        {
          path: `${placeholderDir}/${lab.id}/${index === 0 ? 'placeholder.ts' : file}`,
          read: () => (file.endsWith('.json') ? '' : placeholderNote(lab.id)) + starterText(lab, file),
        },
      ]),
    ),
  )
}

function readContent(root: string, path: string, { includesSolutions, omitsNotes }: Selection): string | Uint8Array {
  const bytes = readBytes(join(root, path), fileKinds.asset)
  if (!textFile.test(path)) return bytes
  const { text } = decodeText(bytes, path)
  const shown = includesSolutions ? withoutMarkers(text) : (generateStarter(text, path) ?? text)
  return omitsNotes && path.endsWith('.md') ? shown.replaceAll(/<!--[^]*?-->/g, '') : shown
}

function namesScenario(text: string, id: string): boolean {
  return [...text.matchAll(/(?:\bscenario['"]?\s*[:=]\s*['"]*|peerlab:|playground\/)([a-z\d-]+)/g)].some(
    ([, name]) => name === id,
  )
}

/** Returns the file that a reference points to, or undefined if it's not a file of the module. */
export function resolveReference(root: string, from: string, reference: string): string | undefined {
  const base = reference.startsWith('@/')
    ? join(root, ...from.split('/').slice(0, 2), reference.slice(2))
    : join(root, dirname(from), reference)
  const file = [base, base.replace(/\.([cm]?)js$/, '.$1ts'), `${base}.ts`, `${base}.js`, join(base, 'index.ts')].find(
    isFile,
  )
  if (file === undefined) return undefined
  // Follow symbolic links, so that a link to a solution is treated like the solution itself.
  const path = relative(realpathSync(root), realpathSync(file)).split(sep)
  const isWorkspaceFile = path.length === 1 && !/\.[cm]?[jt]s$/.test(file)
  return isWorkspaceFile || path.some((name) => excludedName.test(name)) ? undefined : path.join('/')
}

/** Lists the regular files under a directory, without dotfiles, tests, and build output. */
export function filesIn(root: string, folder: string): string[] {
  return entriesIn(join(root, folder)).flatMap((entry) => {
    if (excludedName.test(entry.name)) return []
    const path = posix.join(folder, entry.name)
    if (entry.isDirectory()) return filesIn(root, path)
    return entry.isFile() ? [path] : []
  })
}
