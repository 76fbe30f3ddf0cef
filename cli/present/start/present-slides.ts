import { realpathSync } from 'node:fs'
import { lecturePlan } from '../../../course/decks/deck-link.ts'
import { Handout } from '../../../stage/session/handout.ts'
import type { Store } from '../../../stage/session/store.ts'
import type { Presented } from '../../../stage/stage-options.ts'
import { chooseAnswers } from '../../labs/answers-choice.ts'
import { DiskWorkspace } from '../../labs/workspace/disk-workspace.ts'
import { StopSignals } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { isAdded } from '../../shared/course-contents.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { describeMissingPackages, optionalPackages } from '../../shared/optional-packages.ts'
import { findBrowser } from '../../shared/browser/find-browser.ts'
import { openInBrowser } from '../../shared/browser/open-browser.ts'
import { choosePort, probePreferredPort, retryIfPortTaken } from './choose-port.ts'
import { presentableDecks } from './decks.ts'
import { offerLecture } from './offer-lecture.ts'
import { brandingOf, labsOf, loadPresentation, type Presentation } from '../plan/presentation.ts'
import { warnAboutPlan } from '../plan/show-plan.ts'
// Ctrl+C also ends the esbuild process with which an installed package loads modules, so we can't import this later.
import { mentionSubmissions, reportOnStop } from '../room/report-room.ts'
import { WorkshopRecorder } from '../room/record-workshop.ts'
import { markPresented, openSession, wasPresentedLast } from '../room/saved-room.ts'
import { isWithholdingAnswers } from '../room/workshops.ts'
import { servedWorkspace } from './running-server.ts'
import { withStageServer } from './serve-stage.ts'
import { parsePublicUrl, parseSiteUrl, startSharing, printSharingUrls } from './share.ts'

export interface PresentRequest {
  /** If undefined, presents the whole course. */
  readonly module: string | undefined
  readonly port: string | undefined
  readonly open: boolean
  /** A built-in plan's name or a plan file, which selects the slides to show. */
  readonly plan?: string | undefined
  /** Whether other devices on the local network can follow along. */
  readonly share?: boolean | undefined
  /** The URL of a tunnel or proxy through which the audience connects. It requires `share`. */
  readonly publicUrl?: string | undefined
  /** The URL of the published course, for the links in participants' summaries. */
  readonly siteUrl?: string | undefined
  /** Whether to start a new session instead of resuming the last one. */
  readonly newSession?: boolean | undefined
  /** Whether the hints include the answers. Default: true, unless it's shared and the workspace or workshop withholds them. */
  readonly answers?: boolean | undefined
  /** Shares authors' slides that show a solution, even though the answers are withheld. */
  readonly allowSolutions?: boolean | undefined
  /** Whether to use Slidev's development server, which reloads a deck when the author saves it. */
  readonly edit?: boolean | undefined
}

/** `peerlab start`: serves the slides until Ctrl+C. If a server already has the same deck, just opens the browser. */
export async function presentSlides(context: Context, request: PresentRequest): Promise<void> {
  await retryIfPortTaken(() => present(context, request))
}

