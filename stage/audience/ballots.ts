import { isDeepStrictEqual } from 'node:util'
import {
  answeredEntry,
  countdownEntry,
  handsEntry,
  liveResultsEntry,
  outcomeEntry,
  slidePositionEntry,
  privateVotesEntry,
  questionEntry,
  removedEntry,
  resultsEntry,
  votesEntry,
  type Participant,
  type Question,
  type ParticipantInput,
} from '../protocol/messages.ts'
import type { SessionSummary } from '../protocol/summary.ts'
import type { Votes } from '../protocol/votes.ts'
import type { Phone } from './phones.ts'
import type { Room } from '../session/room.ts'
import { isRemoved, sanitizeLine, RejectedRequestError } from '../http/parse-request.ts'
import type { Store } from '../session/store.ts'
import { correctAnswerOf, formatAnswer, optionsOf, withCorrectAnswer } from '../protocol/question-kinds.ts'

const maxAnswerChars = 60

const isResolved = (question: Question): boolean => correctAnswerOf(question) !== undefined

/** Collects and tallies votes. The audience sees the results only after the presenter reveals them. */
export class Ballots {
  readonly #room: Room
  readonly #store: Store
  /** Every question asked in this session, by ID, including the correct answer once it's revealed. */
  readonly #asked: Map<string, Question>
  readonly #changed = new Set<string>()

