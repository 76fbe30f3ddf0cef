import { statSync } from 'node:fs'
import type { NetworkModeration } from '../../../network/host/network.ts'
import { listed, type Recovery } from '../../../network/host/recovery.ts'
import { networkModerationEntry, recoveriesTable } from '../../../stage/protocol/network-messages.ts'
import { standingsTable, type Standings } from '../../../stage/protocol/arena-standings.ts'
import { removedEntry, answersEntry, handsEntry, type Question } from '../../../stage/protocol/messages.ts'
import type { Phone } from '../../../stage/audience/phones.ts'
import type { StoredQuestion } from '../../../stage/audience/questions.ts'
import { removeSimulated } from '../../../stage/audience/rehearsal.ts'
import { passedTable, removeSimulatedWork } from '../../../stage/board/tables.ts'
import type { ShownSlide } from '../../../stage/session/slide-history.ts'
import { Store } from '../../../stage/session/store.ts'
import type { Branding } from '../../../stage/protocol/summary.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { readStuckRules, type StuckRule } from './stuck-section.ts'

/** The saved data of one workshop session. */
export interface SessionRecord {
  readonly branding?: Branding | undefined
  readonly began: Date
  readonly ended: Date
  readonly phones: number
  /** The votes on each question, in the order that the presenter asked the questions. */
  readonly votes: readonly Vote[]
  /** The audience's questions, sorted by upvotes, highest first. */
  readonly questions: readonly (Pick<StoredQuestion, 'text' | 'isAnswered'> & {
    readonly wanted: number
    readonly answer: string
  })[]
  readonly labs: readonly SessionLabProgress[]
  readonly arenas: readonly SessionArena[]
  /** The result of module 17's finale. Hidden names are empty. */
  readonly finale: readonly Recovery[]
  readonly slides: readonly ShownSlide[]
  /** Caveats about the data, such as entries that were skipped. */
  readonly notes: readonly string[]
}

export type Vote = Question & {
  /** The number of raised hands that the presenter counted for each option. Empty if they counted none. */
  readonly hands: readonly number[]
  /** Each participant's answer. The name is empty for an anonymous participant. */
  readonly answers: readonly { readonly name: string; readonly answer: number | string }[]
}

export interface SessionArena {
  readonly lab: string
  readonly submissions: number
  /** Undefined if no match finished, and in saved session format 1. Hidden names are empty. */
  readonly standings: Standings | undefined
}

export interface SessionLabProgress {
  readonly lab: string
  /** How many tasks each participant passes, highest first. We promise the audience that progress is anonymous. */
  readonly passed: readonly number[]
  readonly stuck: readonly StuckRule[]
}

/** @param withNames whether to include participants' names */
export function readSession(file: string, manifests: readonly Manifest[], withNames: boolean): SessionRecord {
  const store = Store.snapshot(file)
  if (store.problem !== undefined) {
    throw new ExecutionError(
      `Can't read the saved session ${file}: ${store.problem}.`,
      'Update Peerlab or repair the file. To report on another session, run: npx peerlab session report <date>',
    )
  }
  const simulated = removeSimulated(store)
  const labs = manifests.map(({ id }) => id)
  const hadSimulatedWork = removeSimulatedWork(store, labs)
  const entries = store.table<unknown>('entries')
  const removed = new Set(((entries.get(removedEntry) ?? []) as readonly string[]).map((text) => text.toLowerCase()))
  const isShown = (text: string): boolean => !removed.has(text.toLowerCase())
  const shownName = (name = ''): string => (withNames && isShown(name) ? name : '')
  const phones = new Map(Array.from(store.table<Phone>('phones').values(), (phone) => [String(phone.number), phone]))
  const answers = (entries.get(answersEntry) ?? {}) as { readonly [id: string]: string }
  const votes = Array.from(store.table<Question>('asked').values(), (question): Vote => {
    const given = Array.from(store.table<number | string>(`votes ${question.id}`), ([phone, answer]) => ({
      name: shownName(phones.get(phone)?.name),
      answer,
    }))
    const { counts = [] } = (entries.get(handsEntry(question.id)) ?? {}) as { readonly counts?: readonly number[] }
    const hands = counts.some((count) => count > 0) ? counts : []
    return { ...question, hands, answers: given.filter(({ answer }) => typeof answer === 'number' || isShown(answer)) }
  })
  return {
    branding: store.header.branding,
    began: new Date(store.header.began),
    ended: statSync(file).mtime,
    phones: phones.size,
    votes: labelRepeats(votes.filter(({ answers: given, hands }) => given.length + hands.length > 0)),
    questions: Array.from(store.table<StoredQuestion>('questions').values(), ({ id, text, wantedBy, isAnswered }) => ({
      text,
      // A saved session may have a written answer without this mark.
      isAnswered: isAnswered || Boolean(answers[id]),
      wanted: wantedBy.length,
      answer: answers[id] ?? '',
    }))
      .filter(({ text }) => isShown(text))
      .sort((a, b) => b.wanted - a.wanted),
    labs: manifests.flatMap(({ id: lab, tasks }) => {
      const passed = Array.from(passedTable(store, lab).values(), (ids) => ids.length)
      if (passed.length === 0) return []
      const stuck = readStuckRules(store, lab, tasks)
      return [{ lab, passed: passed.sort((a, b) => b - a), stuck }]
    }),
    arenas: labs.flatMap((lab) => readArena(store, lab, shownName)),
    finale: readFinale(store, shownName),
    slides: [...store.table<ShownSlide>('slides').values()],
    notes: [
      phones.values().some(({ isSimulated }) => isSimulated) &&
        (hadSimulatedWork
          ? 'The votes and questions were simulated. The labs include only real participants.'
          : 'This was a rehearsal: all participants were simulated.'),
      simulated > 0 && `Excluded ${formatCount(simulated, 'simulated participants')} from a rehearsal.`,
      store.skippedLines.length > 0 &&
        `Skipped ${formatCount(store.skippedLines.length, 'corrupt lines')} in the saved session.`,
    ].filter((note) => note !== false),
  }
}

/** Adds the slide's number to a question that several slides asked, so that a spreadsheet doesn't add up their votes. */
function labelRepeats(votes: readonly Vote[]): readonly Vote[] {
  return votes.map((vote) => {
    const { title, text, slide } = vote
    if (!votes.some((other) => other.title === title && other.text === text && other.slide !== slide)) return vote
    return text === '' ? { ...vote, title: `${title} (slide ${slide})` } : { ...vote, text: `${text} (slide ${slide})` }
  })
}

function readFinale(store: Store, shownName: (name: string) => string): readonly Recovery[] {
  const { removed = [] } = store.table<NetworkModeration>('entries').get(networkModerationEntry) ?? {}
  const rows = [...store.table<Recovery>(recoveriesTable).values()].filter(({ address }) => !removed.includes(address))
  // Names are hidden before sorting, because the order would give them away.
  return listed(rows.map((row) => ({ ...row, name: shownName(row.name) })))
}

function readArena(store: Store, lab: string, shownName: (name: string) => string): readonly SessionArena[] {
  const submissions = store.table(`arena ${lab}`).size
  if (submissions === 0) return []
  const saved = store.table<Standings>(standingsTable).get(lab)
  const standings = saved && {
    ...saved,
    tables: saved.tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) => (row.isSample ? row : { ...row, name: shownName(row.name) })),
    })),
  }
  return [{ lab, submissions, standings }]
}
