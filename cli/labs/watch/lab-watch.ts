import { existsSync } from 'node:fs'
import type { LabText } from '../../../course/labs/lab-text.ts'
import type { WatchState } from '../../../course/labs/watch-state.ts'
import { challengeFor } from '../../grading/challenge.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import type { Context } from '../../shared/context.ts'
import { drawScreen, screenOf } from '../check-screen.ts'
import type { LabChecker } from '../lab-checker.ts'
import { goalOf, labAfter, passesCore } from '../next-step.ts'
import { readLabText } from '../read-lab-text.ts'
import { besideSolution } from '../show-solution.ts'
import { codeLines, figureLines } from './failure-text.ts'
import { postmortemLines } from './finished.ts'
import { keyAliases, keyLines, type KeyAction } from './keys.ts'
import { moreBlocks, paginate } from './more-pages.ts'
import { onSave } from './on-save.ts'
import { nextLabLines, resultsScreen } from './results-screen.ts'
import { headerLine, taskScreen } from './task-screen.ts'
import { codeText, markdownLines, spaced, wrap } from './terminal-text.ts'
import { WatchTerminal } from './watch-terminal.ts'
import { isFinished, readStarter, watchView, type WatchView } from './watch-view.ts'

/** A page leaves room for the header, the keys, and a blank line next to each. */
const pageMarginRows = 4

/** Watches one lab: checks it on every save, and responds to the student's keys. */
export class LabWatch {
  readonly #context: Context
  readonly #checker: LabChecker
  readonly #openPage: () => Promise<string>
  readonly #terminal: WatchTerminal
  readonly #text: LabText
  readonly #starter: string | undefined
  readonly #nextLab: Manifest | undefined
  readonly #end = Promise.withResolvers<Manifest | undefined>()
  #run = new AbortController()
  /** The hint that replaces a task's text. Number 0 means that the student went back to the text. */
  #hint: { readonly task: number; readonly number: number } | undefined
  #pager: { readonly blocks: () => string[][]; page: number } | undefined
  #notice: string | undefined
  /** The index of the furthest task that the student has reached. */
  #furthestTask = 0

