import type { SearchProgress } from '@peerlab/engine/judging'
import { headlineText } from '../../../course/failures/headline.ts'
import type { LabText } from '../../../course/labs/lab-text.ts'
import { nextSearchSeed } from '../../../course/labs/search-status.ts'
import type { WatchState } from '../../../course/labs/watch-state.ts'
import { messageOf } from '../../../shared/contain.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import type { Context } from '../../shared/context.ts'
import type { LabChecker } from '../lab-checker.ts'
import { labAfter } from '../next-step.ts'
import { readLabText } from '../read-lab-text.ts'
import { resolveSession } from '../room.ts'
import { eventForKey, type Frame } from './key-bindings.ts'
import { keyAliases } from './keys.ts'
import { onFilesChanged, onSave } from './on-save.ts'
import { spaced } from './terminal-text.ts'
import type { ScreenState, ShownHint, ShownSearch, WatchEvent } from './watch-event.ts'
import { hasPage, liveScreen, plainScreen, topicBlocks } from './watch-screens.ts'
import { WatchSession } from './watch-session.ts'
import { WatchTerminal } from './watch-terminal.ts'
import { locateSearchFailure, watchView, type WatchView } from './watch-view.ts'

/** Drawing after every run of a search would make the screen flicker. */
const redrawsPerSearch = 100

/** Watches one lab: checks it on every save, and responds to the student's keys. */
export class LabWatch {
  readonly #context: Context
  readonly #checker: LabChecker
  readonly #openPage: () => Promise<string>
  readonly #terminal: WatchTerminal
  readonly #text: LabText
  readonly #nextLab: Manifest | undefined
  readonly #session: WatchSession | undefined
  readonly #end = Promise.withResolvers<Manifest | undefined>()
  #currentCheck = new AbortController()
  #currentSearch = new AbortController()
  #screen: ScreenState = { furthestTask: 0, savedTasks: [] }

