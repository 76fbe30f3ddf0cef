/**
 * A thread that plays: it holds the game and the simulation, and asks each file's sandbox over its pipes. The process that
 * started it watches the clock, and ends a sandbox whose answer does not come.
 */
import type { SourceMapPayload } from 'node:module'
import { parentPort, workerData } from 'node:worker_threads'
import { SubjectGone, type Entrant, type Game, type MatchResult } from '@peerlab/engine/judging'
import { askOver, type Connection } from '../../grading/sandbox/connection.ts'
import type { Ask } from '../../grading/sandbox/remote-subject.ts'
import { MeasuredSubject } from './measured-subject.ts'

export type ArenaOrder =
  /** Comes first. Answered by what each file is. */
  | { readonly kind: 'begin'; readonly contract: string; readonly files: readonly ArenaScript[] }
  /** Plays one network. A file that is there twice has two entrants. */
  | { readonly kind: 'play'; readonly seed: number; readonly files: readonly number[] }

export interface ArenaScript {
  /** The number of the file. */
  readonly file: number
  readonly sourceMap: SourceMapPayload
  readonly connection: Connection
}

export type ArenaAnswer =
  | { readonly kind: 'begun'; readonly roles: readonly FileRole[] }
  | { readonly kind: 'played'; readonly result: MatchResult }
  /** The sandbox of this file is gone, or must go. */
  | {
      readonly kind: 'lost'
      readonly file: number
      readonly why: string | undefined
      readonly place: string | undefined
    }

/** What a file is in the game, or why it is nothing. */
export type FileRole = { readonly file: number } & ({ readonly role: string } | { readonly problem: string })

/** Turns, odd while an answer is awaited, and the number of the file that has to answer. */
const clock = workerData as Int32Array

let game: Game | undefined
const scripts = new Map<number, ArenaScript & { readonly ask: Ask }>()

parentPort!.on('message', (order: ArenaOrder) => void carryOut(order))

async function carryOut(order: ArenaOrder): Promise<void> {
  try {
    parentPort!.postMessage(await answerTo(order))
  } catch (error) {
    if (!(error instanceof SubjectGone)) throw error
    const { offence, place } = error
    parentPort!.postMessage({ kind: 'lost', file: clock[1]!, why: offence, place } satisfies ArenaAnswer)
  }
}

async function answerTo(order: ArenaOrder): Promise<ArenaAnswer> {
  if (order.kind === 'play') {
    const subjects = new Map(order.files.map((file) => [file, subjectOf(file)]))
    const entrants = order.files.map((file): Entrant => ({ role: roles.get(file)!, subject: subjects.get(file)! }))
    return { kind: 'played', result: game!.play(order.seed, entrants) }
  }
  game = ((await import(order.contract)) as { readonly game: Game }).game
  for (const script of order.files) scripts.set(script.file, { ...script, ask: timed(script) })
  const found = order.files.map(({ file }) => roleOf(file, game!))
  for (const each of found) if ('role' in each) roles.set(each.file, each.role)
  return { kind: 'begun', roles: found }
}

const roles = new Map<number, string>()

function timed({ file, connection }: ArenaScript): Ask {
  const ask = askOver(connection)
  return (line) => {
    clock[1] = file
    Atomics.add(clock, 0, 1)
    try {
      return ask(line)
    } finally {
      Atomics.add(clock, 0, 1)
    }
  }
}

function subjectOf(file: number): MeasuredSubject {
  const { ask, sourceMap } = scripts.get(file)!
  return new MeasuredSubject({ ask, sourceMap })
}

/** A file is what it exports the class of. */
function roleOf(file: number, { roles: known }: Game): FileRole {
  const subject = subjectOf(file)
  const loaded = subject.load()
  if (!loaded.ok) return { file, problem: `it cannot be loaded: ${loaded.error.name}: ${loaded.error.message}` }
  const setup = { node: 0, address: 1, neighbors: [], stream: [1, 2, 3, 4], storage: [], options: {} }
  let problem = ''
  for (const { id, class: name } of known) {
    const made = subject.create({ ...setup, class: name })
    if (made.ok || made.error.name !== 'MissingExport') return { file, role: id }
    problem ||= made.error.message
  }
  return { file, problem }
}
