import { expect, test } from 'vitest'
import { checkArithmetic } from '../../../../cli/simulate/score/arithmetic.ts'
import { configWith } from './configs.ts'

test.each([
  [{ topic: { meshMessageDeliveriesWeight: 0 } }, 'withholding'],
  [{ topic: { invalidMessageDeliveriesWeight: 0 } }, 'invalid-messages'],
  [{ topic: { topicWeight: 0 } }, 'unscored'],
  [{ params: { behaviourPenaltyWeight: 0 } }, 'free-promises'],
])('turning a defense off with %j is a finding', (changes, id) => {
  expect(checkArithmetic(configWith(changes))).toContainEqual(expect.objectContaining({ level: 'finding', id }))
})

test('reports the tolerated rate, the cost, and the half-life of broken promises', () => {
  const params = { decayInterval: '6s', behaviourPenaltyDecay: 0.9993, behaviourPenaltyWeight: -160 }
  const { message } = checkArithmetic(configWith({ params })).find(({ id }) => id === 'promise-rate')!
  expect(message).toMatch(/per 24 minutes.* 12 broken promises.* -5760.* half-life of 99 minutes/)
})
