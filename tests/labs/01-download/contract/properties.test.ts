import { expect, test } from 'vitest'
import { downloadEvidence } from '../../../../labs/01-download/contract/evidence.ts'
import { costsAtMost, finishesWithin } from '../../../../labs/01-download/contract/properties.ts'
import { countsByType, gatherAndReplay } from '../../replay.ts'

const spec = {
  scenario: 'file-distribution',
  seed: 1,
  parameters: {
    size: 5,
    pieces: 8,
    pieceLength: 16,
    serverUpload: 64,
    peerUpload: 16,
    peerDownload: 320,
    freeRiders: 0,
    liars: 0,
  },
}
const { gathered, run } = await gatherAndReplay('01-download', 'Download', spec)
const evidence = downloadEvidence(gathered)

test('the cost is the number of packets per piece that the peers need', () => {
  const cost = run.sent().length / (4 * 8)
  const counts = countsByType(run.sent()).toSorted((a, b) => parseInt(b) - parseInt(a))
  expect(costsAtMost(cost).measure(evidence).value).toBe(cost)
  expect(costsAtMost(cost).check(evidence)).toBeUndefined()
  expect(costsAtMost(2).check(evidence).happened).toBe(
    `it took ${cost.toFixed(1)}: ${run.sent().length} packets in total (${counts.join(', ')})`,
  )
})

// Four peers need 128 KiB each. The server alone uploads 64 KiB/s (8 s), and all nodes together upload 128 KiB/s (4 s).
test('a slow download is compared with the lower bound and with the server alone, in seconds', () => {
  const pieces = run.received('piece')
  const seconds = pieces.at(-1)!.time / 1000
  const fromServer = Math.round((100 * pieces.filter(({ from }) => from === 0).length) / 32)
  const { expected, happened } = finishesWithin(0.5).check(evidence)
  expect(expected).toBe('at most 2.0 s: the bound is 4.0 s')
  expect(happened).toContain(
    `it took ${seconds.toFixed(1)} s; a server alone takes 8.0 s; ${fromServer} % of the pieces`,
  )
  expect(finishesWithin(2).measure(evidence).value).toBeCloseTo(seconds / 4)
})
