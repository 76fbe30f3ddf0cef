import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { entriesIn } from '../../../shared/list-files.ts'
import { attachmentsOf } from '../../../course/labs/attachments.ts'
import { directoriesFor } from '../../../shared/directories.ts'
import { readText } from '../../../shared/read-text.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import type { CompiledLanguage } from '../../grading/languages/index.ts'
import { withoutAnswers } from '../../labs/withhold-answers.ts'
import { projectRoot } from '../../shared/project.ts'
import { graderPackage } from './grader-lock.ts'
import { toolchainsFile, toolchainsScript } from './toolchains-script.ts'

/** A file in an exported package. Package paths use forward slashes on every OS. */
export interface PackageFile {
  readonly data: Uint8Array
  readonly isExecutable: boolean
  /** Whether only the file's owner may read it. */
  readonly isPrivate?: boolean
}

export type PackageFiles = Map<string, PackageFile>

export function textFile(text: string, isExecutable = false): PackageFile {
  return { data: new TextEncoder().encode(text), isExecutable }
}

/** Machine-specific files, and files that only Peerlab's developers need. */
const excluded = /^(?:\.|node_modules$|dist$|target$|coverage$|new-module$)|\.test\.ts$|\.tsbuildinfo$|\.log$/

/** A lab to export. */
export interface GraderLab extends Manifest {
  /** The checks of an author's lab come as one bundle, which the grader treats like built-in checks. */
  readonly bundledChecks?: string | undefined
  /** The languages that the grader installs a compiler for. If it's defined, it isn't empty. */
  readonly compilers?: readonly CompiledLanguage[] | undefined
}

/**
 * Returns the files needed to grade one lab, under `folder`: the CLI, the engine, the lab's checks, manifest, and
 * starters, and a lock file for their dependencies. Slides, solutions, and other labs are excluded, and the platform
 * supplies the student's code.
 */
export function graderFiles(lab: GraderLab, folder: string): PackageFiles {
  const { id, bundledChecks, compilers } = lab
  const files: PackageFiles = new Map()
  for (const directory of directoriesFor('autograder'))
    addFolder(files, join(projectRoot, directory), `${folder}/${directory}`)
  const checksDir = `${folder}/labs/${id}/contract`
  if (bundledChecks === undefined) addFolder(files, join(foldersOf(id).source, 'contract'), checksDir)
  else files.set(`${checksDir}/index.ts`, textFile(bundledChecks))
  for (const file of ['LICENSE', 'tsconfig.json']) files.set(`${folder}/${file}`, read(join(projectRoot, file)))
  files.set(`${folder}/labs/${id}/manifest.json`, manifestFile(lab))
  // The grader recognizes unedited files by their starters, and uses them for the files that a student leaves out.
  for (const file of Object.keys({ ...lab.starter }))
    files.set(`${folder}/labs/${id}/${file}`, textFile(starterText(lab, file)))
  for (const [file, content] of Object.entries(graderPackage())) {
    files.set(`${folder}/${file}`, textFile(`${JSON.stringify(content, null, 2)}\n`))
  }
  if (compilers !== undefined) files.set(`${folder}/${toolchainsFile}`, textFile(toolchainsScript(lab)))
  // Grading needs no answers, and on some platforms, students can read the autograder.
  for (const [path, file] of files)
    files.set(path, { ...file, data: Buffer.from(withoutAnswers(posix.relative(folder, path), file.data)) })
  return files
}

/** Returns the lab's README, with the attachments from the lab's directory, and its starter code. */
export function starterFiles(manifest: Manifest, folder: string): PackageFiles {
  const { root, source } = foldersOf(manifest.id)
  const attachments = attachmentsOf(root, manifest.id).map((path) => posix.relative(`labs/${manifest.id}`, path))
  const documents = ['README.md', ...attachments.filter((file) => !file.startsWith('../'))]
  return new Map([
    ...documents.map((file) => [`${folder}/${file}`, read(join(source, file))] as const),
    ...starterNames(manifest).map((file) => [`${folder}/${file}`, textFile(starterText(manifest, file))] as const),
  ])
}

/** The exported grader applies the revision that its manifest names. */
function manifestFile({ id, revision }: Manifest): PackageFile {
  const path = join(foldersOf(id).source, 'manifest.json')
  if (revision === undefined) return read(path)
  const manifest = JSON.parse(readText(path)) as Manifest
  return textFile(`${JSON.stringify({ ...manifest, revision }, null, 2)}\n`)
}

function addFolder(files: PackageFiles, from: string, to: string): void {
  const entries = entriesIn(from)
  for (const entry of entries.filter(({ name }) => !excluded.test(name))) {
    if (entry.isDirectory()) addFolder(files, join(from, entry.name), `${to}/${entry.name}`)
    else if (entry.isFile()) files.set(`${to}/${entry.name}`, read(join(from, entry.name)))
  }
}

function read(path: string): PackageFile {
  return { data: readFileSync(path), isExecutable: false }
}
