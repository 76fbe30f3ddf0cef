import {
  answersEntry,
  audienceQuestionsEntry,
  markQuestionEntry,
  shownQuestionEntry,
  type AudienceQuestion,
  type Participant,
} from '../protocol/messages.ts'
import type { SessionSummary } from '../protocol/summary.ts'
import type { Phone } from './phones.ts'
import type { Room } from '../session/room.ts'
import { isRemoved, sanitizeLine, RejectedRequestError } from '../http/parse-request.ts'
import type { Store } from '../session/store.ts'

const maxQuestionChars = 140
/** The limit on unanswered questions per participant. */
const maxOpen = 3
/** The maximum number of listed questions, for both the presenter and the audience. */
const maxListed = 50

export interface StoredQuestion {
  readonly id: number
  readonly text: string
  /** The numbers of the participants who upvoted, starting with the author. */
  readonly wantedBy: readonly number[]
  readonly isAnswered: boolean
}

/** Manages the audience's questions and their upvotes. */
export class Questions {
  readonly #room: Room
  readonly #questions: Map<string, StoredQuestion>
  /** Stores the most recently assigned question ID under the key `id`. */
  readonly #lastId: Map<string, number>

  constructor(room: Room, store: Store) {
    this.#room = room
    this.#questions = store.table('questions')
    this.#lastId = store.table('last question')
    let shown = room.get(shownQuestionEntry) ?? null
    room.watch(shownQuestionEntry, (id) => {
      if (shown !== id) this.#mark(String(shown), true)
      shown = id
    })
    let written = this.#answers()
    room.watch(answersEntry, () => {
      const answers = this.#answers()
      for (const [id, answer] of Object.entries(answers))
        if (answer.trim() !== '' && answer !== written[id]) this.#mark(id, true)
      written = answers
    })
    room.watch(markQuestionEntry, (mark) => {
      if (mark !== null) this.#mark(String(mark.id), mark.isAnswered)
    })
  }

  ask({ number }: Phone, text: string): void {
    const line = sanitizeLine(this.#room, text, maxQuestionChars)
    const authored = this.#askedBy(number)
    if (line === '') throw new RejectedRequestError('Type a question.')
    if (authored.some((question) => question.text === line))
      throw new RejectedRequestError("You've already asked this question.")
    if (authored.filter(({ isAnswered }) => !isAnswered).length >= maxOpen)
      throw new RejectedRequestError(`You already have ${maxOpen} unanswered questions. Withdraw one to ask another.`)
    // Never reuse a withdrawn question's ID, because that question may still be on the projector or have a written
    // answer.
    const id = Math.max(this.#lastId.get('id') ?? 0, ...Array.from(this.#questions.values(), (each) => each.id)) + 1
    this.#lastId.set('id', id)
    this.#set({ id, text: line, wantedBy: [number], isAnswered: false })
  }

  takeBack({ number }: Phone, id: number): void {
    if (this.#askedBy(number).some((question) => question.id === id)) this.#questions.delete(String(id))
  }

  /** Authors can't remove the upvote on their own question. */
  want({ number }: Phone, id: number): void {
    const question = this.#questions.get(String(id))
    if (question === undefined) throw new RejectedRequestError('This question has been withdrawn.')
    const [author, ...others] = question.wantedBy
    if (author === number) return
    const otherVoters = others.filter((each) => each !== number)
    const voters = otherVoters.length < others.length ? otherVoters : [...others, number]
    this.#set({ ...question, wantedBy: [author!, ...voters] })
  }

  /** Returns what a participant asked and upvoted. They can withdraw only a question that their phone lists. */
  of({ number }: Phone): Pick<Participant, 'asks' | 'wants' | 'unlisted'> {
    const asks = this.#askedBy(number).map(({ id }) => id)
    const wants = this.#remaining().filter(({ wantedBy }) => wantedBy.includes(number))
    const unlisted = this.#ranked()
      .slice(maxListed)
      .filter(({ id, isAnswered }) => asks.includes(id) && !isAnswered)
    return { asks, wants: wants.map(({ id }) => id), ...(unlisted.length > 0 && { unlisted }) }
  }

  /** Returns the questions that a participant asked or upvoted, with the presenter's written answers. */
  wantedBy({ number }: Phone): SessionSummary['questions'] {
    const answers = this.#answers()
    return this.#remaining()
      .filter(({ wantedBy }) => wantedBy.includes(number))
      .map(({ id, text, isAnswered }) => ({ text, answer: answers[id] ?? '', isAnswered }))
  }

  /** Publishes the list, and closes the projector's question if it's no longer on the list. */
  publish(): void {
    const listed = this.#ranked().slice(0, maxListed)
    this.#room.publishEntry(audienceQuestionsEntry, listed)
    const shown = this.#room.get(shownQuestionEntry)
    if (shown !== undefined && !listed.some(({ id }) => id === shown)) this.#room.changeEntry(shownQuestionEntry, null)
  }

  /** Returns the questions that the presenter hasn't removed. */
  #remaining(): readonly StoredQuestion[] {
    return [...this.#questions.values()].filter(({ text }) => !isRemoved(this.#room, text))
  }

  /** Puts the unanswered questions first, and then sorts by upvotes. */
  #ranked(): readonly AudienceQuestion[] {
    const answers = this.#answers()
    return this.#remaining()
      .map(({ wantedBy, ...question }): AudienceQuestion => ({
        ...question,
        wanted: wantedBy.length,
        ...(answers[question.id] ? { answer: answers[question.id]! } : {}),
      }))
      .sort((a, b) => Number(a.isAnswered) - Number(b.isAnswered) || b.wanted - a.wanted || a.id - b.id)
  }

  #answers(): { readonly [id: string]: string } {
    return this.#room.get(answersEntry) ?? {}
  }

  #mark(id: string, isAnswered: boolean): void {
    const question = this.#questions.get(id)
    if (question !== undefined) this.#set({ ...question, isAnswered })
  }

  #askedBy(phone: number): readonly StoredQuestion[] {
    return this.#remaining().filter(({ wantedBy }) => wantedBy[0] === phone)
  }

  #set(question: StoredQuestion): void {
    this.#questions.set(String(question.id), question)
  }
}
