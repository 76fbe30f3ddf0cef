import { availableParallelism } from 'node:os'
import {
  rankArena,
  type ArenaFile,
  type ArenaResult,
  type ArenaRow,
  type CopiesRound,
  type Game,
  type PlayedSeed,
} from '@peerlab/engine/judging'
import { lossOf } from '../../grading/loss.ts'
import { graderPrograms } from '../../grading/programs/programs.ts'
import { heapLimit } from '../../grading/sandbox/protections.ts'
import type { LabScript } from '../../../course/labs/bundle.ts'
import { answerLimit, ArenaLane, type Lost } from './arena-lane.ts'
import { fileLimits } from './measured-subject.ts'

/** A file that somebody gave to the arena. */
export interface ArenaEntry {
  readonly name: string
  readonly isSample: boolean
  /** Its code, or why there is none. */
  readonly script: LabScript | { readonly problem: string }
}

export interface ArenaOptions {
  readonly seeds: readonly number[]
  /** How many networks are played at the same time; no place depends on it. */
  readonly lanes?: number
  /** Called after each network, with how many there are in all. */
  readonly onPlayed?: (played: number, all: number) => void
}

/** The second round needs to show a large difference only. */
const copiesSeeds = 3

/** What the arena needs of a lane. */
export type Lane = Pick<ArenaLane, 'begin' | 'ask' | 'lose' | 'close'>
type NewLane = (scripts: ReadonlyMap<number, LabScript>) => Lane

/** Plays all seeds, and makes the tables. `newLane` is there for tests. */
export async function playArena(
  lab: string,
  entries: readonly ArenaEntry[],
  options: ArenaOptions,
  newLane?: NewLane,
): Promise<ArenaResult> {
  const programs = await graderPrograms()
  const contract = await programs.contractOf(lab)
  const { game } = (await import(contract)) as { readonly game: Game }
  const arena = new Arena(newLane ?? ((scripts) => new ArenaLane(programs, scripts)), contract, game, entries, options)
  try {
    return await arena.play()
  } finally {
    await arena.close()
  }
}

class Arena {
  readonly #game: Game
  readonly #entries: readonly ArenaEntry[]
  readonly #options: ArenaOptions
  readonly #contract: string
  readonly #scripts: ReadonlyMap<number, LabScript>
  readonly #lanes: readonly Lane[]
  readonly #roles = new Map<number, string>()
  /** Files that take no part, and why. */
  readonly #problems = new Map<number, string>()

  constructor(newLane: NewLane, contract: string, game: Game, entries: readonly ArenaEntry[], options: ArenaOptions) {
    this.#game = game
    this.#entries = entries
    this.#options = options
    this.#contract = contract
    const scripts = new Map<number, LabScript>()
    for (const [file, { script }] of entries.entries()) {
      if ('problem' in script) this.#problems.set(file, script.problem)
      else scripts.set(file, script)
    }
    this.#scripts = scripts
    const lanes = Math.min(options.lanes ?? Math.min(2, availableParallelism()), options.seeds.length)
    this.#lanes = Array.from({ length: lanes }, () => newLane(scripts))
  }

  async play(): Promise<ArenaResult> {
    await this.#begin()
    const { seeds } = this.#options
    const game = this.#game
    const played = await this.#playAll()
    const files = this.#entries.map(({ name, isSample }, file): ArenaFile => ({
      name,
      isSample,
      role: this.#roles.get(file),
      problem: this.#problems.get(file),
    }))
    const ranked = rankArena(game, files, played)
    const copies = await this.#copyWinner(ranked.tables[0]?.rows[0], played)
    const { lab, title, rule, limits } = game
    const words = [limits, ...limitsInWords]
    return { lab, title, rule, seeds, ...ranked, ...(copies !== undefined && { copies }), limits: words }
  }

  async close(): Promise<void> {
    await Promise.all(this.#lanes.map((lane) => lane.close()))
  }

  /** Says what each file is. One that breaks its sandbox is nothing. */
  async #begin(): Promise<void> {
    await Promise.all(
      this.#lanes.map(async (lane) => {
        for (;;) {
          const scripts = new Map([...this.#scripts].filter(([file]) => !this.#problems.has(file)))
          const roles = await lane.begin(this.#contract, scripts)
          if ('kind' in roles) {
            await this.#lose(lane, roles)
            continue
          }
          for (const each of roles) {
            if ('role' in each) this.#roles.set(each.file, each.role)
            else this.#problems.set(each.file, each.problem)
          }
          return
        }
      }),
    )
  }

  /**
   * When exactly a process runs out of memory differs from machine to machine. So a file that loses its sandbox takes no
   * part at all, and all seeds are played again without it.
   */
  async #playAll(): Promise<readonly PlayedSeed[]> {
    const { seeds, onPlayed } = this.#options
    for (;;) {
      const files = this.#entries.flatMap((_, file) => (this.#problems.has(file) ? [] : [file]))
      if (files.length === 0) return []
      const left = [...seeds]
      const played: PlayedSeed[] = []
      let isWhole = true
      await Promise.all(
        this.#lanes.map(async (lane) => {
          for (let seed = left.shift(); seed !== undefined && isWhole; seed = left.shift()) {
            const answer = await lane.ask({ kind: 'play', seed, files })
            if (answer.kind === 'played') {
              played.push({ seed, files, result: answer.result })
              onPlayed?.(played.length, seeds.length)
            } else {
              isWhole = false
              await this.#lose(lane, answer as Lost)
            }
          }
        }),
      )
      if (isWhole) return played.sort((a, b) => seeds.indexOf(a.seed) - seeds.indexOf(b.seed))
    }
  }

  /** The second round: the same networks, and everybody has the winner's file. */
  async #copyWinner(winner: ArenaRow | undefined, played: readonly PlayedSeed[]): Promise<CopiesRound | undefined> {
    const { together } = this.#game
    if (together === undefined || winner === undefined || winner.score === null) return undefined
    const compared = played.slice(0, copiesSeeds)
    const left = [...compared]
    const copied: number[] = []
    await Promise.all(
      this.#lanes.map(async (lane) => {
        for (let next = left.shift(); next !== undefined; next = left.shift()) {
          const answer = await lane.ask({ kind: 'play', seed: next.seed, files: next.files.map(() => winner.file) })
          if (answer.kind === 'played') copied.push(answer.result.together!)
          else return // alone among its copies it takes more than it may
        }
      }),
    )
    if (copied.length < compared.length) return undefined
    const own = compared.map(({ result }) => result.together!)
    return { file: winner.file, measure: together, own: mean(own), copied: mean(copied) }
  }

  async #lose(lane: Lane, lost: Lost): Promise<void> {
    const { isLate, ...ending } = await lane.lose(lost.file)
    const late = isLate ? 'sandbox' : undefined
    this.#problems.set(lost.file, lossOf(late, { ...lost, kind: 'lost' }, ending, answerLimit).message)
  }
}

/** In order of size, so that the sum does not depend on who was ready first. */
function mean(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b).reduce((sum, value) => sum + value, 0) / values.length
}

const limitsInWords = [
  `In one run, all nodes of a file may take ${fileLimits.steps / 1e6} million steps of loops and calls, and say ${fileLimits.said / 1e6} MB.`,
  `A file that needs more than ${heapLimit} MiB of memory, or ${answerLimit / 1000} s for a single call, takes no part.`,
]
