import { contain, messageOf } from './contain.ts'
import type { SentFiles } from './lab-code.ts'
import { arenaEntry, arenaPath, type ArenaState } from './messages.ts'
import type { Room } from './room.ts'
import { sendNotFound, type Exchange } from './router.ts'
import type { Store } from './store.ts'

/** Lets files play in one network; see docs/arena.md. */
export interface PlayArena {
  /** The labs that have a game. */
  readonly labs: readonly string[]
  /** Comes back with the result as JSON. Without players, or with few, sample players join. */
  readonly play: (lab: string, players: readonly ArenaPlayer[], seeds: number) => Promise<string>
}

export interface ArenaPlayer {
  readonly name: string
  readonly files: SentFiles
}

interface PlayedGame {
  /** The last table, as JSON. */
  result?: string
  /** Counts the tables. */
  version: number
  /** Somebody has sent a file since the game began. */
  isStale: boolean
  isPlaying: boolean
  /** Why the last game could not be played. */
  problem?: string
}

/** The first table comes soon, and a second one that depends less on luck. */
const rounds = [4, 20]

/** The games of a room: who plays in them, and the last table of each. A game is played again when somebody sends a file. */
export class ArenaOfRoom {
  readonly #arena: PlayArena | undefined
  readonly #room: Room
  readonly #store: Store
  readonly #nameOf: (from: string) => string
  readonly #games = new Map<string, PlayedGame>()

  /** @param nameOf how the room calls a computer */
  constructor(arena: PlayArena | undefined, room: Room, store: Store, nameOf: (from: string) => string) {
    this.#arena = arena
    this.#room = room
    this.#store = store
    this.#nameOf = nameOf
  }

  hasGame(lab: string): boolean {
    return this.#arena?.labs.includes(lab) === true
  }

  /** Takes part from now on, or with a new version of the files. */
  join(lab: string, from: string, files: SentFiles): void {
    this.#players(lab).set(from, files)
    this.#play(lab)
  }

  /** The first request for a lab's standings starts its game. */
  sendStandings({ response, pathname }: Exchange): void {
    const lab = this.#arena?.labs.find((id) => pathname === `/${arenaPath(id)}`)
    if (lab === undefined) return sendNotFound(response)
    const { result } = this.#games.get(lab) ?? this.#play(lab)
    response
      .writeHead(result === undefined ? 204 : 200, { 'content-type': 'application/json', 'cache-control': 'no-store' })
      .end(result)
  }

  #players(lab: string): Map<string, SentFiles> {
    return this.#store.table(`arena ${lab}`)
  }

  #play(lab: string): PlayedGame {
    const game: PlayedGame = this.#games.get(lab) ?? { version: 0, isStale: true, isPlaying: false }
    this.#games.set(lab, game)
    game.isStale = true
    if (game.isPlaying) this.#tell(lab, game)
    else contain('run the arena', () => this.#playOn(lab, game))()
    return game
  }

  /** One game at a time, and once more if somebody has sent a file meanwhile. */
  async #playOn(lab: string, game: PlayedGame): Promise<void> {
    game.isPlaying = true
    while (game.isStale) {
      game.isStale = false
      for (const seeds of rounds) {
        this.#tell(lab, game)
        const players = Array.from(this.#players(lab), ([from, files]) => ({ name: this.#nameOf(from), files }))
        try {
          game.result = await this.#arena!.play(lab, players, seeds)
          game.version++
          delete game.problem
        } catch (error) {
          game.problem = messageOf(error)
        }
        if (game.isStale) break
      }
    }
    game.isPlaying = false
    this.#tell(lab, game)
  }

  #tell(lab: string, { version, isPlaying, problem }: PlayedGame): void {
    const players = this.#players(lab).size
    const state: ArenaState = { version, isPlaying, players, ...(problem !== undefined && { problem }) }
    this.#room.say(arenaEntry(lab), state)
  }
}
