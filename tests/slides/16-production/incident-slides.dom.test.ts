import { mount } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import RoomBallot from '../../../slides/16-production/components/RoomBallot.vue'
import RoomPage from '../../../slides/16-production/components/RoomPage.vue'
import { addressEntry, handsEntry, votesEntry } from '../../../stage/protocol/messages.ts'
import { room } from '../../../ui/room/room-state.ts'

function ballotWith(entries: Record<string, unknown>) {
  const spy = vi.spyOn(room, 'get').mockImplementation((entry) => entries[entry])
  onTestFinished(() => spy.mockRestore())
  return mount(RoomBallot, { props: { id: 'next', text: 'What now?', options: ['Ban peer-02', 'Wait'] } })
}

test('an on-call slide has its graph in its first render', () => {
  expect(mount(RoomPage, { props: { after: 0 } }).text()).toContain('Late blocks so far')
})

test('an open ballot shows how to join a shared session', () => {
  expect(ballotWith({ [addressEntry]: 'http://talk.example/' }).text()).toContain('talk.example')
})

test("a ballot counts phones and raised hands, and the presenter's decision stands until more people vote", () => {
  const entries = { [votesEntry('next')]: [1, 0], [handsEntry('next')]: { counts: [0, 3] } }
  expect(ballotWith(entries).get('.is-chosen').text()).toBe('B Wait3 votes')
  const decidedAt = (turnout) => ballotWith({ ...entries, 'decision next': { option: 0, turnout } }).get('.is-chosen')
  expect([3, 0].map((turnout) => decidedAt(turnout).text())).toEqual(['A Ban peer-021 vote', 'B Wait3 votes'])
})
