import { contain } from '../../shared/contain.ts'
import { isRemoved, RejectedRequestError } from '../http/parse-request.ts'
import type { JobQueue } from '../labs/job-queue.ts'
import type { OfferedLabs } from '../labs/offered-labs.ts'
import { helpQueueEntry, helpRule, labBoardsEntry, labTrackEntry, spotlightEntry } from '../protocol/lab-board.ts'
import type {
  BoardCommand,
  CodePreview,
  FailingTask,
  LabBoard,
  PersonState,
  QueuedRequest,
  RuleCard,
  StuckPerson,
} from '../protocol/lab-board.ts'
import { reportIntervalMs } from '../protocol/lab-reporter.ts'
import { slidePositionEntry, type LabWork, type LabWorkReceipt } from '../protocol/messages.ts'
import type { Room } from '../session/room.ts'
import type { Store } from '../session/store.ts'
import { CodeInbox, type PreviewCode } from './code-inbox.ts'
import { applyReport, currentSetback, heartbeatSaveIntervalMs, minuteMs, newEffort, personState } from './effort.ts'
import type { Effort, Setback } from './effort.ts'
import { HelpQueue } from './help-queue.ts'
import { Projection } from './projection.ts'
import { groupKey, RuleCards, type FindExample } from './rule-cards.ts'
import { effortTable, passedTable, removeSimulatedWork, type SentRow } from './tables.ts'
import { describeTasks, type BoardTask } from './tasks.ts'
import { buildTrack, findStop, listStops } from './track.ts'

export const maxComputers = 400
/** Changes within this window are batched into one broadcast. */
const publishDelayMs = 150
/** People become stuck or go offline without sending anything. */
const refreshIntervalMs = 3000
/** By the time that someone counts as stuck, their rule's diagram should be ready. */
const prepareExampleAfterMs = minuteMs
const rehearsalTimeoutMs = 4 * reportIntervalMs

export interface BoardOptions {
  readonly labs: OfferedLabs
  readonly findExample?: FindExample | undefined
  readonly previewCode?: PreviewCode | undefined
}

/** What the board needs from the rest of its session. */
export interface BoardHost {
  readonly queue: JobQueue
  readonly countSubmitted: (lab: string) => number
  readonly onDismissed: (key: string, row: SentRow) => void
  readonly onRehearsalRemoved: () => void
}

interface Person {
  readonly key: string
  readonly effort: Effort
  readonly state: PersonState
  /** Someone who is waiting for help is stuck even if their laptop has gone to sleep. */
  readonly isOffline: boolean
  readonly setback: Setback | undefined
}

type StuckComputer = FailingTask & { readonly key: string; readonly durationMs: number; readonly isWatching: boolean }

/** Turns the computers' reports into the presenter's board and the projector's anonymous view of it. */
export class SessionBoard {
  readonly #labs: OfferedLabs
  readonly #host: BoardHost
  readonly #room: Room
  readonly #store: Store
  readonly #help: HelpQueue
  readonly #inbox: CodeInbox
  readonly #cards: RuleCards
  readonly #projection: Projection
  /** The labs and computers that had no submission when they last reported. Saving it would link progress to a name. */
  readonly #unsubmitted = new Set<string>()
  readonly #refreshTimer: ReturnType<typeof setInterval>
  #publishTimer: ReturnType<typeof setTimeout> | undefined
  #lastSimulatedAt = Date.now()

  constructor(options: BoardOptions, room: Room, store: Store, host: BoardHost) {
    this.#labs = options.labs
    this.#host = host
    this.#room = room
    this.#store = store
    this.#help = new HelpQueue(room, store)
    this.#inbox = new CodeInbox(store, options.previewCode, host.queue, () => this.#schedulePublish())
    this.#cards = new RuleCards(store, options.findExample, host.queue, () => this.#schedulePublish())
    this.#projection = new Projection(store)
    this.#refreshTimer = setInterval(() => this.#schedulePublish(), refreshIntervalMs).unref()
    let slide = room.get(slidePositionEntry)?.slide
    room.watch(slidePositionEntry, (position) => {
      if (position?.slide === slide) return
      slide = position?.slide
      this.#projection.clear()
      room.publishEntry(spotlightEntry, null)
    })
    this.#publish()
  }

