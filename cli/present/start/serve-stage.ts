import { once } from 'node:events'
import { withElapsedTime } from '../../shared/batch/progress.ts'
import { buildForSlide, compileUpload } from './compile-for-slide.ts'
import { recordingMaker } from '../../../recording/make-recordings.ts'
import { StageServer } from '../../../stage/stage-server.ts'
import type { StageOptions } from '../../../stage/stage-options.ts'
import type { Context } from '../../shared/context.ts'
import { isInstalled, offlinePackage, packedRuns, workspaceRoot } from '../../shared/project.ts'
import { BoardRuns } from '../board/board-runs.ts'
import { requireBuildTools } from '../course-tree/build-tools.ts'
import { assembleCourse } from '../course-tree/course-tree.ts'
import { builtDecks, builtDemos, builtPhonePage, builtPractice, builtBook } from './build-decks.ts'
import { gameLabs } from '../../simulate/arena/game-labs.ts'
import { playAudienceSubmissions } from '../../simulate/arena/play-audience-submissions.ts'
import { bundleUpload } from '../../grading/bundle-upload.ts'
import { surviveErrors } from './survive-errors.ts'

export type ServeOptions = Pick<
  StageOptions,
  | 'port'
  | 'shows'
  | 'page'
  | 'entry'
  | 'shared'
  | 'store'
  | 'scenario'
  | 'offeredPlans'
  | 'resumedPlan'
  | 'labWorkspace'
> & {
  /** The IDs of the authors' modules and labs that the slides must have. With none, the built-in decks are served. */
  readonly added?: readonly string[] | undefined
  /** The app to build before the server starts (default: the decks). The others are built on their first request. */
  readonly opens?: 'decks' | 'practice'
  /** Printed if the slides have to be built first. */
  readonly buildMessage?: string | undefined
}

/** Serves the built decks until `work` finishes or the user presses Ctrl+C. */
export async function withStageServer(
  context: Context,
  { added = [], opens = 'decks', buildMessage, ...options }: ServeOptions,
  work: (url: string, stopped: Promise<unknown>) => Promise<unknown>,
): Promise<void> {
  if (added.length > 0) requireBuildTools(`The module ${added[0]}`)
  const builders = {
    decks: () => builtDecks(context, { builtInOnly: added.length === 0, buildMessage }),
    practice: () => builtPractice(context),
  }
  const [opened, phone] = await withElapsedTime(context, Promise.all([builders[opens](), builtPhonePage(context)]))
  const boardRuns = new BoardRuns()
  const server = new StageServer({
    ...options,
    ...builders,
    [opens]: async () => opened,
    embed: () => builtDemos(context),
    read: () => builtBook(context),
    phone,
    record:
      added.length > 0
        ? recordingMaker(undefined, assembleCourse())
        : recordingMaker(isInstalled ? packedRuns : undefined),
    runLive: async () => (await import('../../simulate/live/run-for-slide.ts')).runForSlide(),
    network: async () => (await import('../../../network/host/hosted-network.ts')).startNetwork,
    bundleFile: buildForSlide,
    bundleSent: bundleUpload,
    compileSent: compileUpload,
    findExample: (lab, failure) => boardRuns.findExample(lab, failure),
    previewCode: (lab, files) => boardRuns.previewCode(lab, files),
    arena: { labs: gameLabs().map(({ id }) => id), play: playAudienceSubmissions },
    workspace: workspaceRoot,
    packed: offlinePackage,
  })
  const cleanup = new AbortController()
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
  const stopped = Promise.race(signals.map((signal) => once(process, signal, { signal: cleanup.signal }))).catch(
    () => {},
  )
  await server.listen()
  const restoreErrorHandling = surviveErrors()
  try {
    await Promise.race([work(`http://localhost:${options.port}/`, stopped), stopped])
  } finally {
    cleanup.abort()
    await server.close()
    await boardRuns.close()
    restoreErrorHandling()
  }
}
