import { readdirSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { isJunk } from '../../shared/junk-files.ts'
import { contain } from '../../shared/contain.ts'
import { readLabCode, type BundleFile, type LabCode } from '../../compiler/labs/lab-code.ts'
import { listImportedPaths } from '../../course/labs/lab-directory.ts'
import { progressFileIn, readLabProgress } from './lab-progress.ts'
import { isLabEdited } from './is-lab-edited.ts'
import { labEditedEntry } from '../protocol/lab-board.ts'
import { labCodePath, labEntry, progressEntry } from '../protocol/messages.ts'
import type { Room } from '../session/room.ts'
import { FileChangeDetector } from './saved-files.ts'

/** The pause between two polls, which leaves time for other work however slow the disk is. */
const pollPauseMs = 300

/** Polls the lab files and the progress file, and publishes any changes. Returns a function that stops polling. */
export function watchWorkspace(workspace: string, room: Room): () => void {
  const lastStates = new Map<string, string>()
  const files = new FileChangeDetector()
  const importedPaths = new Map<string, readonly string[]>()
  function stateOf(lab: string): string {
    const dir = join(workspace, 'labs', lab)
    const fingerprint = (): string => files.fingerprint([...filesIn(dir), ...(importedPaths.get(lab) ?? [])])
    const state = fingerprint()
    if (state === lastStates.get(labEntry(lab))) return state
    importedPaths.set(lab, listImportedPaths(dir))
    return fingerprint()
  }
  const poll = contain('check the labs for changes', () => {
    const labs = labsIn(workspace).map((lab) => [labEntry(lab), stateOf(lab), lab] as const)
    // An edit makes a lab's passes outdated.
    const progress = [files.fingerprint([progressFileIn(workspace)]), ...labs.map(([, state]) => state)].join()
    const current = [[progressEntry, progress, undefined] as const, ...labs]
    for (const [name, state, lab] of current) {
      if (lastStates.get(name) === state) continue
      lastStates.set(name, state)
      room.publishEntry<unknown>(name, lab === undefined ? readLabProgress(workspace) : state)
      if (lab !== undefined) room.publishEntry(labEditedEntry(lab), isLabEdited(workspace, lab) || null)
    }
  })
  let timer: NodeJS.Timeout
  function pollAndPause(): void {
    poll()
    timer = setTimeout(pollAndPause, pollPauseMs).unref()
  }
  pollAndPause()
  return () => clearTimeout(timer)
}

/** Serves a lab's current file, bundled. Returns false if the request isn't for one. */
export async function serveLabCode(
  { workspace, bundleFile }: { readonly workspace: string; readonly bundleFile: BundleFile },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<boolean> {
  const lab = requestedLab(workspace, request)
  if (lab !== undefined) sendLabCode(response, await readLabCode(workspace, lab, bundleFile))
  return lab !== undefined
}

/** Returns the lab whose code a request asks for, if the workspace has it. */
function requestedLab(workspace: string, { url = '' }: IncomingMessage): string | undefined {
  return labsIn(workspace).find((id) => url.split('?')[0] === `/${labCodePath(id)}`)
}

export function sendLabCode(response: ServerResponse, code: LabCode | undefined): void {
  const headers = { 'content-type': 'application/json', 'cache-control': 'no-store' }
  response.writeHead(code === undefined ? 404 : 200, headers).end(JSON.stringify(code ?? null))
}

export function labsIn(workspace: string): readonly string[] {
  return entriesOf(join(workspace, 'labs'))
}

/** Lists a lab's source files in every language, apart from helpers in subdirectories, and the file that selects the language. */
function filesIn(lab: string): readonly string[] {
  const names = entriesOf(lab)
  const sourcesIn = (folder: string, extension: string, recursive: boolean): string[] =>
    entriesOf(folder, recursive)
      .filter((name) => name.endsWith(extension))
      .map((name) => join(folder, name))
  return [
    ...names.filter((name) => name.endsWith('.ts') || name === 'language.txt').map((name) => join(lab, name)),
    // Rust modules can be in subdirectories, but Go code is a single package.
    ...(names.includes('rust') ? sourcesIn(join(lab, 'rust', 'src'), '.rs', true) : []),
    ...(names.includes('go') ? sourcesIn(join(lab, 'go'), '.go', false) : []),
  ]
}

function entriesOf(folder: string, recursive = false): readonly string[] {
  try {
    return readdirSync(folder, { recursive, encoding: 'utf8' }).filter((path) => !isJunk(path))
  } catch {
    return []
  }
}
