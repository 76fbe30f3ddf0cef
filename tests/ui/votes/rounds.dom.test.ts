import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { questionEntry, votesEntry } from '../../../stage/protocol/messages.ts'
import { mockSlide } from '../support/host.ts'
import { joinRoom } from '../support/room.ts'

const prediction = { id: 'p', question: 'How many?', options: ['few', 'all'], answer: 0 }

test.each([
  ['Poll', { id: 'p', options: ['a', 'b'] }],
  ['Predict', { prediction }],
  ['Quiz', { questions: [{ question: 'p', options: [{ text: 'a', right: true }], because: '' }] }],
])('a repeated <%s> asks the phones a new question', async (name, props) => {
  const { room } = await joinRoom()
  mockSlide({ frontmatter: { round: 2 } })
  mount((await import(`../../../ui/votes/${name}.vue`)).default, { props })
  expect(room.get(questionEntry).id).toBe('p #2')
})

test.each([
  [{}, '17'],
  [{ round: 2 }, '29'],
  [{ round: 2, earlierVotes: [{ id: 'p', round: 1 }] }, '17'],
])('a result with the front matter %j shows %s votes', async (frontmatter, count) => {
  const { tell } = await joinRoom()
  await tell(votesEntry('p'), [17, 0])
  await tell(votesEntry('p #2'), [29, 0])
  mockSlide({ frontmatter })
  const { default: PredictResult } = await import('../../../ui/votes/PredictResult.vue')
  expect(mount(PredictResult, { props: { prediction } }).text()).toContain(count)
})
