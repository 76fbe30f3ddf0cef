import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CouldNotRun } from '../../shared/failure.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { projectRoot } from '../../shared/project.ts'
import { graderPackage } from './grader-lock.ts'

/** A file of a package. Paths have slashes on every system. */
export interface PackageFile {
  readonly data: Uint8Array
  readonly isExecutable: boolean
}

export type PackageFiles = Map<string, PackageFile>

/** A text as a file; scripts are executable. */
export function textFile(text: string, isExecutable = false): PackageFile {
  return { data: new TextEncoder().encode(text), isExecutable }
}

/** What else is in these folders belongs to one machine, or to those who write Peerlab. */
const leftOut = /^(?:\.|node_modules$|dist$|coverage$|new-module$)|\.test\.ts$|\.tsbuildinfo$|\.log$/

/**
 * What grades one lab, below `folder`: the command, the engine and the lab's contract, with the lock of just their packages.
 * No slides, no solutions, no wrong answers, and of the labs only what this one asks for: what students write comes from
 * the platform.
 */
export function graderFiles({ id }: Manifest, folder: string): PackageFiles {
  if (foldersOf(id).root !== projectRoot) {
    throw new CouldNotRun(
      `A grader for a platform can only have a lab of the course, and ${id} belongs to a module of its own.`,
      'Download the submissions from your platform, and grade them here: npx peerlab class grade --help',
    )
  }
  const files: PackageFiles = new Map()
  for (const room of ['cli', 'course/labs', 'course/scenarios', 'engine', 'shared', `labs/${id}/contract`])
    addFolder(files, join(projectRoot, room), `${folder}/${room}`)
  for (const file of ['LICENSE', 'tsconfig.json', 'course/engine-entries.ts'])
    files.set(`${folder}/${file}`, read(join(projectRoot, file)))
  files.set(`${folder}/labs/${id}/manifest.json`, read(join(foldersOf(id).source, 'manifest.json')))
  for (const [file, content] of Object.entries(graderPackage())) {
    files.set(`${folder}/${file}`, textFile(`${JSON.stringify(content, null, 2)}\n`))
  }
  return files
}

/** What students get: the task, and the files as they are before any work. */
export function starterFiles(manifest: Manifest, folder: string): PackageFiles {
  return new Map([
    [`${folder}/README.md`, read(join(foldersOf(manifest.id).source, 'README.md'))],
    ...starterNames(manifest).map((file) => [`${folder}/${file}`, textFile(starterText(manifest, file))] as const),
  ])
}

function addFolder(files: PackageFiles, from: string, to: string): void {
  const entries = readdirSync(from, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))
  for (const entry of entries.filter(({ name }) => !leftOut.test(name))) {
    if (entry.isDirectory()) addFolder(files, join(from, entry.name), `${to}/${entry.name}`)
    else if (entry.isFile()) files.set(`${to}/${entry.name}`, read(join(from, entry.name)))
  }
}

function read(path: string): PackageFile {
  return { data: readFileSync(path), isExecutable: false }
}
