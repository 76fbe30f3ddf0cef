import { LocalSubject } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { game } from '../../../../labs/10-swarm/contract/game.ts'
import { TitForTat } from '../../../../solutions/10-swarm/tit-for-tat.ts'

test("a submission's score is the percentage of the file that its peers downloaded", () => {
  const downloaded = [new Set<string>(), new Set<string>()]
  const entrants = downloaded.map((pieces) => {
    class Counting extends TitForTat {
      readonly #address: number

      constructor(host, options) {
        super(host, options)
        this.#address = host.address
      }

      override onMessage(from, message): void {
        if (message.type === 'piece') pieces.add(`${this.#address} ${message.piece}`)
        super.onMessage(from, message)
      }
    }
    return { role: 'peer', subject: new LocalSubject({ TitForTat: Counting }) }
  })
  const { files } = game.play(1, entrants)
  // Each entrant has 3 peers, and the file has 48 pieces.
  const percentages = downloaded.map(({ size }) => (100 * size) / (3 * 48))
  expect(files[0].score).toBeCloseTo(percentages[0], 6)
  expect(files[1].score).toBeCloseTo(percentages[1], 6)
  // In the second round, a single entrant runs all 19 peers for 40 seconds.
  downloaded[0].clear()
  const { together } = game.play(1, [entrants[0]], true)
  expect(together).toBeCloseTo(downloaded[0].size / 19 / (40 / 60), 6)
})
