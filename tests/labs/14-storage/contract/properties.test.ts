import { expect, test } from 'vitest'
import { storageEvidence, hardTimes } from '../../../../labs/14-storage/contract/evidence.ts'
import { isCheap } from '../../../../labs/14-storage/contract/properties.ts'
import { gatherAndReplay } from '../../replay.ts'

const spec = hardTimes(1)
const { gathered, run } = await gatherAndReplay('14-storage', 'FileKeeper', spec)
const evidence = storageEvidence(gathered)

test('the cost is the number of pieces fetched and stored per new piece', () => {
  const total = (field: string) => run.reports('repair').reduce((sum, repair) => sum + repair[field], 0)
  expect(isCheap.measure(evidence).value).toBeCloseTo((total('fetched') + total('made')) / total('made'))
})
