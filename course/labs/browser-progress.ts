/**
 * Stores the tasks that pass on the practice site in labs that it doesn't sync, such as one that the student does in
 * Rust. The browser then has its own copy of the code, so its results are kept apart from those of the files in `labs/`.
 */
import { join } from 'node:path'
import * as v from 'valibot'
import { readText } from '../../shared/read-text.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'

const schema = v.record(v.string(), v.array(v.string()))
const fileIn = (workspace: string): string => join(workspace, '.peerlab', 'browser-progress.json')

/** Returns the passing tasks by lab. A missing or corrupt file has none, since the browser holds the original. */
export function readPassedInBrowser(workspace: string): Readonly<Record<string, readonly string[]>> {
  try {
    return v.parse(schema, JSON.parse(readText(fileIn(workspace))))
  } catch {
    return {}
  }
}

export function saveBrowserProgress(workspace: string, lab: string, passed: readonly string[]): void {
  writeAtomically(fileIn(workspace), JSON.stringify({ ...readPassedInBrowser(workspace), [lab]: passed }))
}
