import { createHash } from 'node:crypto'
import { accessSync, constants, existsSync, realpathSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'
import { readPassedInBrowser, saveBrowserProgress } from '../../../course/labs/browser-progress.ts'
import { messageOf } from '../../../shared/contain.ts'
import { isUtf8 } from '../../../shared/decode-text.ts'
import { readBytes } from '../../../shared/read-text.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { hashFile } from '../../../course/labs/hash-file.ts'
import { readHelpers } from '../../../course/labs/lab-directory.ts'
import { isHelperPath } from '../../../course/labs/submission/helper-files.ts'
import type {
  FileReplacement,
  LabSnapshot,
  LabWorkspace,
  LabWrite,
  SharedWork,
  WriteResult,
} from '../../../stage/protocol/lab-workspace.ts'
import { labsFolder, manifestFiles } from '../../grading/lab/lab-folders.ts'
import { findManifest, type Manifest } from '../../grading/lab/manifest.ts'
import { saveStarters } from '../../grading/lab/starter.ts'
import { languageNames } from '../../grading/languages/language.ts'
import { decodeLabFile } from '../../migrations/labs/mixed-encodings.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { labLanguage } from '../languages/lab-language.ts'
import { keepLanguage } from '../languages/use-language.ts'
import { currentDigest } from '../outdated.ts'
import { ProgressFile } from '../progress.ts'
import { backUp } from './back-up.ts'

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
    const manifest = this.#manifest(change.lab)!
    try {
      writeFiles(manifest, change.work.files, change)
    } catch (error) {
      return { kind: 'failed', reason: messageOf(error) }
    }
    try {
      this.#saveProgress(manifest, change.work, current.work.passed)
      return { kind: 'written' }
    } catch (error) {
      return { kind: 'written', progressError: messageOf(error) }
    }
  }

  async replace(change: FileReplacement): Promise<WriteResult> {
    const current = this.#snapshot(change.lab)
    if (current.kind !== 'linked') return { kind: 'outdated' }
    const edits = Object.entries(change.files).filter(([name, text]) => {
      if (!Object.hasOwn(current.work.files, name)) return false
      const onDisk = current.work.files[name]!
      return onDisk !== text && change.expectedHashes.includes(hashFile(name, onDisk))
    })
    if (edits.length === 0) return { kind: 'outdated' }
    try {
      writeFiles(this.#manifest(change.lab)!, Object.fromEntries(edits), change)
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
      const { passed, digests, hints, guesses } = this.#progress.of(lab)
      const { files, legacyEncoded } = readFiles(manifest)
      const work = { files, passed, digests, hints, guesses }
      const helpers = readHelpers(join(labsFolder, lab), manifest)
      return { kind: 'linked', revision: digest(JSON.stringify(work)), work, helpers, legacyEncoded }
    } catch (error) {
      return { kind: 'failed', reason: messageOf(error) }
    }
  }

  #saveProgress(
    manifest: Manifest,
    { passed, digests, hints, guesses = {} }: SharedWork,
    shown: readonly string[],
  ): void {
    const { id: lab, tasks } = manifest
    // A snapshot of the starter hides the saved passes. They come back with their code, as when a reset is undone.
    const saved = this.#progress.saved(lab)
    const hidden = saved.passed.filter((id) => !shown.includes(id))
    const restored = hidden.filter((id) => saved.digests?.[id] === currentDigest(manifest))
    const knownPassed = tasks.map(({ id }) => id).filter((id) => passed.includes(id) || restored.includes(id))
    this.#progress.update(lab, (before) => ({
      ...before,
      passed: knownPassed,
      digests: digests ? { ...before.digests, ...digests } : before.digests,
      hints,
      guesses,
    }))
    // The browser no longer has its own copy of this lab, so it has no results of its own either.
    if (readPassedInBrowser(workspaceRoot)[lab]?.length) saveBrowserProgress(workspaceRoot, lab, [])
  }
}

function readFiles(manifest: Manifest): { files: Record<string, string>; legacyEncoded: string[] } {
  const files: Record<string, string> = {}
  const legacyEncoded: string[] = []
  for (const name of manifest.files) {
    const path = resolveFile(manifest, name)
    if (!existsSync(path)) continue
    const { text, encoding } = decodeLabFile(readBytes(path), name)
    files[name] = withLineFeeds(text)
    if (!encoding.startsWith('utf-')) legacyEncoded.push(name)
  }
  return { files, legacyEncoded }
}

/** Saves the changed files as UTF-8. Checks every file before it backs up or writes any of them. */
function writeFiles(
  manifest: Manifest,
  files: SharedWork['files'],
  { needsBackup }: Pick<LabWrite, 'needsBackup'>,
): void {
  const edits = Object.entries(files).flatMap(([name, text]) => {
    const path = resolveFile(manifest, name)
    if (!existsSync(path)) return { path, text, isLossy: false }
    accessSync(path, constants.W_OK) // A rename would replace even a read-only file.
    const bytes = readBytes(path)
    const previous = decodeLabFile(bytes, name).text
    if (withLineFeeds(previous) === withLineFeeds(text)) return []
    const mark = getBOMEncoding(bytes) === null ? '' : '\uFEFF'
    const lineEnding = previous.includes('\r\n') ? '\r\n' : '\n'
    // The page may have shown a code page's letters wrongly, and may never have seen a helper that it replaces. In
    // either case, its History can't be the backup.
    const isLossy = !isUtf8(bytes) || !manifest.files.includes(name)
    return { path, text: mark + withLineFeeds(text).replaceAll('\n', lineEnding), isLossy }
  })
  saveStarters(manifest)
  if (needsBackup || edits.some(({ isLossy }) => isLossy)) backUp(manifest.id, Object.keys(files))
  for (const { path, text } of edits) writeAtomically(path, text)
  keepLanguage(manifest, 'ts')
}

const withLineFeeds = (text: string): string => text.replaceAll(/\r\n?/g, '\n')

/** Throws unless the file is the lab's own or can be a helper, and it's really inside the lab's directory. */
function resolveFile({ id, files }: Manifest, name: string): string {
  if (!files.includes(name) && !isHelperPath(name)) throw new Error(`"${name}" isn't a file of this lab.`)
  const directory = realpathSync(join(labsFolder, id))
  const path = join(directory, name)
  const target = realPathOf(path)
  if (!target.startsWith(directory + sep)) throw new Error(`${name} links to a file outside the lab's directory.`)
  return target
}

/** Follows the links in the part of the path that exists. */
function realPathOf(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(realPathOf(dirname(path)), basename(path))
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}
