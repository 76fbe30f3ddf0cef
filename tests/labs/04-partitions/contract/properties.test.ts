import { encodedSize } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { storeEvidence } from '../../../../labs/04-partitions/contract/evidence.ts'
import { costsAtMost } from '../../../../labs/04-partitions/contract/cost.ts'
import {} from '../../../../labs/04-partitions/contract/properties.ts'
import { gatherAndReplay } from '../../replay.ts'

const spec = {
  scenario: 'partition',
  seed: 1,
  parameters: { records: 'register', size: 8, cutAt: 5000, spendAt: 6000, healAfter: 5000, duration: 20_000 },
}
const { gathered, run } = await gatherAndReplay('04-partitions', 'AntiEntropy', spec)
const evidence = storeEvidence(gathered)

test('the sync cost is the number of bytes per entry learned after the partition heals, excluding periodic root digests', () => {
  const healed = 10_000
  const isPeriodic = ({ type, ranges }) => type === 'compare' && ranges.length === 1 && ranges[0].prefix === ''
  const headerBytes = 20 + 8 // IPv4 and UDP header sizes.
  const bytes = gathered.sent
    .filter(({ time, message }) => time >= healed && !isPeriodic(message))
    .reduce((sum, { message }) => sum + headerBytes + encodedSize(message), 0)
  const entries = run.reports('learned').filter(({ time }) => time >= healed).length
  expect(costsAtMost(1).measure(evidence).value).toBe(bytes / entries)
  expect(costsAtMost(bytes / entries).check(evidence)).toBeUndefined()
  expect(costsAtMost(1).check(evidence).happened).toContain(
    `it cost ${Math.round(bytes / entries)}. The replicas sent ${bytes} bytes to repair ${entries} missing entries`,
  )
})
