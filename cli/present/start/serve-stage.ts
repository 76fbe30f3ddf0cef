import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { recordingMaker } from '../../../recording/make-recordings.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import type { App, StageOptions } from '../../../stage/stage-options.ts'
import { readManifests } from '../../grading/lab/manifest.ts'
import { withElapsedTime } from '../../shared/batch/progress.ts'
import type { Context } from '../../shared/context.ts'
import { printFailure } from '../../shared/print-failure.ts'
import { isInstalled, offlinePackage, packedRuns, workspaceRoot } from '../../shared/project.ts'
import { requireBuildTools } from '../course-tree/build-tools.ts'
import { assembleCourse } from '../course-tree/course-tree.ts'
import type { SharedLabs } from '../plan/presentation.ts'
import { WorkerPool } from '../workers/worker-pool.ts'
import { AppBuilds, type Builder } from './app-builds.ts'
import {
  builtDecks,
  builtDemos,
  builtLocalBook,
  builtLocalStills,
  builtPhonePage,
  builtPractice,
  builtPracticeWithoutAnswers,
  showsBuildStatus,
} from './build-decks.ts'
import { labServices } from './lab-services.ts'
import { answerWhileBuilding, appNames } from './progress-page.ts'
import { warnAboutProxy } from './share.ts'
import { surviveErrors } from './survive-errors.ts'

export type ServeOptions = Pick<
  StageOptions,
  | 'port'
  | 'shows'
  | 'page'
  | 'handout'
  | 'entry'
  | 'shared'
  | 'siteUrl'
  | 'store'
  | 'submissions'
  | 'scenario'
  | 'offeredPlans'
  | 'resumedPlan'
  | 'labWorkspace'
> & {
  /** The IDs of the authors' modules and labs that the slides must have. With none, the built-in decks are served. */
  readonly added?: readonly string[] | undefined
  /** The labs that participants can fetch. */
  readonly sharedLabs?: SharedLabs | undefined
  /** If it's false, the hints have no answers, and there's no offline package, which has the solutions. Default: true. */
  readonly answers?: boolean
  /** The app that the user will open first (default: the decks). The others are built on their first request. */
  readonly opens?: 'decks' | 'practice'
  /** Printed if the slides have to be built first. */
  readonly buildMessage?: string | undefined
  /**
   * If it's set, the server starts at once, and browsers see each build's progress. Otherwise it starts only once the
   * first app has been built, which suits a script that drives a browser.
   */
  readonly progress?: {
    /** False for `--no-open`. */
    readonly open: boolean
  }
  /** The apps to build at low priority once the first one is ready, in order. */
  readonly buildsNext?: readonly App[]
}

/** Gives the first page time to load before the background builds start. */
const backgroundDelayMs = 5000

/** Serves the built decks until `work` finishes or the user presses Ctrl+C. */
export async function withStageServer(
  context: Context,
  {
    added = [],
    answers = true,
    opens = 'decks',
    buildMessage,
    progress,
    buildsNext = [],
    sharedLabs,
    ...options
  }: ServeOptions,
  work: (url: string, stopped: Promise<unknown>) => Promise<unknown>,
): Promise<void> {
  if (added.length > 0) requireBuildTools(`The module ${added[0]}`)
  /** Until a client can see a failed build on its page, the failure ends the command instead. */
  let hasClient = progress?.open === true && context.out.isTerminal
  const builders: Record<App, Builder> = {
    decks: (controls) => builtDecks(context, { ...controls, builtInOnly: added.length === 0, buildMessage }),
    phone: (controls) => builtPhonePage(context, controls),
    practice: (controls) => (answers ? builtPractice : builtPracticeWithoutAnswers)(context, controls),
    embed: (controls) => builtDemos(context, controls),
    read: (controls) => builtLocalBook(context, controls),
    stills: async (controls) => await builtLocalStills(context, await builds.get('read').directory, controls),
  }
  const builds = new AppBuilds(builders, (error, app) => {
    if (hasClient || app !== opens) void printFailure(error, context)
  })
  if (progress === undefined) await withElapsedTime(context, builds.demand(opens).directory)

  const cleanup = new AbortController()
  const workers = new WorkerPool()
  const labs =
    sharedLabs === undefined
      ? { labs: new Map(readManifests().map((lab) => [lab.id, lab])) }
      : (await import('./share-labs.ts')).shareLabs(context, workers, {
          ...sharedLabs,
          answers,
          signal: cleanup.signal,
        })
  const directoryOf = (app: App) => (): Promise<string> => builds.get(app).directory
  const server = new StageServer({
    ...options,
    ...labServices(workers),
    ...labs,
    decks: directoryOf('decks'),
    phone: directoryOf('phone'),
    practice: directoryOf('practice'),
    embed: directoryOf('embed'),
    read: directoryOf('read'),
    stills: directoryOf('stills'),
    answerWhileBuilding(app, exchange) {
      hasClient = true
      return answerWhileBuilding(builds, app, exchange, { showsPage: progress !== undefined })
    },
    record:
      added.length > 0
        ? recordingMaker(undefined, assembleCourse())
        : recordingMaker(isInstalled ? packedRuns : undefined),
    runLive: async () => (await import('../../simulate/live/run-for-slide.ts')).runForSlide(),
    network: async () => (await import('../../../network/host/hosted-network.ts')).startNetwork,
    workspace: workspaceRoot,
    packed: answers ? offlinePackage : undefined,
    onUnexpectedProxy: () => warnAboutProxy(context),
  })

  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
  const stopped = Promise.race(signals.map((signal) => once(process, signal, { signal: cleanup.signal }))).catch(
    () => {},
  )
  const runBuilds = async (): Promise<void> => {
    const first = builds.demand(opens)
    if (options.shared !== undefined) builds.demand('phone')
    try {
      await withElapsedTime(context, first.directory)
      if (first.wasNeeded && progress !== undefined && showsBuildStatus(context))
        context.err.line(`Finished building ${appNames[opens]}.`)
    } catch (error) {
      if (!hasClient) throw error
    }
    await wait(backgroundDelayMs, undefined, { signal: cleanup.signal })
    await builds.buildInBackground(buildsNext)
  }
  const restoreErrorHandling = surviveErrors()
  try {
    await server.listen()
    await Promise.race([work(`http://localhost:${options.port}/`, stopped), runBuilds().then(() => stopped), stopped])
  } finally {
    cleanup.abort()
    await Promise.all([builds.stop(), server.close(), workers.close()])
    restoreErrorHandling()
  }
}
