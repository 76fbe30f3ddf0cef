import { expect, test } from 'vitest'
import { downloadEvidence } from '../../../../labs/01-download/contract/evidence.ts'
import { costsAtMost, finishesWithin } from '../../../../labs/01-download/contract/cost.ts'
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

test('costsAtMost() measures packets per downloaded piece and breaks the total down by message type', () => {
  const cost = run.sent().length / (4 * 8)
  const counts = countsByType(run.sent()).toSorted((a, b) => parseInt(b) - parseInt(a))
  expect(costsAtMost(cost).measure(evidence).value).toBe(cost)
  expect(costsAtMost(cost).check(evidence)).toBeUndefined()
  expect(costsAtMost(2).check(evidence).happened).toBe(
    `it cost ${cost.toFixed(2)} on average. The swarm sent ${run.sent().length} packets (${counts.join(', ')}).`,
  )
})

// Four peers need 128 KiB each. The server alone uploads 64 KiB/s (8 s), and all nodes together upload 128 KiB/s (4 s).
test('finishesWithin() compares a slow download with the lower bound and the server-only time', () => {
  const pieces = run.received('piece')
  const seconds = pieces.at(-1)!.time / 1000
  const fromServer = Math.round((100 * pieces.filter(({ from }) => from === 0).length) / 32)
  const { expected, happened } = finishesWithin(0.5).check(evidence)
  expect(expected).toBe('All peers should finish within 2.0 s')
  expect(happened).toContain('The lower bound is 4.0 s, and a server alone takes 8.0 s')
  expect(happened).toContain(`the download took ${seconds.toFixed(1)} s, and ${fromServer}% of the pieces`)
  expect(finishesWithin(2).measure(evidence).value).toBeCloseTo(seconds / 4)
})
