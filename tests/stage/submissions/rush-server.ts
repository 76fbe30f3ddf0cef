/** A shared server without slides, for the rush test and its benchmark. `startServer()` runs it as a child process. */
import '../../../cli/present/start/end-with-parent.ts'
import { open, type FileHandle } from 'node:fs/promises'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { labServices } from '../../../cli/present/start/lab-services.ts'
import { WorkerPool } from '../../../cli/present/workers/worker-pool.ts'
import { Store } from '../../../stage/session/store.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import { SubmissionLog } from '../../../stage/submissions/submission-log.ts'
import type { ServerOptions } from './rush-client.ts'

const { workspace, sessionFile, scorer, disk, port, key } = JSON.parse(process.argv[2]!) as ServerOptions & {
  readonly port: number
  readonly key: string
}

/** Never settles. It's shared so that its waiters, and the files that they have open, aren't garbage collected. */
const forever = new Promise<never>(() => {})
const block = (event: string) => (): Promise<never> => {
  process.send!(event)
  return forever
}
const unused = (): Promise<never> => Promise.reject(new Error('This server only takes submissions.'))

const workers = new WorkerPool()

if (disk === 'stalled') {
  await using file = await open(import.meta.filename)
  const prototype = Object.getPrototypeOf(file) as FileHandle
  prototype.sync = block('syncing')
}

const server = new StageServer({
  decks: unused,
  phone: unused,
  practice: unused,
  embed: unused,
  read: unused,
  record: unused,
  runLive: unused,
  bundleFile: unused,
  buildUpload: unused,
  labs: new Map(readManifests().map((lab) => [lab.id, lab])),
  scoreSubmission: scorer === 'sandbox' ? labServices(workers).scoreSubmission : block('scoring'),
  store: () => new Store(sessionFile),
  submissions: () => new SubmissionLog(`${sessionFile}.submissions`),
  workspace,
  port,
  entry: 'slides.md',
  shared: { key, host: () => '127.0.0.1' },
})
async function stop(): Promise<void> {
  await Promise.all([server.close(), workers.close()])
  process.exit()
}
process.once('SIGTERM', () => void stop())
// Ctrl+C reaches the whole process group, but the benchmark still has to finish its measurements.
process.on('SIGINT', () => {})
await server.listen()
process.send!('listening')
