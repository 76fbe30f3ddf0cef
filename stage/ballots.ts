import {
  answeredEntry,
  countdownEntry,
  liveResultsEntry,
  placeEntry,
  privateVotesEntry,
  questionEntry,
  removedEntry,
  resultsEntry,
  votesEntry,
  type Countdown,
  type OwnDay,
  type Participant,
  type Place,
  type Question,
  type Say,
  type Votes,
} from './messages.ts'
import type { Phone } from './phones.ts'
import type { Room } from './room.ts'
import { isRemoved, readLine, Refused } from './said.ts'
import type { Store } from './store.ts'

/** Of a typed answer, in characters. */
const maxAnswer = 60

/** As on the slide and on the phones. */
export const letterOf = (option: number): string => String.fromCharCode(65 + option)

/** Falls back to the option's letter, because an author can remove an option after people have voted for it. */
export function answerText(options: readonly string[], answer: number | string): string {
  return typeof answer === 'number' ? (options[answer] ?? letterOf(answer)) : answer
}

/** What phones answer to the questions of the slides, and what was right. The room sees it when the leader shows it. */
export class Ballots {
  readonly #room: Room
  readonly #store: Store
  /** Every question that was put to the room, by its id, with the answer once it was shown. */
  readonly #asked: Map<string, Question>
  readonly #changed = new Set<string>()

  /** @param onChange is called when there is something new to tell */
  constructor(room: Room, store: Store, onChange: () => void) {
    this.#room = room
    this.#store = store
    this.#asked = store.table('asked')
    room.watch(questionEntry, (said) => {
      const question = said as Question | null
      if (question === null) return
      // What was shown stays known: a leader who goes back a slide does not open the vote again.
      const right = question.right ?? this.#asked.get(question.id)?.right
      this.#asked.set(question.id, { ...question, ...(right !== undefined && { right }) })
      this.#changed.add(question.id)
      onChange()
    })
    const tellAll = (): void => {
      this.recount()
      onChange()
    }
    for (const name of [resultsEntry(''), liveResultsEntry, removedEntry]) room.watch(name, tellAll)
    tellAll()
  }

  /** How many questions have been answered by showing what is right. */
  get answered(): number {
    return [...this.#asked.values()].filter(({ right }) => right !== undefined).length
  }

  vote({ number }: Phone, { question: id, option }: NonNullable<Say['vote']>): void {
    const question = this.#asked.get(id)
    const shown = this.#room.get(questionEntry) as Question | undefined
    const place = this.#room.get(placeEntry) as Place | undefined
    const countdown = this.#room.get(countdownEntry) as Countdown | undefined
    if (question === undefined || shown?.id !== id || shown.slide !== place?.slide)
      throw new Refused('The room has moved on to a different slide.')
    if (question.right !== undefined) throw new Refused('The answer has been shown, so votes can no longer change.')
    if (countdown?.question === id && countdown.left <= 0) throw new Refused('Time is up.')
    this.#votes(id).set(String(number), this.#read(question, option))
    this.#changed.add(id)
  }

  /** What a phone answered, by question. */
  of({ number }: Phone): Participant['votes'] {
    const own = [...this.#asked.keys()].map((id) => [id, this.#votes(id).get(String(number))] as const)
    return Object.fromEntries(own.filter((vote): vote is readonly [string, number | string] => vote[1] !== undefined))
  }

  /** What a phone answered, in words, with the right answer where the leader has shown one. */
  inWords(phone: Phone): OwnDay['votes'] {
    return Object.entries(this.of(phone)).map(([id, answer]) => {
      const { text, options, right } = this.#asked.get(id)!
      return { text, own: answerText(options, answer), right: right === undefined ? '' : answerText(options, right) }
    })
  }

  /** How many of its answers were right. */
  rightOf(phone: Phone): number {
    return Object.entries(this.of(phone)).filter(([id, option]) => this.#asked.get(id)?.right === option).length
  }

  /** Makes the next {@link tell} count every question again. */
  recount(): void {
    for (const id of this.#asked.keys()) this.#changed.add(id)
  }

  tell(): void {
    for (const id of this.#changed) {
      this.#changed.delete(id)
      const question = this.#asked.get(id)!
      const votes = this.#count(question)
      this.#room.say(answeredEntry(id), this.#votes(id).size)
      this.#room.say(privateVotesEntry(id), votes)
      this.#room.say(votesEntry(id), this.#isShown(question) ? votes : null)
    }
  }

  #isShown({ id, right }: Question): boolean {
    return [resultsEntry(id), liveResultsEntry].some((name) => this.#room.get(name) === true) || right !== undefined
  }

  #count({ id, options, typed }: Question): Votes {
    const votes = [...this.#votes(id).values()]
    if (typed !== undefined) return votes.map(String).filter((text) => !isRemoved(this.#room, text))
    return options.map((_, option) => votes.filter((vote) => vote === option).length)
  }

  #read({ options, typed }: Question, answer: number | string): number | string {
    if (typed === undefined) {
      if (typeof answer === 'number' && Object.hasOwn(options, answer)) return answer
      throw new Refused('The question has no such answer.')
    }
    const line = readLine(this.#room, String(answer), maxAnswer)
    // Half of the world writes 0,5.
    const number = line.replace(',', '.')
    if (line !== '' && (typed === 'text' || Number.isFinite(Number(number)))) return typed === 'text' ? line : number
    throw new Refused(typed === 'number' ? `"${line}" is not a number. Write it with digits.` : 'Type an answer.')
  }

  /** By the phone's number. */
  #votes(question: string): Map<string, number | string> {
    return this.#store.table(`votes ${question}`)
  }
}
