import { isDeepStrictEqual } from 'node:util'
import { parseStandings, standingsTable } from '../protocol/arena-standings.ts'
import { contain, isCanceled, messageOf } from '../../shared/contain.ts'
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { arenaEntry, arenaPath, removedEntry, type ArenaState } from '../protocol/messages.ts'
import type { Room } from '../session/room.ts'
import { sendNotFound, type Exchange } from '../http/router.ts'
import type { Store } from '../session/store.ts'
import { backgroundSlots, type Job, type JobContext, type JobQueue } from './job-queue.ts'

/** Runs lab submissions against each other in one network. See docs/audience.md. */
export interface ArenaRunner {
  /** The labs that have an arena. */
  readonly labs: readonly string[]
  /** Resolves to the standings as JSON. Built-in bots are added if there are too few players. */
  readonly play: (lab: string, players: readonly ArenaPlayer[], seeds: number, context: JobContext) => Promise<string>
}

/** How many matches run at once. Unless there's only one slot, this leaves one for the board and the scores. */
export const arenaSlots = backgroundSlots > 2 ? 2 : 1

export interface ArenaPlayer {
  readonly name: string
  readonly files: SubmittedFiles
}

interface ArenaRun {
  /** The latest standings, as JSON. */
  result?: string
  /** Increases each time the standings are updated. */
  version: number
  /** True if a submission arrived after the current run started. */
  isStale: boolean
  isPlaying: boolean
  job?: Job<string>
  /** The players' names in the latest run. */
  names?: string
  /** The error message if the last run failed. */
  problem?: string
}

/** A quick run gives early standings, and a second run with more seeds makes the standings less dependent on luck. */
const seedCounts = [4, 20]

/** Tracks the players and standings of each lab's arena, and reruns an arena whenever a submission arrives. */
export class SessionArena {
  readonly #arena: ArenaRunner | undefined
  readonly #room: Room
  readonly #store: Store
  readonly #nameOf: (from: string) => string
  readonly #games = new Map<string, ArenaRun>()
  readonly #queue: JobQueue

  /** @param nameOf returns the display name for a participant's computer */
  constructor(
    arena: ArenaRunner | undefined,
    room: Room,
    store: Store,
    queue: JobQueue,
    nameOf: (from: string) => string,
  ) {
    this.#queue = queue
    this.#arena = arena
    this.#room = room
    this.#store = store
    this.#nameOf = nameOf
    // The standings contain names, so they're outdated when the presenter removes or restores one.
    room.watch(removedEntry, () => {
      for (const [lab, { names }] of this.#games) if (names !== this.#namesIn(lab)) this.#scheduleRun(lab)
    })
  }

  hasArena(lab: string): boolean {
    return this.#arena?.labs.includes(lab) === true
  }

  /** Adds a player, or replaces that player's earlier submission. */
  join(lab: string, from: string, files: SubmittedFiles): void {
    this.#players(lab).set(from, files)
    this.#scheduleRun(lab)
  }

  /** Removes a player, unless they've joined with other code. */
  remove(lab: string, from: string, files: SubmittedFiles): void {
    if (!isDeepStrictEqual(this.#players(lab).get(from), files)) return
    this.#players(lab).delete(from)
    this.#store.table(standingsTable).delete(lab)
    this.#games.get(lab)?.job?.cancel()
    this.#scheduleRun(lab)
  }

  /** The first request for a lab's standings starts its arena. */
  sendStandings({ response, pathname }: Exchange): void {
    const lab = this.#arena?.labs.find((id) => pathname === `/${arenaPath(id)}`)
    if (lab === undefined) return sendNotFound(response)
    const { result } = this.#games.get(lab) ?? this.#scheduleRun(lab)
    response
      .writeHead(result === undefined ? 204 : 200, { 'content-type': 'application/json', 'cache-control': 'no-store' })
      .end(result)
  }

  #players(lab: string): Map<string, SubmittedFiles> {
    return this.#store.table(`arena ${lab}`)
  }

  #namesIn(lab: string): string {
    return Array.from(this.#players(lab).keys(), this.#nameOf).join('\n')
  }

  #scheduleRun(lab: string): ArenaRun {
    const game = this.#games.getOrInsert(lab, { version: 0, isStale: true, isPlaying: false })
    game.isStale = true
    if (game.isPlaying) this.#publishState(lab, game)
    else contain('run the arena', () => this.#runUntilCurrent(lab, game))()
    return game
  }

  /** Runs the arena repeatedly until the standings include the latest submissions. Runs for one lab never overlap. */
  async #runUntilCurrent(lab: string, game: ArenaRun): Promise<void> {
    game.isPlaying = true
    while (game.isStale) {
      game.isStale = false
      for (const seeds of seedCounts) {
        this.#publishState(lab, game)
        const players = Array.from(this.#players(lab), ([from, files]) => ({ name: this.#nameOf(from), files }))
        game.names = this.#namesIn(lab)
        game.job = this.#queue.add({ priority: 'arena', owner: this, slots: arenaSlots }, (context) =>
          this.#arena!.play(lab, players, seeds, context),
        )
        try {
          game.result = await game.job.result
          game.version++
          const standings = players.length === 0 ? undefined : parseStandings(game.result)
          if (standings !== undefined) this.#store.table(standingsTable).set(lab, standings)
          delete game.problem
        } catch (error) {
          if (!isCanceled(error)) game.problem = messageOf(error)
        }
        if (game.isStale) break
      }
    }
    game.isPlaying = false
    this.#publishState(lab, game)
  }

  #publishState(lab: string, { version, isPlaying, problem }: ArenaRun): void {
    const players = this.#players(lab).size
    const state: ArenaState = { version, isPlaying, players, ...(problem !== undefined && { problem }) }
    this.#room.publishEntry(arenaEntry(lab), state)
  }
}