  end(): void {
    clearInterval(this.#refreshTimer)
    clearTimeout(this.#publishTimer)
  }

  /** Records a result, a heartbeat, or a request for help. Throws if the session is full or the request is refused. */
  record(key: string, work: LabWork, hasSubmitted = false): Omit<LabWorkReceipt, 'number'> {
    const { lab, passed, help } = work
    const passes = passedTable(this.#store, lab)
    if (hasSubmitted) this.#unsubmitted.delete(`${lab} ${key}`)
    if (work.submission !== undefined) this.#schedulePublish()
    // If an upload changed the anonymous progress, the time in the saved session would link the two.
    const isHeartbeat = work.isWatching === true && work.submission === undefined
    if (passed === undefined && help === undefined && !isHeartbeat) return this.#help.status(key)
    if (work.simulated !== undefined) this.#lastSimulatedAt = Date.now()
    if (!passes.has(key)) {
      if (passed === undefined && !help) return work.isWatching ? { needsResult: true } : {}
      if (passes.size >= maxComputers)
        throw new RejectedRequestError(`The session is full (limit: ${maxComputers} computers).`)
      passes.set(key, [])
    }
    if (!hasSubmitted) this.#unsubmitted.add(`${lab} ${key}`)
    // A heartbeat can wait for the next refresh.
    if (passed !== undefined || help !== undefined) this.#schedulePublish()
    this.#recordEffort(key, work)
    if (passed !== undefined) {
      passes.set(key, [...new Set(passed)])
      this.#projection.recordPasses(lab, key, passed)
      this.#help.recordError(key, lab, work.error)
    }
    if (help === null) this.#help.remove(key)
    else if (help !== undefined) this.#help.ask(key, lab, help, this.#findPerson(lab, key).setback)
    return this.#help.status(key)
  }

  addCode(key: string, row: Omit<SentRow, 'id'>): void {
    this.#inbox.add(key, row)
    this.#schedulePublish()
  }

  async run(command: BoardCommand): Promise<CodePreview | null> {
    switch (command.action) {
      case 'preview-code':
        return await this.#inbox.preview(command.id)
      case 'show-code':
        this.#projection.show(await this.#inbox.excerpt(command.id, command.file, command.firstLine))
        break
      case 'dismiss-code':
        this.#host.onDismissed(...this.#inbox.dismiss(command.id))
        this.#projection.clearCode(command.id)
        break
      case 'show-rule':
        this.#showRule(command.lab, command.id, command.question)
        break
      case 'show-progress':
        this.#projection.show({ kind: 'progress', lab: command.lab })
        break
      case 'show-slide':
        this.#projection.clear()
        break
      case 'mark-helped':
        this.#help.remove(command.id)
        break
      case 'offer-help':
        for (const id of command.ids) this.#help.offer(id)
    }
    this.#publish()
    return null
  }

  #recordEffort(key: string, work: LabWork): void {
    const nowMs = Date.now()
    const before = this.#findPerson(work.lab, key).effort
    if (work.passed === undefined && nowMs - before.seenAt < heartbeatSaveIntervalMs) return
    const after = applyReport(before, work, this.#tasks(work.lab), nowMs)
    effortTable(this.#store, work.lab).set(key, after)
    if (after.everPassed.length > before.everPassed.length) this.#help.withdrawOffer(key)
  }

  #showRule(lab: string, id: string, question: string): void {
    if (this.#projection.reword(lab, id, question)) return
    const group = this.#groupStuckPeople(lab, this.#people(lab)).get(id)
    if (group === undefined) throw new RejectedRequestError('Nobody is stuck on this rule anymore.')
    const members = group.map(({ key, task, rule }) => ({ key, task, rule, isFixed: false }))
    this.#projection.show({ kind: 'rule', lab, card: { ...this.#describe(lab, members), question }, members })
    this.#cards.promote(lab, members[0]!)
  }

  #tasks(lab: string): readonly BoardTask[] {
    return this.#labs.get(lab)?.tasks ?? []
  }

  #describe(lab: string, failures: readonly FailingTask[]): RuleCard {
    return this.#cards.describe(lab, failures, this.#tasks(lab))
  }

  #people(lab: string): Person[] {
    return Array.from(passedTable(this.#store, lab).keys(), (key) => this.#findPerson(lab, key))
  }

  /** A saved session may have only a computer's passing tasks. That computer is offline until it reports again. */
  #findPerson(lab: string, key: string): Person {
    const nowMs = Date.now()
    const effort = effortTable(this.#store, lab).get(key) ?? newEffort(passedTable(this.#store, lab).get(key) ?? [], 0)
    const observed = personState(effort, nowMs)
    const state = this.#help.requests.get(key)?.lab === lab ? 'stuck' : observed
    return { key, effort, state, isOffline: observed === 'offline', setback: currentSetback(effort, nowMs) }
  }

  /** Returns an empty string if the computer passes every task. */
  #findNextTask(lab: string, key: string): string {
    const passed = passedTable(this.#store, lab).get(key) ?? []
    return this.#tasks(lab).find(({ id }) => !passed.includes(id))?.id ?? ''
  }

  #groupStuckPeople(lab: string, people: readonly Person[]): Map<string, StuckComputer[]> {
    const stuck = people.filter(({ state }) => state === 'stuck')
    const computers = stuck.map(({ key, setback, effort: { isWatching } }): StuckComputer => {
      if (setback !== undefined) return { ...setback, key, isWatching }
      const durationMs = Date.now() - this.#help.requests.get(key)!.askedAt
      return { task: this.#findNextTask(lab, key), rule: helpRule, durationMs, key, isWatching }
    })
    return Map.groupBy(computers, groupKey)
  }

  #schedulePublish(): void {
    if (this.#publishTimer !== undefined) return
    const flush = contain('update the lab board', () => {
      this.#publishTimer = undefined
      this.#publish()
    })
    this.#publishTimer = setTimeout(flush, publishDelayMs).unref()
  }

  #publish(): void {
    const labs = [...this.#labs.keys()]
    const isRehearsing = Date.now() - this.#lastSimulatedAt < rehearsalTimeoutMs
    if (!isRehearsing && removeSimulatedWork(this.#store, labs)) this.#host.onRehearsalRemoved()
    const boards: LabBoard[] = []
    for (const lab of labs) {
      const people = this.#people(lab)
      for (const { setback } of people)
        if (setback !== undefined && setback.durationMs >= prepareExampleAfterMs) this.#cards.prepare(lab, setback)
      const passes = people.map(({ effort }) => effort.everPassed)
      const track = people.length === 0 ? null : buildTrack(passes, listStops(this.#tasks(lab)))
      this.#room.publishEntry(labTrackEntry(lab), track)
      const isInUse = people.length > 0 || this.#inbox.list(lab).length > 0 || this.#host.countSubmitted(lab) > 0
      if (isInUse) boards.push(this.#buildBoard(lab, people))
    }
    this.#room.publishEntry(labBoardsEntry, boards)
    this.#room.publishEntry(helpQueueEntry, this.#buildQueue())
    const spotlight = this.#projection.toSpotlight((lab, failures) => this.#describe(lab, failures))
    this.#room.publishEntry(spotlightEntry, spotlight ?? null)
  }

  #buildBoard(lab: string, people: readonly Person[]): LabBoard {
    const names = listStops(this.#tasks(lab))
    const stops = names.map((name) => ({ name, stuck: 0, moving: 0, offline: 0 }))
    for (const { effort, state } of people) {
      const stop = stops[findStop(effort.everPassed, names)]!
      stop[state]++
    }
    const groups = Array.from(this.#groupStuckPeople(lab, people).values(), (group) => ({
      ...this.#describe(lab, group),
      people: group.map((computer) => this.#describePerson(computer)).sort((a, b) => a.minutes - b.minutes),
    }))
    groups.sort((a, b) => b.people.length - a.people.length || a.id.localeCompare(b.id))
    const sentCode = this.#inbox.list(lab).map((row) => (isRemoved(this.#room, row.name) ? { ...row, name: '' } : row))
    const waiting = people.filter(({ key, isOffline }) => !isOffline && this.#unsubmitted.has(`${lab} ${key}`))
    return { lab, stops, groups, sentCode, submitted: this.#host.countSubmitted(lab), unsubmitted: waiting.length }
  }

  #describePerson({ key, durationMs, isWatching }: StuckComputer): StuckPerson {
    const halfMinutes = Math.floor(durationMs / (minuteMs / 2))
    const person = { id: key, minutes: halfMinutes / 2 }
    const request = this.#help.requests.get(key)
    if (request !== undefined) return { ...person, name: request.name || request.seat }
    if (!isWatching) return person
    return { ...person, offer: this.#help.status(key).isHelpOffered ? 'sent' : 'possible' }
  }

  #buildQueue(): QueuedRequest[] {
    return Array.from(this.#help.requests, ([id, { askedAt, failure, latestError, ...request }]) => {
      const { state, isOffline, setback } = this.#findPerson(request.lab, id)
      const passed = passedTable(this.#store, request.lab).get(id) ?? []
      const task = setback?.task ?? this.#findNextTask(request.lab, id)
      const queued: QueuedRequest = {
        ...request,
        id,
        state: isOffline ? 'offline' : state,
        task: describeTasks([task], this.#tasks(request.lab)),
        label: setback === undefined ? '' : this.#describe(request.lab, [setback]).label,
        error: latestError || request.error,
        minutes: Math.floor((Date.now() - askedAt) / minuteMs),
      }
      if (failure === undefined || (failure.task === setback?.task && failure.rule === setback.rule)) return queued
      // They keep their place, because they may still have a question, but the error that they sent is out of date.
      return {
        ...queued,
        error: latestError ?? '',
        passedTask: passed.includes(failure.task) ? failure.task : undefined,
      }
    })
  }
}
