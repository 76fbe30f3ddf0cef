import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { includesMessageBoard, messageBoard } from '../../../course/labs/message-board.ts'
import { readText } from '../../../shared/read-text.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { contractFile } from '../../grading/programs/programs.ts'
import { contentId, type FileHistory } from '../../labs/workspace/sync-files.ts'
import { workspaceFiles } from '../../labs/workspace/workspace-files.ts'
import { readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { readPackedManifest, writeManifest } from '../packed-manifest.ts'
import { treeSettings } from '../../shared/npm-environment.js'
import { projectRoot } from '../../shared/project.ts'
import { npmPack } from '../../shared/run-npm.ts'
import { removeAnswers } from '../../labs/withhold-answers.ts'

/**
 * Returns the files for a class repository that's created from an installed package: the labs and the package itself.
 *
 * @param history The files that Peerlab wrote in earlier runs. It's empty for a new repository.
 */
export function packagedFiles(
  manifests: readonly Manifest[],
  tarball: Uint8Array,
  history: FileHistory,
): [path: string, content: string | Uint8Array][] {
  const name = tarballName(tarball, history)
  const manifest = {
    private: true,
    type: 'module',
    // This field must not be last, because npm appends a student's devDependencies, and git can't merge changes to
    // adjacent lines.
    dependencies: { peerlab: `file:${name}` },
    scripts: {
      postinstall: 'peerlab init',
      start: 'peerlab start',
      practice: 'peerlab practice',
      test: 'peerlab grade',
    },
  }
  return [
    ...workspaceFiles(manifests, manifests, join(projectRoot, '..', '..')),
    [name, tarball],
    ['.npmrc', `${treeSettings.join('\n')}\n`],
    ['package.json', `${JSON.stringify(manifest, null, 2)}\n`],
  ]
}

/** Packs this package without the solutions, the other labs, and the key. */
export function packForStudents(
  manifests: readonly Manifest[],
  keyFile: string,
  { answers }: { readonly answers: boolean },
): Uint8Array {
  const isIncluded = ({ id }: Manifest): boolean => manifests.some((each) => each.id === id)
  const others = readPackagedManifests().filter((each) => !isIncluded(each))
  const otherLabPaths = others.flatMap(({ id }) => [`labs/${id}`, `stage/dist/grader/${contractFile(id)}`])
  // Instructors may assign the lab from the module template, the tutorial, or the example incident.
  const solutions = [
    'solutions',
    'cli/setup/init/new-module/solutions',
    'docs/module-tutorial.md',
    'docs/examples/incident/solutions',
  ]
  const project = includesMessageBoard(manifests) ? [] : [messageBoard.dir]
  const excluded = [...solutions, ...otherLabPaths, ...project].map((path) => join(projectRoot, path))
  using dir = createTempFolder('class')
  const copy = join(dir.path, 'package')
  copyDirectory(projectRoot, copy, { filter: (path) => path !== keyFile && !excluded.includes(path) })
  if (!answers) removeAnswers(copy)
  writeManifest(copy, readPackedManifest(copy))
  return npmPack(copy)
}

export function isTarball(path: string): boolean {
  return /^peerlab(?:-[\da-f]{8})?\.tgz$/.test(path)
}

/** The text of a repository's package.json, with Peerlab's entry pointing to this tarball. Throws if it has no entry. */
export function withTarball(dir: string, name: string): string {
  const file = join(dir, 'package.json')
  const text = existsSync(file) ? readText(file) : ''
  const entry = /(?<="peerlab"\s*:\s*")file:[^"]*/
  if (entry.test(text)) return text.replace(entry, `file:${name}`)
  throw new ExecutionError(
    `${file} doesn't install Peerlab from a tarball, so students wouldn't get the update.`,
    'Add "peerlab": "file:peerlab.tgz" to its dependencies, and run this command again.',
  )
}

/** `npm install` ignores a modified tarball unless its file name also changes. */
function tarballName(tarball: Uint8Array, history: FileHistory): string {
  const id = contentId(tarball)
  const isOriginal = history.size === 0 || history.get('peerlab.tgz')?.includes(id) === true
  return isOriginal ? 'peerlab.tgz' : `peerlab-${id.slice(0, 8)}.tgz`
}
