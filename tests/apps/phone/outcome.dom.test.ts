import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { votesEntry } from '../../../stage/protocol/messages.ts'
import { joinAsParticipant } from '../../ui/support/participant.ts'

test.each([
  ['10', 1],
  ['8', 2],
  ['12', 2],
  ['0', 4],
])('an estimate of %s for a result of 10 ranks %i', async (own, rank) => {
  const { accept, tell } = await joinAsParticipant()
  const { contactServer } = await import('../../../ui/room/use-participant.ts')
  const { default: Outcome } = await import('../../../apps/phone/Outcome.vue')
  const page = mount(Outcome, { props: { question: { id: 'q', kind: 'number', result: 10 } } })
  void contactServer()
  await accept({ votes: { q: own } })
  await tell(votesEntry('q'), ['0', '12', '10', '8'])
  expect(page.text()).toContain(`${rank === 1 ? 'closest' : rank} of 4`)
  expect(page.classes('is-right')).toBe(own === '10')
})
