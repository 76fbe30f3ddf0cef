/**
 * Lays the modules of packages and the workspace over a copy of Peerlab's sources. The result has the layout of a clone,
 * so the same builds work on it. The copy also takes the sources out of node_modules, where Vite wouldn't process them.
 */
import { createHash } from 'node:crypto'
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { removeFolder } from '../../shared/remove-folder.ts'
import { dependenciesOf, findPackage, pageDependencies } from './build-tools.ts'
import { courseFiles, type CourseFiles } from './course-files.ts'

const courseTreeDir = join(workspaceRoot, '.peerlab', 'course')

/** Records which files we wrote, so that we can remove them once their sources are gone. */
const recordFile = join(courseTreeDir, 'written-files.json')

/** The packages that are only dev dependencies of ours, because they come with Slidev. */
const slidevPackages = [
  '@slidev/addon-drawing',
  '@slidev/client',
  '@slidev/parser',
  '@slidev/types',
  '@vitejs/plugin-vue',
  'typescript',
  'unplugin-icons',
  'vite',
  'vue-router',
]

/** Brings the course tree up to date and returns its directory. Unchanged files keep their modification times. */
export function assembleCourse(files: CourseFiles = courseFiles()): string {
  writeFiles(files)
  const declared = [...dependenciesOf(projectRoot), ...pageDependencies()]
  for (const name of new Set([...declared, ...slidevPackages]))
    link(name, name === '@peerlab/engine' ? join(courseTreeDir, 'engine') : findPackage(name))
  link('@peerlab/ui', join(courseTreeDir, 'ui'))
  return courseTreeDir
}

/** @param written the files of the previous call, which spares us from reading them again */
export function writeFiles(files: CourseFiles, written: CourseFiles = new Map()): void {
  const changed = [...files].filter(([path, bytes]) => written.get(path)?.equals(bytes) !== true)
  if (changed.length === 0 && written.size === files.size) return
  for (const path of readRecord()) if (!files.has(path)) rmSync(join(courseTreeDir, path), { force: true })
  for (const [path, bytes] of changed) {
    const target = join(courseTreeDir, path)
    if (existsSync(target) && readFileSync(target).equals(bytes)) continue
    mkdirSync(dirname(target), { recursive: true })
    writeFileSync(target, bytes)
  }
  writeFileSync(recordFile, JSON.stringify([...files.keys()]))
}

export function digestOfFiles(files: CourseFiles): string {
  const hash = createHash('sha256')
  for (const path of [...files.keys()].sort()) hash.update(`${path}\n`).update(files.get(path)!)
  return hash.digest('hex').slice(0, 16)
}

function readRecord(): readonly string[] {
  try {
    return (JSON.parse(readFileSync(recordFile, 'utf8')) as string[]).filter(
      (path) => !path.split(/[\\/]/).includes('..'),
    )
  } catch {
    return [] // The tree is new.
  }
}

/** Links a package into the tree, so that it resolves however the package manager has arranged node_modules. */
function link(name: string, target: string | undefined): void {
  const path = join(courseTreeDir, 'node_modules', name)
  if (target !== undefined && existsSync(path) && realpathSync(path) === realpathSync(target)) return
  const stats = lstatSync(path, { throwIfNoEntry: false })
  if (stats?.isSymbolicLink() === true) unlinkSync(path)
  else removeFolder(path) // Copying a workspace can turn links into directories.
  if (target === undefined) return
  mkdirSync(dirname(path), { recursive: true })
  symlinkSync(target, path, 'junction') // Unlike a symbolic link, a junction needs no privileges on Windows.
}
