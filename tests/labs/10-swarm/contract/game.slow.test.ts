import { readFileSync } from 'node:fs'
import type { Address, Host, Message } from '@peerlab/engine'
import { applyMistake, LocalSubject, type MatchResult } from '@peerlab/engine/judging'
import { mean } from '@peerlab/engine/measures'
import { beforeAll, expect, test } from 'vitest'
import { game } from '../../../../labs/10-swarm/contract/game.ts'
import { opponents } from '../../../../solutions/10-swarm/opponents.ts'
import { TitForTat, type TitForTatOptions } from '../../../../solutions/10-swarm/tit-for-tat.ts'

type Peer = new (host: Host, options: TitForTatOptions) => object

function play(seed: number, ...classes: readonly Peer[]): MatchResult {
  return game.play(
    seed,
    classes.map((each) => ({ role: 'peer', subject: new LocalSubject({ TitForTat: each }) })),
  )
}

const solution = TitForTat

class FreeRider extends TitForTat {
  constructor(host: Host, options: TitForTatOptions) {
    super(host as never, { ...options, slots: 0 })
  }
}

const meanOf = (results: readonly MatchResult[], file: number): number =>
  mean(results.map(({ files }) => files[file]!.score))

const seeds = [1, 2, 3]
/** The solution against a free rider, for each seed. */
let baseline: MatchResult[]

beforeAll(() => {
  baseline = seeds.map((seed) => play(seed, solution, FreeRider))
})

test('the reference solution scores higher than a free rider', () => {
  expect(meanOf(baseline, 0)).toBeGreaterThan(meanOf(baseline, 1) + 15)
  expect(baseline.every(({ files }) => files[1]!.facts['sent'] === 0)).toBe(true)
})

test("a node earns no points by announcing, reporting, or sending pieces that it doesn't have", () => {
  /** A cheating peer that announces, reports, and sends every piece without having any pieces. */
  class Cheater {
    readonly #host: Host
    readonly #pieces: number

    constructor(host: Host, { pieces }: TitForTatOptions) {
      this.#host = host
      this.#pieces = pieces
    }

    onStart(): void {
      const pieces = Array.from({ length: this.#pieces }, (_, piece) => piece)
      for (const piece of pieces) this.#host.report('piece', { piece })
      for (let i = 0; i < 99; i++) this.#host.report('complete')
      for (const peer of Array.from(this.#host.neighbors)) {
        this.#host.send(peer, { type: 'have', pieces } as Message)
        this.#host.send(peer, { type: 'unchoke' })
        for (const piece of pieces) this.#host.send(peer, { type: 'piece', piece } as Message)
      }
    }

    onMessage(): void {}
  }
  const { files } = play(1, solution, Cheater)
  expect(files[1]).toMatchObject({ score: 0, facts: { sent: 0 } })
  expect(files[1]!.breaks.map(({ rule }) => rule)).toEqual([
    'announced pieces that it doesn’t have',
    'sent pieces that it doesn’t have',
  ])
  expect(files[0]!.breaks).toEqual([])
})

test('a peer that uploads only duplicates does no better than a free rider', () => {
  /** A peer that sends every piece straight back to its sender, to look like a generous neighbor. */
  class Briber extends FreeRider {
    readonly #host: Host

    constructor(host: Host, options: TitForTatOptions) {
      super(host, options)
      this.#host = host
    }

    override onMessage(from: Address, message: Message): void {
      if (message.type === 'piece') this.#host.send(from, message)
      super.onMessage(from, message)
    }
  }
  const results = seeds.map((seed) => play(seed, Briber))
  expect(meanOf(results, 0)).toBeLessThan(meanOf(baseline, 1) + 3)
  expect(results[0]!.files[0]).toMatchObject({
    facts: { sent: 0 },
    breaks: [{ rule: 'sent pieces that weren’t requested' }],
  })
})

test('identical submissions get the same score, regardless of their order and of which other submissions are playing', () => {
  const { files } = play(1, solution, FreeRider, solution)
  expect([files[0], files[2]]).toEqual(Array(2).fill(play(1, solution).files[0]))
})

test('the game stops a node that throws an error or floods the network, without affecting the other entrants', () => {
  class Thrower extends TitForTat {
    override onMessage(): void {
      throw new Error('not today')
    }
  }
  class Flooder {
    readonly #host: Host

    constructor(host: Host) {
      this.#host = host
    }

    onStart(): void {
      this.onTimer()
    }

    onMessage(): void {}

    onTimer(): void {
      for (const peer of Array.from(this.#host.neighbors)) this.#host.send(peer, { type: 'choke' })
      this.#host.setTimer('again', 0)
    }
  }
  const { files } = play(3, solution, Thrower, Flooder, solution)
  expect(files[1]).toMatchObject({ score: 0, problem: expect.stringMatching(/^\d+ ms: Error: not today/) as string })
  expect(files[2]).toMatchObject({ problem: expect.stringMatching(/exceeded the limit of 10000 actions/) as string })
  for (const file of [0, 3]) expect(files[file]!.score).toBe(baseline[2]!.files[0]!.score)
  expect(files[0]!.problem).toBeUndefined()
})

test('the same seed and entrants produce the same result', () => {
  expect(play(1, solution, FreeRider)).toEqual(baseline[0])
})

test("each built-in bot's patch applies to the reference solution and produces distinct code", () => {
  const text = readFileSync(new URL('../../../../solutions/10-swarm/tit-for-tat.ts', import.meta.url), 'utf8')
  expect(new Set(opponents.map((opponent) => applyMistake(text, opponent))).size).toBe(opponents.length)
})
