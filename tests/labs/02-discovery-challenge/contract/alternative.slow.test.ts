import { LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/02-discovery-challenge/contract/index.ts'
import { Membership } from '../../../../solutions/02-discovery-challenge/alternative.ts'

test('heartbeat gossip earns bronze', async () => {
  const task = contract.tasks(publicDraw).find(({ id }) => id === 'bronze')!
  const { finding } = await task.check(async () => new LocalSubject({ Membership }))
  expect(finding?.happened).toBeUndefined()
})
