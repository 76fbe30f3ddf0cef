/** Helpers that run code in a real sandbox, which is disposed of when the test finishes. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { Subject } from '@peerlab/engine/judging'
import { onTestFinished } from 'vitest'
import { graderPrograms } from '../../../cli/grading/programs/programs.ts'
import { createSandboxCaller, type Connection } from '../../../cli/grading/sandbox/connection.ts'
import { RemoteSubject } from '../../../cli/grading/sandbox/remote-subject.ts'
import { hasNamedPipes, Sandbox } from '../../../cli/grading/sandbox/sandbox.ts'
import { bundleScript } from '../../../compiler/labs/bundle.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** The console output of the most recent sandbox. */
export let printed = ''

export async function isolated(dir: string, file: string, usePipes = hasNamedPipes()): Promise<Subject> {
  const { code, map } = await bundleScript(dir, file)
  printed = ''
  return new RemoteSubject({
    callSandbox: createSandboxCaller(await startSandbox(code, usePipes)),
    sourceMap: map,
    onPrint: (text) => (printed += text),
  })
}

export const isolatedSource = (source: string): Promise<Subject> => isolated(folderWith('lab.ts', source), 'lab.ts')

export function folderWith(file: string, source: string): string {
  const dir = createTempDir()
  writeFileSync(join(dir, file), source)
  return dir
}

async function startSandbox(code: string, usePipes: boolean): Promise<Connection> {
  const files = (await graderPrograms()).sandbox
  if (usePipes) {
    const sandbox = new Sandbox(files, code)
    onTestFinished(async () => void (await sandbox.dispose()))
    return sandbox.connection
  }
  const thread = new Worker(new URL('bridge-thread.ts', import.meta.url), { workerData: { files, code }, execArgv: [] })
  const [connection] = await once(thread, 'message')
  onTestFinished(async () => {
    thread.postMessage('dispose')
    await once(thread, 'exit')
  })
  return connection
}
