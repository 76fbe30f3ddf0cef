import { Run } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { showLive, showStart } from '../../../../cli/simulate/live/show-live.ts'
import { terminal } from '../../support/terminal.ts'

function finished(latency: number): Run {
  const run = new Run({ scenario: 'gossip', seed: 3, parameters: { size: 12, fanout: 2, latency } })
  run.finish()
  return run
}

/** A simulated run stands in for the live one, whose times differ on every machine. */
const result = {
  live: finished(5),
  simulated: { run: finished(4), hasLink: true },
  record: { spread: { latest: {} }, lastEventTime: 31.5 },
  reason: 'over',
  ports: Array(12),
  latency: { mean: 4, least: 1.25, most: 9 },
  addsLatency: false,
  speed: 1,
  checks: [
    { title: 'all ports are released', violation: null },
    { title: 'no node gets an echo', violation: { expected: 'no echo', happened: 'node 2 got m0 back' } },
  ],
}

test('prints a live run next to its simulation, as a table and a chart, or as sentences with --plain', async () => {
  const table = terminal()
  const plain = terminal({ plain: true })
  showStart(table, { ...result.live.spec, lab: '03-gossip' }, { nodes: 12, connections: 48 })
  showLive(table, result)
  const record = { spread: {}, lastEventTime: 60_000 }
  showLive(plain, { ...result, simulated: { run: result.simulated.run }, record, speed: 10, addsLatency: true })
  await expect(`${table.captured.out}\n${plain.captured.out}`).toMatchFileSnapshot('snapshots/result.txt')
})