  /** @param onChange called when there are new results to publish */
  constructor(room: Room, store: Store, onChange: () => void) {
    this.#room = room
    this.#store = store
    this.#asked = store.table('asked')
    room.watch(questionEntry, (question) => {
      if (question === null) return
      // A revealed answer stays revealed, so going back a slide doesn't reopen voting.
      const answerFrom = isResolved(question) ? question : (this.#asked.get(question.id) ?? question)
      if (this.#hasNewOptions(question)) this.#startOver(question)
      else this.#record(question, answerFrom)
      onChange()
    })
    room.watch(outcomeEntry, (outcome) => {
      const question = this.#asked.get(outcome?.id ?? '')
      if (outcome === null || question === undefined) return
      if (this.#hasNewOptions(outcome)) this.#startOver({ ...outcome, slide: question.slide, title: question.title })
      else this.#record(question, isResolved(outcome) ? outcome : question)
      onChange()
    })
    const recountAndNotify = (): void => {
      this.recount()
      onChange()
    }
    for (const name of [resultsEntry(''), liveResultsEntry, removedEntry]) room.watch<unknown>(name, recountAndNotify)
    recountAndNotify()
  }

  /** The number of questions whose correct answer has been revealed, not counting those that got no votes. */
  get answered(): number {
    return [...this.#asked.values()].filter(
      (question) => question.kind === 'choice' && isResolved(question) && this.#votes(question.id).size > 0,
    ).length
  }

  vote({ number }: Phone, { question: id, option }: NonNullable<ParticipantInput['vote']>): void {
    const question = this.#asked.get(id)
    const shown = this.#room.get(questionEntry)
    const place = this.#room.get(slidePositionEntry)
    const countdown = this.#room.get(countdownEntry)
    if (question === undefined || shown?.id !== id || shown.slide !== place?.slide)
      throw new RejectedRequestError('Voting has closed because the presenter moved on.')
    if (isResolved(question))
      throw new RejectedRequestError('The answer has been revealed, so you can no longer change your vote.')
    if (countdown?.question === id && countdown.left <= 0) throw new RejectedRequestError('Time is up.')
    this.#votes(id).set(String(number), this.#parseAnswer(question, option))
    this.#changed.add(id)
  }

  /** Returns a participant's votes, by question ID. */
  of({ number }: Phone): Participant['votes'] {
    const entries = [...this.#asked.keys()].map((id) => [id, this.#votes(id).get(String(number))] as const)
    return Object.fromEntries(
      entries.filter((vote): vote is readonly [string, number | string] => vote[1] !== undefined),
    )
  }

  /** Returns a participant's votes as text, along with the correct answers that have been revealed. */
  summaryFor(phone: Phone): SessionSummary['votes'] {
    return Object.entries(this.of(phone)).map(([id, answer]) => {
      const question = this.#asked.get(id)!
      const correct = correctAnswerOf(question)
      const right = correct === undefined ? '' : formatAnswer(question, correct)
      return { title: question.title, text: question.text, own: formatAnswer(question, answer), right }
    })
  }

  correctCount(phone: Phone): number {
    return Object.entries(this.of(phone)).filter(([id, option]) => {
      const question = this.#asked.get(id)!
      return question.kind === 'choice' && question.right === option
    }).length
  }

  /** Makes the next {@link publish} recount the votes for every question. */
  recount(): void {
    for (const id of this.#asked.keys()) this.#changed.add(id)
  }

  publish(): void {
    for (const id of this.#changed) {
      this.#changed.delete(id)
      const question = this.#asked.get(id)!
      const votes = this.#count(question)
      this.#room.publishEntry(answeredEntry(id), this.#votes(id).size)
      this.#room.publishEntry(privateVotesEntry(id), votes)
      this.#room.publishEntry(votesEntry(id), this.#areResultsVisible(question) ? votes : null)
    }
  }

  #record(question: Question, answerFrom: Question): void {
    this.#asked.set(question.id, withCorrectAnswer(question, correctAnswerOf(answerFrom)))
    this.#changed.add(question.id)
  }

  #hasNewOptions(question: Question): boolean {
    return !isDeepStrictEqual(optionsOf(question), optionsOf(this.#asked.get(question.id) ?? question))
  }

  /**
   * Reopens a question whose options have changed. A vote is an option's index, so the earlier votes and hand counts
   * move to an ID of their own, where reports and summaries still list them under the earlier options.
   */
  #startOver(question: Question): void {
    const { id } = question
    const earlier = { ...this.#asked.get(id)!, id: `replaced ${this.#asked.size}` }
    this.#record(earlier, earlier)
    for (const [participant, vote] of this.#votes(id)) this.#votes(earlier.id).set(participant, vote)
    this.#votes(id).clear()
    this.#asked.set(id, withCorrectAnswer(question, undefined))
    this.#changed.add(id)
    this.#room.renameEntry(handsEntry(id), handsEntry(earlier.id))
    this.#room.renameEntry(resultsEntry(id), resultsEntry(earlier.id))
  }

  #areResultsVisible(question: Question): boolean {
    const switches = [resultsEntry(question.id), liveResultsEntry]
    return isResolved(question) || switches.some((name) => this.#room.get(name) === true)
  }

  #count(question: Question): Votes {
    const votes = [...this.#votes(question.id).values()]
    if (question.kind !== 'choice') return votes.map(String).filter((text) => !isRemoved(this.#room, text))
    return question.options.map((_, option) => votes.filter((vote) => vote === option).length)
  }

  #parseAnswer(question: Question, answer: number | string): number | string {
    if (question.kind === 'choice') {
      if (typeof answer === 'number' && Object.hasOwn(question.options, answer)) return answer
      throw new RejectedRequestError("That isn't one of this question's options.")
    }
    const line = sanitizeLine(this.#room, String(answer), maxAnswerChars)
    switch (question.kind) {
      case 'number': {
        const number = normalizeNumber(line)
        if (number !== '') return number
        throw new RejectedRequestError(`"${line}" isn't a number. Enter your answer in digits.`)
      }
      case 'text':
        if (line !== '') return line
        throw new RejectedRequestError('Type an answer.')
    }
  }

  /** Returns a question's votes, keyed by participant number. */
  #votes(question: string): Map<string, number | string> {
    return this.#store.table(`votes ${question}`)
  }
}

/** Accepts `1,000`, `1 000`, a decimal comma as in `0,5`, and `50%`. Returns an empty string for anything else. */
function normalizeNumber(line: string): string {
  const text = line.normalize('NFKC').replace('−', '-').replace(/ ?%$/, '')
  const hasThousands = /^-?[1-9]\d{0,2}(?:[, ]\d{3})+(?:\.\d+)?$/.test(text)
  const number = hasThousands ? text.replaceAll(/[, ]/g, '') : text.replace(',', '.')
  return Number.isFinite(Number(number)) ? number : ''
}
