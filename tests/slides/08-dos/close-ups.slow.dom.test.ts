import { expect, test } from 'vitest'
import { slotUseOf } from '../../../slides/08-dos/views/arrivals.ts'
import { openView } from '../../ui/support/view.ts'

test.each([
  ['overall', 'attacker 22'],
  ['per-peer', 'honest peer 6'],
])("with the %s limit, the only token among the slide's ten requests goes to %s", async (limit, winner) => {
  const { page, seek } = await openView(
    () => import('../../../slides/08-dos/views/TokenRequests.vue'),
    { scenario: 'flood', seed: 7, parameters: { limit, duration: 4800 } },
    { since: 4730 },
  )
  await seek(4747)
  const label = page.get('[role=img]').attributes('aria-label')!
  expect(label).toContain(`${winner}: takes a token`)
  expect(label.match(/no token left/g)).toHaveLength(9)
})

test.each([
  [0, '2 of 1,000,000 parts are in, so it keeps its slot'],
  [250, 'a part is late, so it loses its slot'],
])('with a deadline of %i ms, the slow request reads "%s"', async (pace, status) => {
  const { page, seek } = await openView(() => import('../../../slides/08-dos/views/SlotTimes.vue'), {
    scenario: 'flood',
    seed: 7,
    parameters: {
      attack: 'drip',
      limit: 'none',
      flooders: 1,
      floodRate: 2,
      honestRate: 0.5,
      parts: 4,
      pace,
      duration: 6000,
    },
  })
  await seek(5900)
  expect(page.text()).toContain('An honest request: all 4 parts are in')
  expect(page.text()).toContain(`The attacker’s request: ${status}`)
  expect(page.text().match(/evicted at the \d+ ms/g)).toEqual(pace > 0 ? ['evicted at the 250 ms'] : null)
})

test('time that an early part leaves unused carries over to the next deadline, as it does in the server', () => {
  const arrivals = [0, 10, 400, 800].map(
    (time, i) => ({ time, sender: 1, outcome: 'admitted', request: 0, part: i + 1, parts: 4 }) as const,
  )
  expect(slotUseOf(arrivals, arrivals[0], 250)).toEqual({ partTimes: [0, 10, 400], isComplete: false, end: 750 })
})

test.each([
  [false, 54],
  [true, 3],
])('with address validation set to %s, one query is followed by a response of %i blocks', async (proof, blocks) => {
  const { page, seek } = await openView(() => import('../../../slides/08-dos/views/OneQuery.vue'), {
    scenario: 'amplification',
    seed: 7,
    parameters: { proof, start: 0, questions: 1, duration: 400 },
  })
  expect(page.findAll('rect.fill-bad')).toHaveLength(1)
  await seek(400)
  expect(page.findAll('rect.fill-bad')).toHaveLength(1 + blocks)
})

test.each([
  [0, 'The bucket has 8 of 8 tokens', '0 got in', '0 dropped'],
  [1970, 'The bucket has 0 of 8 tokens', '14 got in', '9 dropped'],
  [4390, 'The bucket has 8 of 8 tokens', '14 got in', '9 dropped'],
])('at %i ms into a two-second flood, the close-up reads "%s", "%s", and "%s"', async (time, ...phrases) => {
  const { page, seek } = await openView(() => import('../../../slides/08-dos/views/OneBucket.vue'), {
    scenario: 'flood',
    seed: 7,
    parameters: { size: 5, flooders: 1, honestRate: 0.1, allowed: 4, floodRate: 12, start: 100, duration: 4500 },
    actions: [2100, 4400].map((time) => ({ time, input: { action: 'flood', with: { node: 4 } } })),
  })
  await seek(time)
  for (const phrase of phrases) expect(page.get('[role=img]').attributes('aria-label')).toContain(phrase)
})

test('without its internals, the node accounts for every request as served or not served', async () => {
  const { page, seek } = await openView(
    () => import('../../../slides/08-dos/views/FloodQueues.vue'),
    { scenario: 'flood', seed: 7, parameters: { limit: 'per-peer', flooders: 1, floodRate: 600 } },
    { isAveraged: true, hidesInternals: true },
  )
  await seek(14_000)
  expect(
    page
      .findAll('text')
      .map((text) => text.text())
      .slice(3),
  ).toEqual(['1 attacker616 requests/s', 'served', '5/s', 'your node', '611/s not served'])
})

test('in a narrow frame, the senders have short labels, which fit beside the node', async () => {
  const { page } = await openView(
    () => import('../../../slides/08-dos/views/FloodQueues.vue'),
    { scenario: 'flood', seed: 7, parameters: { duration: 4500 } },
    {},
    340,
  )
  expect(page.findAll('tspan').map((text) => text.text())).toEqual(['honest', '0/s', 'attackers', '0/s'])
})
