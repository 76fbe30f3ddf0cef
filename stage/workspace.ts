import { readdirSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { contain } from './contain.ts'
import { readLabCode, type BundleFile, type LabCode } from './lab-code.ts'
import { progressFileIn, readLabProgress } from './lab-progress.ts'
import { labCodePath, labEntry, progressEntry } from './messages.ts'
import type { Room } from './room.ts'
import { SavedFiles } from './saved-files.ts'

/** Between two looks at the files, in ms. */
const interval = 300

/** Tells the room whenever a lab's file or the student's progress has changed. Returns the end of it. */
export function watchWorkspace(workspace: string, room: Room): () => void {
  const seen = new Map<string, string>()
  const files = new SavedFiles()
  const look = contain('check the labs for changes', () => {
    const now = [
      [progressEntry, files.stateOf([progressFileIn(workspace)])] as const,
      ...labsIn(workspace).map((lab) => [labEntry(lab), files.stateOf(filesIn(join(workspace, 'labs', lab)))] as const),
    ]
    for (const [name, state] of now) {
      if (seen.get(name) === state) continue
      seen.set(name, state)
      room.say(name, name === progressEntry ? readLabProgress(workspace) : state)
    }
  })
  look()
  const timer = setInterval(look, interval).unref()
  return () => clearInterval(timer)
}

/**
 * Answers a request for a lab's code; false where it is for something else.
 *
 * @param shown the code that is shown in the place of the workspace's own
 * @param isGranted false leaves the request to the built site, which has the starter code
 */
export async function answerLabCode(
  { workspace, bundleFile }: { readonly workspace: string; readonly bundleFile: BundleFile },
  { url = '' }: IncomingMessage,
  response: ServerResponse,
  shown: (lab: string) => LabCode | undefined = () => undefined,
  isGranted: (lab: string) => boolean = () => true,
): Promise<boolean> {
  const lab = labsIn(workspace).find((id) => url === `/${labCodePath(id)}`)
  if (lab === undefined || !isGranted(lab)) return false
  const code = shown(lab) ?? (await readLabCode(workspace, lab, bundleFile))
  response.writeHead(code === undefined ? 404 : 200, {
    'content-type': 'application/json',
    'cache-control': 'no-store',
  })
  response.end(JSON.stringify(code ?? null))
  return true
}

export function labsIn(workspace: string): readonly string[] {
  return entriesOf(join(workspace, 'labs'))
}

function filesIn(folder: string): readonly string[] {
  return entriesOf(folder)
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(folder, name))
}

function entriesOf(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}
