import * as v from 'valibot'
import { toLocalDate } from '../../shared/local-time.ts'
import { Ballots } from './ballots.ts'
import { runCountdown } from './countdown.ts'
import { contain } from '../../shared/contain.ts'
import {
  answersEntry,
  chapterEntry,
  demoLinksEntry,
  markQuestionEntry,
  removedEntry,
  shownQuestionEntry,
  turnoutEntry,
  type Participant,
  type ParticipantInput,
  type Turnout,
} from '../protocol/messages.ts'
import type { SessionLabs } from '../labs/session-labs.ts'
import type { Store } from '../session/store.ts'
import type { DemoLinks, SessionSummary } from '../protocol/summary.ts'
import { PhoneNodes } from './phone-nodes.ts'
import { setParticipantCookie, Phones, type Phone } from './phones.ts'
import { Questions } from './questions.ts'
import { removeSimulated } from './rehearsal.ts'
import type { Handout } from '../session/handout.ts'
import type { Room } from '../session/room.ts'
import { sendJson, type Exchange } from '../http/router.ts'
import { readBody, maxNameChars, parseJsonBody, sanitizeLine, RejectedRequestError } from '../http/parse-request.ts'
import { SlideHistory } from '../session/slide-history.ts'
import { nonNegativeInteger } from '../protocol/valid-entry.ts'

const maxBodyChars = 2000
/** Changes within this window are batched into one broadcast. */
const publishDelayMs = 100
const leaderboardSize = 5
const maxRow = 99

export const participantInputSchema = v.object({
  name: v.exactOptional(v.string()),
  row: v.exactOptional(v.pipe(nonNegativeInteger, v.maxValue(maxRow))),
  vote: v.exactOptional(v.object({ question: v.string(), option: v.union([nonNegativeInteger, v.string()]) })),
  act: v.exactOptional(v.string()),
  ask: v.exactOptional(v.string()),
  takeBack: v.exactOptional(nonNegativeInteger),
  want: v.exactOptional(nonNegativeInteger),
  isSimulated: v.exactOptional(v.boolean()),
}) satisfies v.GenericSchema<ParticipantInput>

/** Handles requests from participants' phones, and publishes the aggregated results to every window. */
export class Audience {
  readonly #room: Room
  readonly #phones: Phones
  readonly #ballots: Ballots
  readonly #nodes: PhoneNodes
  readonly #questions: Questions
  readonly #slides: SlideHistory
  readonly #labs: SessionLabs
  readonly #store: Store
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(room: Room, store: Store, labs: SessionLabs) {
    this.#room = room
    this.#store = store
    this.#labs = labs
    this.#slides = new SlideHistory(room, store)
    const schedulePublish = (): void => this.#schedulePublish()
    this.#phones = new Phones(room, store, schedulePublish)
    this.#ballots = new Ballots(room, store, schedulePublish)
    runCountdown(room)
    this.#nodes = new PhoneNodes(room)
    this.#questions = new Questions(room, store)
    for (const name of [removedEntry, shownQuestionEntry, answersEntry, markQuestionEntry])
      room.watch<unknown>(name, schedulePublish)
    this.#publish()
  }

  /** Applies a phone's vote, question, or other input, and responds with its new state. */
  async receive(exchange: Exchange): Promise<void> {
    const input = parseJsonBody(participantInputSchema, await readBody(exchange.request, maxBodyChars))
    this.#applyInput(this.#phones.join(exchange.request), input)
    this.sendParticipant(exchange)
  }

  sendParticipant({ request, response }: Exchange): void {
    const phone = this.#phones.of(request)
    setParticipantCookie(request, response)
    sendJson(response, phone === undefined ? unjoinedParticipant : this.#stateOf(phone))
  }

  /** @param site the URL of the published course, which the summary links to */
  sendSummary({ request, response }: Exchange, site?: string, handout?: Handout): void {
    const phone = this.#phones.of(request)
    if (phone === undefined) throw new RejectedRequestError("This browser hasn't joined the session.")
    const day: SessionSummary = {
      date: toLocalDate(new Date(this.#store.header.began)),
      branding: this.#store.header.branding,
      votes: this.#ballots.summaryFor(phone),
      questions: this.#questions.wantedBy(phone),
      labs: this.#labs.started(),
      slides: this.#slides.all(),
      ...shownMaterial(this.#store),
      ...(site !== undefined && { site }),
      ...(handout !== undefined && { handout: handout.request(this.#slides.all()) }),
    }
    sendJson(response, day)
  }

  #applyInput(phone: Phone, { name, row, vote, act, ask, takeBack, want, isSimulated }: ParticipantInput): void {
    // Schedule the broadcast first, because a later field of the request may be rejected after earlier fields were
    // applied.
    this.#schedulePublish()
    if (isSimulated === true && phone.isSimulated !== true) this.#phones.change(phone, { isSimulated })
    if (name !== undefined) this.#phones.change(phone, { name: sanitizeLine(this.#room, name, maxNameChars) })
    if (row !== undefined) this.#phones.change(phone, { row })
    if (vote !== undefined) this.#ballots.vote(phone, vote)
    if (act !== undefined) this.#nodes.act(phone, act)
    if (ask !== undefined) this.#questions.ask(phone, ask)
    if (takeBack !== undefined) this.#questions.takeBack(phone, takeBack)
    if (want !== undefined) this.#questions.want(phone, want)
  }

  #stateOf(phone: Phone): Participant {
    const node = this.#nodes.of(phone)
    return {
      number: phone.number,
      name: this.#phones.nameOf(phone),
      row: phone.row,
      votes: this.#ballots.of(phone),
      right: this.#ballots.correctCount(phone),
      asked: this.#ballots.answered,
      ...this.#questions.of(phone),
      ...(node && { node }),
    }
  }

  #schedulePublish(): void {
    if (this.#timer !== undefined) return
    const flush = contain('update the audience', () => {
      this.#timer = undefined
      this.#publish()
    })
    this.#timer = setTimeout(flush, publishDelayMs).unref()
  }

  #publish(): void {
    if (removeSimulated(this.#store, (cookie) => this.#phones.isConnected(cookie)) > 0) this.#ballots.recount()
    const best = this.#phones
      .all()
      .map((phone) => ({ name: this.#phones.nameOf(phone), right: this.#ballots.correctCount(phone) }))
      .filter(({ name, right }) => name !== '' && right > 0)
      .sort((a, b) => b.right - a.right)
      .slice(0, leaderboardSize)
    const turnout: Turnout = { phones: this.#phones.connected().length, asked: this.#ballots.answered, best }
    this.#ballots.publish()
    this.#phones.publish()
    this.#room.publishEntry(turnoutEntry, turnout)
    this.#questions.publish()
  }
}

/** The state of a browser that hasn't joined yet. */
const unjoinedParticipant: Participant = {
  number: 0,
  name: '',
  row: 0,
  votes: {},
  right: 0,
  asked: 0,
  asks: [],
  wants: [],
}

/** Returns the chapters and demos that the presenter has shown, in the order in which they first appeared. */
function shownMaterial(store: Store): Pick<SessionSummary, 'chapters' | 'demos'> {
  const entries = [...store.table<unknown>('entries')]
  const withPrefix = (prefix: string): (readonly [id: string, value: unknown])[] =>
    entries.flatMap(([name, value]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), value] as const] : []))
  return {
    chapters: withPrefix(chapterEntry('')).map(([module, title]) => ({ module, title: title as string })),
    demos: withPrefix(demoLinksEntry('')).map(([, demo]) => demo as DemoLinks),
  }
}