/** A plain start has to be quick, so we import what only some options need when they need it. */
async function present(context: Context, request: PresentRequest): Promise<void> {
  const { module, port: requestedPort, open, plan, edit = false } = request
  checkEditOptions(request)
  const publicOrigin = request.publicUrl === undefined ? undefined : parsePublicUrl(request.publicUrl)
  const siteUrl = request.siteUrl === undefined ? undefined : parseSiteUrl(request.siteUrl)
  const { answers, note: answersNote } = chooseAnswers(request.answers ?? defaultAnswers(request))
  const presentation = await loadPresentation(module, plan)
  const { deck, plan: workshop, added } = presentation
  const hasOwnDesign =
    request.share !== true &&
    isAdded(deck) &&
    (await import('./own-design.ts')).ownDesignDecks().some(({ id }) => id === deck.id)
  if (module === undefined && workshop === undefined) presentableDecks(context)
  warnAboutPlan(context, presentation)
  const courseName = workshop === undefined ? 'Peerlab' : `Peerlab (${workshop.id})`
  const subject = module === undefined ? courseName : `The deck ${deck.id}`
  const show = (url: string, note: string): void => {
    context.out.line(`${subject} is at ${url} (${note})`)
    if (open) openInBrowser(context, url)
  }
  const preferred = await probePreferredPort(requestedPort)
  // We can't reuse a running server with these options, because it may serve other or outdated slides, or only listen on localhost.
  const canReuseServer =
    workshop === undefined &&
    request.share !== true &&
    answers &&
    !edit &&
    request.newSession !== true &&
    added.length === 0
  const labWorkspace = new DiskWorkspace()
  if (canReuseServer && preferred.deck === realpathSync(deck.path)) {
    const served = await servedWorkspace(preferred.url)
    if (served === undefined || served.id === labWorkspace.id) return show(preferred.url, 'already running')
  }
  const command = commandLineOf(request, deck.id)
  const port = await choosePort(context, preferred, { isExplicit: requestedPort !== undefined, command })
  const onReady = (url: string): void => show(url, 'press Ctrl+C to stop')
  if (hasOwnDesign) {
    const { prepareDeck } = await import('./own-design.ts')
    const { serveDeck } = await import('./serve-deck.ts')
    const prepared = await prepareDeck(context, deck)
    return await serveDeck(context, prepared, port, onReady, { program: prepared.program, hasOwnDesign })
  }
  if (edit) {
    const { editDeck } = await import('./edit-deck.ts')
    return await editDeck(context, deck, port, onReady)
  }
  if (request.share === true) {
    const { checkShownSolutions } = await import('../../class/handout/shown-solutions.ts')
    checkShownSolutions(context, { isAllowed: answers || request.allowSolutions === true })
  }
  const shared = request.share === true ? startSharing(context, port, publicOrigin) : undefined
  const canPrint =
    shared !== undefined &&
    describeMissingPackages(optionalPackages.browser) === undefined &&
    (await findBrowser()) !== undefined
  // The presenter can start new sessions while the server is running, and each one gets its own report.
  const sessions = new Set<Store>()
  /** Returning to a presentation continues its session from memory, because the file may lack some votes. */
  const opened = new Map<string | undefined, Store>()
  const recorder = new WorkshopRecorder(context, {
    port,
    isShared: shared !== undefined,
    hasAnswers: answers,
    startsNew: request.newSession === true,
  })
  const withStore = (shown: Presentation): Presented => ({
    shows: shown.shows,
    page: shown.page,
    handout: canPrint ? handoutOf(context, shown, port, siteUrl) : undefined,
    submissions: (session, isNew) => recorder.start(shown, session, isNew),
    store(isNew) {
      const { shows, slides, plan: shownPlan } = shown
      const session =
        (isNew ? undefined : opened.get(shows)) ??
        openSession(context, {
          port,
          shows,
          slides,
          branding: shownPlan && brandingOf(shownPlan),
          command: `npx peerlab ${command}${requestedPort === undefined ? '' : ` --port ${port}`}`,
          isNew: isNew || request.newSession,
        })
      if (opened.size > 0) markPresented(session)
      opened.set(shows, session)
      sessions.add(session)
      return session
    },
  })
  const offer = presentation.shows === undefined && {
    offeredPlans: offerLecture(withStore),
    resumedPlan: request.newSession !== true && wasPresentedLast(port, lecturePlan) ? lecturePlan : undefined,
  }
  // Ctrl+C arrives from both the terminal and the launcher, and the second one mustn't end the process before it saves.
  const signals = new StopSignals()
  try {
    await withStageServer(
      context,
      {
        ...withStore(presentation),
        ...offer,
        siteUrl,
        port,
        entry: deck.path,
        shared,
        added,
        sharedLabs: shared && labsOf(presentation),
        labWorkspace,
        answers,
        progress: { open },
        buildsNext: shared === undefined ? ['read', 'practice', 'phone', 'stills'] : ['practice', 'read', 'stills'],
      },
      async (url, stopped) => {
        show(shared === undefined ? url : `${url}?key=${shared.key}`, 'press Ctrl+C to stop')
        if (shared !== undefined) printSharingUrls(context, port, shared, siteUrl)
        else if (isAdded(deck))
          context.out.line(`To see your changes as you save them, run: npx peerlab start ${deck.id} --edit`)
        if (shared !== undefined && !canPrint && presentation.shows !== undefined)
          context.out.line("The phones won't offer a PDF of the slides. To see what's missing, run: npx peerlab doctor")
        if (shared !== undefined || !answers) context.out.line(answersNote)
        await stopped
      },
    ).finally(() => sessions.forEach((session) => session.flush()))
    // A session that wasn't shared needs no report, but its presenter still has to learn that it couldn't be saved.
    const reported = [...sessions].filter((session) => shared !== undefined || session.flush() !== undefined)
    if (shared !== undefined) for (const each of recorder.workshops) mentionSubmissions(context, each)
    await reportOnStop(context, reported)
  } finally {
    signals.dispose()
  }
}

/** A restart mustn't hand out the answers that its workshop withholds. Undefined leaves it to the workspace. */
function defaultAnswers({ share, newSession }: PresentRequest): boolean | undefined {
  if (share !== true) return true
  return newSession !== true && isWithholdingAnswers() ? false : undefined
}

/** The whole course is too long to print during a session. */
function handoutOf(context: Context, presentation: Presentation, port: number, siteUrl?: string): Handout | undefined {
  if (presentation.shows === undefined) return undefined
  return new Handout(presentation.slides.length, async () => {
    const { printHandout } = await import('../export/print-handout.ts')
    return await printHandout(context, presentation, port, siteUrl)
  })
}

/** Rebuilds the command line without `--port`, so that a suggested fix keeps the user's other options. */
function commandLineOf(
  { module, open, plan, share: isShared, publicUrl, siteUrl, edit, answers, allowSolutions }: PresentRequest,
  deck: string,
): string {
  return [
    'start',
    module === undefined ? '' : deck,
    plan === undefined ? '' : `--plan ${formatArgument(plan)}`,
    isShared === true ? '--share' : '',
    publicUrl === undefined ? '' : `--public-url ${formatArgument(publicUrl)}`,
    siteUrl === undefined ? '' : `--site-url ${formatArgument(siteUrl)}`,
    answers === true ? '--answers' : '',
    answers === false ? '--no-answers' : '',
    allowSolutions === true ? '--allow-solutions' : '',
    edit === true ? '--edit' : '',
    open ? '' : '--no-open',
  ]
    .filter((part) => part !== '')
    .join(' ')
}

/** Slidev's development server lets any client edit the deck's files, so it must never be exposed to the network. */
function checkEditOptions({ edit = false, share = false, plan }: PresentRequest): void {
  if (!edit || (!share && plan === undefined)) return
  throw new UsageError(
    `--edit can't be combined with ${share ? '--share' : '--plan'}.`,
    'Remove one of the options. Even without --edit, Peerlab rebuilds changed decks when it starts.',
  )
}
