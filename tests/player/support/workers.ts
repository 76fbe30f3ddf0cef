import type * as IdleWorker from '../../../slides/theme/player/idle-worker.ts'
import type * as Client from '../../../slides/theme/player/run-client.ts'
import { load } from './load.ts'
import { FakeWorker, stopTime } from './page.ts'

/** The runs of a new page, with all workers that it starts, and the lab of each. */
export async function pageWithWorkers() {
  stopTime()
  const workers: (FakeWorker & { readonly lab: string | undefined })[] = []
  const start = (lab?: string): FakeWorker => workers[workers.push(Object.assign(new FakeWorker(), { lab })) - 1]!
  const idle = await load<typeof IdleWorker>('theme/player/idle-worker.ts', {
    './run-place.ts': { startWorker: start, startLabWorker: start },
  })
  const client = await load<typeof Client>('theme/player/run-client.ts', { './idle-worker.ts': idle })
  return { workers, idle, client }
}
