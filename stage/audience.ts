import * as v from 'valibot'
import { Ballots } from './ballots.ts'
import { contain } from './contain.ts'
import type { LabsOfRoom } from './labs-of-room.ts'
import {
  removedEntry,
  shownQuestionEntry,
  turnoutEntry,
  type OwnDay,
  type Participant,
  type Say,
  type Turnout,
} from './messages.ts'
import { PhoneNodes } from './phone-nodes.ts'
import { markPhone, Phones, type Phone } from './phones.ts'
import { Questions } from './questions.ts'
import { removeSimulated } from './rehearsal.ts'
import type { Room } from './room.ts'
import { sendJson, type Exchange } from './router.ts'
import { bodyOf, maxName, readJson, readLine, Refused } from './said.ts'
import { SlidesSeen } from './slides-seen.ts'
import type { Store } from './store.ts'
import { whole } from './valid-entry.ts'

/** Of what a phone says, in bytes. */
const maxSay = 2000
/** What comes close together is told at once, after so many ms. */
const tellAfter = 100
const bestShown = 5
const maxRow = 99

export const sayShape = v.object({
  name: v.exactOptional(v.string()),
  row: v.exactOptional(v.pipe(whole, v.maxValue(maxRow))),
  vote: v.exactOptional(v.object({ question: v.string(), option: v.union([whole, v.string()]) })),
  act: v.exactOptional(v.string()),
  ask: v.exactOptional(v.string()),
  takeBack: v.exactOptional(whole),
  want: v.exactOptional(whole),
  isSimulated: v.exactOptional(v.boolean()),
}) satisfies v.GenericSchema<Say>

/** What people in the room do with their phones: the answers to their requests, and what all windows hear of it. */
export class Audience {
  readonly #room: Room
  readonly #phones: Phones
  readonly #ballots: Ballots
  readonly #nodes: PhoneNodes
  readonly #questions: Questions
  readonly #slides: SlidesSeen
  readonly #labs: LabsOfRoom
  readonly #store: Store
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(room: Room, store: Store, labs: LabsOfRoom) {
    this.#room = room
    this.#store = store
    this.#labs = labs
    this.#slides = new SlidesSeen(room, store)
    const tellSoon = (): void => this.#tellSoon()
    this.#phones = new Phones(room, store, tellSoon)
    this.#ballots = new Ballots(room, store, tellSoon)
    this.#nodes = new PhoneNodes(room)
    this.#questions = new Questions(room, store)
    for (const name of [removedEntry, shownQuestionEntry]) room.watch(name, tellSoon)
    this.#tell()
  }

  /** Applies a phone's vote, question, or other input, and responds with its new state. */
  async receive(exchange: Exchange): Promise<void> {
    const said = readJson(sayShape, await bodyOf(exchange.request, maxSay))
    this.#hear(this.#phones.join(exchange.request), said)
    this.sendParticipant(exchange)
  }

  sendParticipant({ request, response }: Exchange): void {
    const phone = this.#phones.of(request)
    markPhone(request, response)
    sendJson(response, phone === undefined ? nobody : this.#told(phone))
  }

  sendDay({ request, response }: Exchange): void {
    const phone = this.#phones.of(request)
    if (phone === undefined) throw new Refused('This browser has not taken part.')
    const day: OwnDay = {
      date: this.#store.header.began.slice(0, 10),
      votes: this.#ballots.inWords(phone),
      questions: this.#questions.wantedBy(phone),
      labs: this.#labs.started(),
      slides: this.#slides.all(),
    }
    sendJson(response, day)
  }

  #hear(phone: Phone, { name, row, vote, act, ask, takeBack, want, isSimulated }: Say): void {
    // First, because the rest can be refused halfway.
    this.#tellSoon()
    if (isSimulated === true && phone.isSimulated !== true) this.#phones.change(phone, { isSimulated })
    if (name !== undefined) this.#phones.change(phone, { name: readLine(this.#room, name, maxName) })
    if (row !== undefined) this.#phones.change(phone, { row })
    if (vote !== undefined) this.#ballots.vote(phone, vote)
    if (act !== undefined) this.#nodes.act(phone, act)
    if (ask !== undefined) this.#questions.ask(phone, ask)
    if (takeBack !== undefined) this.#questions.takeBack(phone, takeBack)
    if (want !== undefined) this.#questions.want(phone, want)
  }

  #told(phone: Phone): Participant {
    const node = this.#nodes.of(phone)
    return {
      number: phone.number,
      name: this.#phones.nameOf(phone),
      row: phone.row,
      votes: this.#ballots.of(phone),
      right: this.#ballots.rightOf(phone),
      ...this.#questions.idsOf(phone),
      ...(node && { node }),
    }
  }

  #tellSoon(): void {
    if (this.#timer !== undefined) return
    const tell = contain('update the audience', () => {
      this.#timer = undefined
      this.#tell()
    })
    this.#timer = setTimeout(tell, tellAfter).unref()
  }

  #tell(): void {
    if (removeSimulated(this.#store, (cookie) => this.#phones.isConnected(cookie)) > 0) this.#ballots.recount()
    const best = this.#phones
      .all()
      .map((phone) => ({ name: this.#phones.nameOf(phone), right: this.#ballots.rightOf(phone) }))
      .filter(({ name, right }) => name !== '' && right > 0)
      .sort((a, b) => b.right - a.right)
      .slice(0, bestShown)
    const turnout: Turnout = { phones: this.#phones.here().length, asked: this.#ballots.answered, best }
    this.#ballots.tell()
    this.#phones.tell()
    this.#room.say(turnoutEntry, turnout)
    this.#questions.tell()
  }
}

/** What a browser is told that has said nothing yet. */
const nobody: Participant = { number: 0, name: '', row: 0, votes: {}, right: 0, asks: [], wants: [] }
