import { LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/08b-scoring/contract/index.ts'
import { topicScores } from '../../../../solutions/08b-scoring/score-params.ts'
import { describeContract } from '../../describe-contract.ts'

const returning = (topics: unknown) => async () => new LocalSubject({ topicScores: () => topics })
const live = {
  ...topicScores().v3,
  timeInMeshCap: 10,
  firstMessageDeliveriesWeight: 0,
  meshMessageDeliveriesWeight: -1,
  meshMessageDeliveriesThreshold: 2,
  meshMessageDeliveriesWindow: 1500,
  invalidMessageDeliveriesWeight: -0.5,
  invalidMessageDeliveriesDecay: 0.9,
}

describeContract(
  'a tuning with small rewards instead of large penalties',
  contract,
  returning({ v3: live, v4: { ...live, meshMessageDeliveriesThreshold: 0 } }),
)

test.each([{}, null, 7, { v3: null }, { v3: {} }, { v3: { ...live, meshMessageDeliveriesWeight: 0 } }])(
  'parameters that are invalid or turn scoring off fail every task (%#)',
  async (topics) => {
    for (const task of contract.tasks(publicDraw))
      expect((await task.check(returning(topics))).finding?.kind).toBe('failed')
  },
)
