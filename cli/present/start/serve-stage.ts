import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { recordingMaker } from '../../../recording/make-recordings.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import type { App, StageOptions } from '../../../stage/stage-options.ts'
import { withElapsedTime } from '../../shared/batch/progress.ts'
import type { Context } from '../../shared/context.ts'
import { printFailure } from '../../shared/print-failure.ts'
import { isInstalled, offlinePackage, packedRuns, workspaceRoot } from '../../shared/project.ts'
import { gameLabs } from '../../simulate/arena/game-labs.ts'
import type { BoardRuns } from '../board/board-runs.ts'
import { requireBuildTools } from '../course-tree/build-tools.ts'
import { assembleCourse } from '../course-tree/course-tree.ts'
import { Scorer } from '../scoring/scorer.ts'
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
import { answerWhileBuilding, appNames } from './progress-page.ts'
import { warnAboutProxy } from './share.ts'
import { starterCodeOf } from './starter-code.ts'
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
  { added = [], answers = true, opens = 'decks', buildMessage, progress, buildsNext = [], ...options }: ServeOptions,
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

  const labs = labServices()
  const directoryOf = (app: App) => (): Promise<string> => builds.get(app).directory
  const server = new StageServer({
    ...options,
    ...labs.options,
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

  const cleanup = new AbortController()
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
    await Promise.all([builds.stop(), server.close(), labs.close()])
    restoreErrorHandling()
  }
}

/** These load the compilers and the grader, so we import each one on its first use. */
function labServices() {
  const scorer = new Scorer()
  let boardRuns: Promise<BoardRuns> | undefined
  const board = (): Promise<BoardRuns> =>
    (boardRuns ??= import('../board/board-runs.ts').then(({ BoardRuns }) => new BoardRuns()))
  const options = {
    starterCode: starterCodeOf,
    bundleFile: async (...args) => await (await import('./compile-for-slide.ts')).buildForSlide(...args),
    bundleSent: async (...args) => await (await import('../../grading/bundle-upload.ts')).bundleUpload(...args),
    compileSent: async (...args) => await (await import('./compile-for-slide.ts')).compileUpload(...args),
    findExample: async (...args) => await (await board()).findExample(...args),
    previewCode: async (...args) => await (await board()).previewCode(...args),
    scoreSubmission: scorer.score,
    arena: {
      labs: gameLabs().map(({ id }) => id),
      play: async (...args) =>
        await (await import('../../simulate/arena/play-audience-submissions.ts')).playAudienceSubmissions(...args),
    },
  } satisfies Partial<StageOptions>
  async function close(): Promise<void> {
    // Ctrl+C can interrupt the import, and then there's nothing to close.
    const runs = await boardRuns?.catch(() => undefined)
    await Promise.all([runs?.close(), scorer.close()])
  }
  return { options, close }
}