  /** @param openPage Opens the lab's page in the browser, and returns its URL. */
  constructor(context: Context, checker: LabChecker, openPage: () => Promise<string>) {
    this.#context = context
    this.#checker = checker
    this.#openPage = openPage
    this.#text = readLabText(checker.manifest, checker.language)
    this.#starter = readStarter(checker)
    this.#nextLab = labAfter(checker.manifest, readManifests(), checker.progress)
    this.#terminal = new WatchTerminal(context, {
      onKey: (key) => void this.#onKey(keyAliases.get(key) ?? key).catch(this.#end.reject),
      onRedraw: () => this.#draw(),
    })
  }

  /** Resolves with the lab to watch next, or with undefined if the student quits. */
  async run(): Promise<Manifest | undefined> {
    const stopWatching = onSave(foldersOf(this.#checker.manifest.id).work, () => this.#check())
    try {
      this.#terminal.open()
      this.#check()
      return await this.#end.promise
    } finally {
      stopWatching()
      this.#run.abort()
      this.#terminal.close()
    }
  }

  /** What the page in the browser shows. */
  get state(): WatchState {
    const { manifest, current, passed, failure } = this.#view
    const task = manifest.tasks[current]?.id
    return { lab: manifest.id, task, passed, checkCount: this.#checker.checkCount, ...(failure && { failure }) }
  }

  get #view(): WatchView {
    const view = watchView(this.#checker, this.#text, this.#furthestTask, this.#starter)
    return this.#notice === undefined ? view : { ...view, notices: [...view.notices, this.#notice] }
  }

  /** Cancels any check in progress. */
  #check(): void {
    this.#run.abort()
    const { signal } = (this.#run = new AbortController())
    this.#pager = this.#notice = undefined
    const { current, manifest } = this.#view
    this.#furthestTask = Math.max(this.#furthestTask, current < 0 ? manifest.tasks.length : current)
    this.#checker
      .check({ signal, isWatching: true, onChange: () => this.#draw() })
      .catch((error: unknown) => signal.aborted || this.#end.reject(error))
  }

  async #onKey(key: string): Promise<void> {
    const view = this.#view
    const actions = [...this.#pagerKeys(), ...this.#mainKeys(view), ...this.#extraKeys(view)]
    await actions.find((action) => action.key === key)?.run()
  }

  #mainKeys(view: WatchView): KeyAction[] {
    const { manifest, passed, current } = view
    const task = manifest.tasks[current]
    const next = passesCore(manifest, passed) && this.#nextLab
    const debug = () => this.#terminal.runCommand('lab', 'debug', `${manifest.id}/${view.failure?.task ?? task!.id}`)
    const more = () => moreBlocks(this.#view, this.#hintsSeen(this.#view), this.#context.out)
    return [
      ...(task?.hints.length ? [this.#hintKey(view)] : []),
      ...(next ? [{ key: 'n', label: 'next lab', run: () => this.#end.resolve(next) }] : []),
      { key: 'o', label: 'open in browser', shortLabel: 'browser', run: () => this.#openInBrowser() },
      ...(task ? [{ key: 'd', label: 'debug', run: debug }] : []),
      { key: 'm', label: 'more', run: () => this.#showPages(more) },
      { key: 'r', label: 'check again', shortLabel: 'check', run: () => this.#check() },
      { key: 'q', label: 'quit', run: () => this.#end.resolve(undefined) },
    ]
  }

  #extraKeys(view: WatchView): KeyAction[] {
    if (!isFinished(view)) return []
    const { out } = this.#context
    const { manifest, language, reference } = view
    const { id, graded } = manifest
    const [challenge, postmortem] = [challengeFor(id), reference?.postmortem]
    const command = (name: string) => () => this.#terminal.runCommand('lab', name, id)
    const pages = (text: () => string) => () => this.#showPages(() => [text().split('\n')])
    const actions: KeyAction[] = []
    const add = (key: string, label: string, run: KeyAction['run']) => actions.push({ key, label, run })
    if (postmortem)
      add(
        'p',
        'Read what really happened',
        pages(() => postmortemLines(postmortem, out).join('\n')),
      )
    else if (manifest.assignsSeed) add('p', 'Read what really happened', command('postmortem'))
    else if (graded) add('a', 'Answer questions about your run', command('questions'))
    if (challenge) add('c', `Try the challenge: ${goalOf(challenge)}`, () => this.#end.resolve(challenge))
    // A class's repository has no solutions.
    if (existsSync(foldersOf(id).solution))
      add(
        's',
        'Compare your code with the solution',
        pages(() => besideSolution(manifest, language, out.columns)),
      )
    if (reference?.hasFuzzer) add('f', 'Fuzz your code with unexpected messages', command('break'))
    return actions
  }

  #hintsSeen({ manifest, current }: WatchView): number {
    return this.#checker.progress.of(manifest.id).hints[manifest.tasks[current]?.id ?? ''] ?? 0
  }

  #shownHint({ current }: WatchView): number | undefined {
    return this.#hint?.task === current ? this.#hint.number : undefined
  }

  /** Starts at the first hint that the student hasn't seen, and returns to the task's text after the last one. */
  #hintKey(view: WatchView): KeyAction {
    const { id, hints } = view.manifest.tasks[view.current]!
    const seen = this.#hintsSeen(view)
    const number = ((this.#shownHint(view) ?? (seen < hints.length ? seen : 0)) + 1) % (hints.length + 1)
    const run = (): void => {
      this.#checker.progress.update(view.manifest.id, (before) => ({
        ...before,
        hints: { ...before.hints, [id]: Math.max(seen, number) },
      }))
      this.#hint = { task: view.current, number }
      this.#pager = undefined
      this.#draw()
    }
    const label = number === 0 ? 'task text' : `hint ${number} of ${hints.length}`
    return { key: 'h', label: this.#context.out.isLive ? label : 'next hint', run }
  }

  #showPages(blocks: () => string[][]): void {
    if (!this.#context.out.isLive) return this.#terminal.draw(spaced(blocks()))
    this.#pager = { blocks, page: 0 }
    this.#draw()
  }

  #pagerKeys(): KeyAction[] {
    const pager = this.#pager
    if (pager === undefined) return []
    const turnTo = (page: number) => (): void => {
      pager.page = page
      this.#draw()
    }
    return [
      { key: 'm', label: 'next page', shortLabel: 'next', run: turnTo(pager.page + 1) },
      { key: 'b', label: 'previous page', shortLabel: 'back', run: turnTo(pager.page - 1) },
      { key: 'x', label: 'close', run: turnTo(-1) },
      { key: 'q', label: 'quit', run: () => this.#end.resolve(undefined) },
    ]
  }

  async #openInBrowser(): Promise<void> {
    const notify = (notice: string): void => {
      if (!this.#context.out.isLive) return this.#terminal.draw([notice])
      this.#notice = notice
      this.#pager = undefined
      this.#draw()
    }
    notify('Opening the page …')
    try {
      notify(`The page is at ${await this.#openPage()}`)
    } catch (error) {
      notify(`Couldn't open the page: ${(error as Error).message}`)
    }
  }

  #draw(): void {
    const view = this.#view
    const keys = process.stdin.isTTY ? keyLines(this.#mainKeys(view), this.#context.out) : []
    this.#terminal.draw(this.#context.out.isLive ? this.#liveScreen(view, keys) : this.#plainScreen(view, keys))
  }

  #liveScreen(view: WatchView, keys: readonly string[]): string[] {
    const { out } = this.#context
    if (this.#pager !== undefined) {
      const { blocks, page } = this.#pager
      const footer = keyLines(this.#pagerKeys(), out)
      const pages = paginate(blocks(), out.rows - pageMarginRows - footer.length, out.columns)
      if (page in pages)
        return spaced([
          [headerLine(view, out)],
          pages[page]!,
          [out.dim(`Page ${page + 1} of ${pages.length}`), ...footer],
        ])
      this.#pager = undefined // Turning past either end closes the pages.
    }
    if (isFinished(view)) return resultsScreen(view, { next: this.#nextLab, extras: this.#extraKeys(view), keys }, out)
    return taskScreen(view, keys, this.#shownHint(view) ?? 0, out)
  }

  /** A pipe or a screen reader gets the report of `lab check`, followed by what to do now. */
  #plainScreen(view: WatchView, keys: readonly string[]): string[] {
    const { out, plain } = this.#context
    const diagram = view.failure?.diagram
    const kind = diagram?.figure?.kind
    return spaced([
      [drawScreen(screenOf(this.#checker, out), out, plain)],
      diagram?.earlier ? wrap(codeText(diagram.earlier.text, out), out.columns) : [],
      // The report already quotes a call or a measurement.
      kind === 'calls' || kind === 'measurement' ? [] : figureLines(diagram, out),
      view.place ? codeLines(view.place, out) : [],
      markdownLines(view.text.tasks[view.current]?.text ?? '', out),
      isFinished(view) && keys.length > 0 ? nextLabLines(this.#nextLab, out) : [],
      keys,
    ])
  }
}
