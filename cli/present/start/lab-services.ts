import type { StageOptions } from '../../../stage/stage-options.ts'
import { gameLabs } from '../../simulate/arena/game-labs.ts'
import type { WorkerPool } from '../workers/worker-pool.ts'
import { starterCodeOf } from './starter-code.ts'

/** A full room's 20 matches can take minutes. */
const arenaTimeoutMs = 1_800_000

/** Returns the server's options that build or run a lab's code. */
export function labServices(workers: WorkerPool) {
  return {
    starterCode: starterCodeOf,
    bundleFile: async (...args) => await (await import('./compile-for-slide.ts')).buildForSlide(...args),
    buildUpload: (lab, files, context) => workers.run('buildUpload', [lab, files], context),
    previewCode: (lab, files, context) => workers.run('previewCode', [lab, files], context),
    findExample: (lab, failure, context) => workers.run('findExample', [lab, failure], context),
    scoreSubmission: (version, context) => workers.run('scoreSubmission', [version], context),
    arena: {
      labs: gameLabs().map(({ id }) => id),
      play: (lab, players, seeds, context) =>
        workers.run('playUploads', [lab, players, seeds], context, arenaTimeoutMs),
    },
  } satisfies Partial<StageOptions>
}