  /** @param openPage Opens the lab's page in the browser, and returns its URL. */
  constructor(context: Context, checker: LabChecker, openPage: () => Promise<string>) {
    this.#context = context
    this.#checker = checker
    this.#openPage = openPage
    this.#text = readLabText(checker.manifest, checker.language)
    this.#nextLab = labAfter(checker.manifest, readManifests(), checker.progress)
    const session = resolveSession({})
    this.#session =
      session && new WatchSession(session, checker.manifest, () => this.#send({ type: 'session-changed' }))
    this.#terminal = new WatchTerminal(context, {
      onKey: (key) => this.#onKey(key),
      onRedraw: () => this.#send({ type: 'redraw' }),
    })
  }

  /** Resolves with the lab to watch next, or with undefined if the student quits. */
  async run(): Promise<Manifest | undefined> {
    const { manifest, progress } = this.#checker
    const stopWatchingCode = onSave(foldersOf(manifest.id).work, () => this.#send({ type: 'check' }))
    // The browser and `lab hint` also reveal hints. Plain output would have to repeat the whole report to show that.
    const stopWatchingProgress = onFilesChanged(
      () => (this.#context.out.isLive ? [progress.path] : []),
      () => this.#send({ type: 'redraw' }),
    )
    try {
      this.#terminal.open()
      this.#session?.report({ passed: this.#checker.passed })
      this.#send({ type: 'check' })
      return await this.#end.promise
    } finally {
      stopWatchingCode()
      stopWatchingProgress()
      this.#currentCheck.abort()
      this.#currentSearch.abort()
      this.#session?.close()
      this.#terminal.close()
    }
  }

  /** What the page in the browser shows. */
  get state(): WatchState {
    const { view, search } = this.#frame
    const { manifest, current, passed, failure } = view
    const { outdated, checkCount } = this.#checker
    const state = { lab: manifest.id, passed, outdated, checkCount }
    if (search?.status.kind === 'failed' && !search.isOutdated)
      return { ...state, task: undefined, failure: search.status.failure.failure }
    return { ...state, task: manifest.tasks[current]?.id, ...(failure && { failure }) }
  }

  #onKey(key: string): void {
    const event = eventForKey(keyAliases.get(key) ?? key, this.#frame)
    if (event !== undefined) this.#send(event)
  }

  #send(event: WatchEvent): void {
    this.#handle(event).catch(this.#end.reject)
  }

  async #handle(event: WatchEvent): Promise<void> {
    const { out } = this.#context
    switch (event.type) {
      case 'check':
        return await this.#check()
      case 'redraw':
        return this.#update({})
      case 'show-hint':
        this.#recordHint(event.hint)
        return this.#update({ hint: event.hint, page: undefined })
      case 'show-page':
        if (out.isLive) return this.#update({ page: event.page })
        return this.#terminal.draw(spaced(topicBlocks(event.page.topic, this.#frame, out)))
      case 'close-pages':
        return this.#update({ page: undefined })
      case 'start-search':
        return await this.#search()
      case 'search-changed':
        return this.#update({ search: { ...this.#screen.search!, status: event.status } })
      case 'stop-search':
        return this.#stopSearch()
      case 'close-search':
        return this.#update({ search: { ...this.#screen.search!, isOpen: false } })
      case 'notify':
        if (out.isLive) return this.#update({ notice: event.notice, page: undefined })
        return this.#terminal.draw([event.notice])
      case 'open-browser':
        return await this.#openInBrowser()
      case 'run-command':
        return await this.#terminal.runCommand(...event.args)
      case 'ask-for-help':
        return await this.#askForHelp(this.#session!)
      case 'cancel-help':
        return this.#send({ type: 'notify', notice: await this.#session!.withdraw() })
      case 'session-changed':
        return this.#showSessionNotice(undefined)
      case 'suspend':
        this.#stopSearch()
        this.#terminal.suspend()
        // A check that was suspended would count the pause as a timeout, so it starts over.
        return this.#send({ type: this.#checker.state.isChecking ? 'check' : 'redraw' })
      case 'switch-lab':
        return this.#end.resolve(event.lab)
      case 'quit':
        return this.#end.resolve(undefined)
    }
  }

  /** Changes the state, and draws the result. */
  #update(changes: Partial<ScreenState>): void {
    const { out } = this.#context
    this.#screen = { ...this.#screen, ...changes }
    const frame = this.#frame
    // Turning past either end closes the pages.
    if (frame.page !== undefined && !hasPage(frame.page, frame, out)) return this.#update({ page: undefined })
    this.#terminal.draw(out.isLive ? liveScreen(frame, out) : plainScreen(frame, this.#checker, this.#context))
  }

  get #view(): WatchView {
    const { notice } = this.#screen
    const view = watchView(this.#checker, this.#text, this.#screen)
    return { ...view, notices: [...view.notices, notice, this.#session?.notice].filter((text) => text !== undefined) }
  }

  get #frame(): Frame {
    const view = this.#view
    const { hint, page, search } = this.#screen
    const showsSearch = search?.isOpen && view.canSearch && search.passed.every((id) => view.passed.includes(id))
    const task = view.manifest.tasks[view.current]?.id ?? ''
    return {
      view,
      page,
      search: showsSearch ? search : undefined,
      nextLab: this.#nextLab,
      hintsSeen: this.#checker.progress.of(view.manifest.id).hints[task] ?? 0,
      shownHint: hint?.task === task ? hint.number : undefined,
      isLive: this.#context.out.isLive,
      isWaitingForHelp: this.#session?.isWaiting,
    }
  }

  /** Cancels any check or search in progress. */
  async #check(): Promise<void> {
    this.#stopSearch()
    this.#currentCheck.abort()
    this.#currentCheck = new AbortController()
    const { signal } = this.#currentCheck
    const { current, manifest, failure } = this.#view
    const furthestTask = Math.max(this.#screen.furthestTask, current < 0 ? manifest.tasks.length : current)
    // Until a check reports a failure, the student has had no time to read the task.
    const savedTasks = [...this.#screen.savedTasks, ...(failure ? [current] : [])]
    const latest = this.#screen.search
    // A failure stays on the screen while the student fixes it. Plain output has it in the scrollback.
    const staysOpen = latest?.status.kind === 'failed' && this.#context.out.isLive
    const search = latest && { ...latest, isOutdated: true, isOpen: latest.isOpen && staysOpen }
    this.#screen = { ...this.#screen, furthestTask, savedTasks, search, page: undefined, notice: undefined }
    try {
      await this.#checker.check({
        signal,
        isWatching: true,
        onChange: () => this.#send({ type: 'redraw' }),
        onResult: (result) => this.#session?.report(result),
      })
    } catch (error) {
      if (!signal.aborted) throw error
    }
  }

  async #search(): Promise<void> {
    this.#currentSearch.abort()
    this.#currentSearch = new AbortController()
    const { signal } = this.#currentSearch
    const previous = this.#screen.search
    const seed = nextSearchSeed(previous?.status, { isOutdated: previous?.isOutdated ?? false })
    const { passed } = this.#checker
    const search: ShownSearch = { status: { kind: 'running', seed }, isOpen: true, isOutdated: false, passed }
    this.#update({ search, page: undefined, notice: undefined })

    const report = (status: ShownSearch['status']): void => {
      if (!signal.aborted) this.#send({ type: 'search-changed', status })
    }
    const onProgress = (counts: SearchProgress): void => {
      const isDue = counts.phase === 'shrinking' || counts.runs % Math.ceil(counts.budget / redrawsPerSearch) === 0
      if (isDue && this.#context.out.isLive) report({ kind: 'running', seed, counts })
    }
    try {
      const verdict = await this.#checker.search({ seed, signal, onProgress })
      const counts = verdict.search
      if (verdict.status === 'passed') report({ kind: 'survived', seed, counts })
      else report({ kind: 'failed', seed, counts, failure: locateSearchFailure(this.#checker, verdict) })
    } catch (error) {
      if (!signal.aborted) throw error
    }
  }

  #stopSearch(): void {
    this.#currentSearch.abort()
    const status = this.#screen.search?.status
    if (status?.kind === 'running') this.#send({ type: 'search-changed', status: { ...status, kind: 'stopped' } })
  }

  #recordHint({ task, number }: ShownHint): void {
    this.#checker.progress.update(this.#checker.manifest.id, (before) => ({
      ...before,
      hints: { ...before.hints, [task]: Math.max(before.hints[task] ?? 0, number) },
    }))
  }

  async #askForHelp(session: WatchSession): Promise<void> {
    const diagram = this.#view.failure?.diagram
    const error = this.#checker.state.loadError ?? (diagram ? headlineText(diagram) : '')
    this.#terminal.close()
    const problem = await session.ask(this.#context.out, error)
    this.#terminal.open()
    this.#showSessionNotice(problem)
  }

  #showSessionNotice(problem: string | undefined): void {
    if (this.#context.out.isLive) return this.#update({ notice: problem })
    const notice = problem ?? this.#session?.notice
    if (notice !== undefined) this.#terminal.draw([notice])
  }

  async #openInBrowser(): Promise<void> {
    this.#send({ type: 'notify', notice: 'Opening the page …' })
    const notice = await this.#openPage().then(
      (url) => `The page is at ${url}`,
      (error: unknown) => `Couldn't open the page: ${messageOf(error)}`,
    )
    this.#send({ type: 'notify', notice })
  }
}
