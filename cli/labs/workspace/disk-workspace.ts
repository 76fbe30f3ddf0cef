import { createHash } from 'node:crypto'
import { accessSync, constants, existsSync, readFileSync, realpathSync } from 'node:fs'
import { join, sep } from 'node:path'
import { readPassedInBrowser, saveBrowserProgress } from '../../../course/labs/browser-progress.ts'
import { messageOf } from '../../../shared/contain.ts'
import { decodeText } from '../../../shared/decode-text.ts'
import { readText } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import type { LabSnapshot, LabWorkspace, LabWrite, WriteResult } from '../../../stage/protocol/lab-workspace.ts'
import { labsFolder, manifestFiles } from '../../grading/lab/lab-folders.ts'
import { findManifest, type Manifest } from '../../grading/lab/manifest.ts'
import { saveStarters } from '../../grading/lab/starter.ts'
import { languageNames } from '../../grading/languages/language.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { labLanguage } from '../languages/lab-language.ts'
import { ProgressFile } from '../progress.ts'
import { backUp } from '../reset-lab.ts'

const byteOrderMark = '\uFEFF'

/** Gives the practice site the student's progress, and the files that each lab's manifest lists. */
export class DiskWorkspace implements LabWorkspace {
  readonly id = digest(existsSync(workspaceRoot) ? realpathSync(workspaceRoot) : workspaceRoot)
  readonly #progress = new ProgressFile()
  readonly #manifests = new Map<string, Manifest>()

  async read(labs: readonly string[]): Promise<LabSnapshot[]> {
    return labs.map((lab) => this.#snapshot(lab))
  }

  async write(change: LabWrite): Promise<WriteResult> {
    const current = this.#snapshot(change.lab)
    if (current.kind !== 'linked' || current.revision !== change.revision) return { kind: 'outdated' }
    try {
      this.#apply(change)
      return { kind: 'written' }
    } catch (error) {
      return { kind: 'failed', reason: messageOf(error) }
    }
  }

  #manifest(lab: string): Manifest | undefined {
    if (!this.#manifests.has(lab) && manifestFiles().has(lab)) this.#manifests.set(lab, findManifest(lab))
    return this.#manifests.get(lab)
  }

  #snapshot(lab: string): LabSnapshot {
    try {
      const manifest = this.#manifest(lab)
      if (manifest === undefined || !existsSync(join(labsFolder, lab))) return { kind: 'absent' }
      const language = labLanguage(manifest)
      if (language !== 'ts') return { kind: 'other-language', language: languageNames[language] }
      const { passed, hints, guesses } = this.#progress.of(lab)
      const work = { files: readFiles(manifest), passed, hints, guesses }
      return { kind: 'linked', revision: digest(JSON.stringify(work)), work }
    } catch (error) {
      return { kind: 'failed', reason: messageOf(error) }
    }
  }

  #apply({ lab, work, needsBackup }: LabWrite): void {
    const manifest = this.#manifest(lab)!
    const { files, passed, hints, guesses = {} } = work
    const writes = Object.entries(files).map(([name, text]) => ({ path: resolveFile(manifest, name), text }))
    saveStarters(manifest)
    if (needsBackup) backUp(lab, Object.keys(files))
    for (const { path, text } of writes) writeInSameStyle(path, text)
    const knownPassed = manifest.tasks.map(({ id }) => id).filter((id) => passed.includes(id))
    this.#progress.update(lab, (before) => ({ ...before, passed: knownPassed, hints, guesses }))
    // The browser no longer has its own copy of this lab, so it has no results of its own either.
    if (readPassedInBrowser(workspaceRoot)[lab]?.length) saveBrowserProgress(workspaceRoot, lab, [])
  }
}

function readFiles(manifest: Manifest): Record<string, string> {
  const files: Record<string, string> = {}
  for (const name of manifest.files) {
    const path = resolveFile(manifest, name)
    if (existsSync(path)) files[name] = readText(path).replaceAll(/\r\n?/g, '\n')
  }
  return files
}

/** Throws unless the manifest lists the file, and it's really inside the lab's directory. */
function resolveFile({ id, files }: Manifest, name: string): string {
  if (!files.includes(name)) throw new Error(`"${name}" isn't a file of this lab.`)
  const directory = realpathSync(join(labsFolder, id))
  const path = join(directory, name)
  const target = existsSync(path) ? realpathSync(path) : path
  if (!target.startsWith(directory + sep)) throw new Error(`${name} links to a file outside the lab's directory.`)
  return target
}

/** Keeps the file's line endings and UTF-8 byte order mark, so that a diff shows only the student's edit. */
function writeInSameStyle(path: string, text: string): void {
  if (!existsSync(path)) return writeAtomically(path, text)
  accessSync(path, constants.W_OK) // A rename would replace even a read-only file.
  const previous = readFileSync(path)
  const prefix = previous.toString().startsWith(byteOrderMark) ? byteOrderMark : ''
  const lineEnding = decodeText(previous).text.includes('\r\n') ? '\r\n' : '\n'
  writeAtomically(path, prefix + text.replaceAll(/\r\n?|\n/g, lineEnding))
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}
