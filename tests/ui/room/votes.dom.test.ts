/** Tests voting in one presenter window. tests/e2e/browser/stage.sampled.test.ts covers syncing between windows. */
import { expect, test } from 'vitest'
import { slidePositionEntry, questionEntry, votesEntry } from '../../../stage/protocol/messages.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { joinRoom } from '../support/room.ts'

/** Opens a presenter window in a new session. */
async function open() {
  const window = await joinRoom()
  return {
    ...window,
    ...(await import('../../../ui/room/votes.ts')),
    ...(await import('../../../ui/room/polls.ts')),
  }
}

test("an option's count of raised hands is clamped to an integer from 0 to 999, and the other options' counts don't change", async () => {
  const { votes } = await open()
  await fc.assert(
    fc.property(fc.uuid(), fc.oneof(fc.double(), fc.integer()), (id, typed) => {
      votes.setHands(id, 3, 0, 8)
      votes.setHands(id, 3, 1, typed)
      const [first, count, last] = votes.of(id, 3).counts
      expect(first).toBe(8)
      expect(last).toBe(0)
      expect(count).toSatisfy(Number.isInteger)
      expect(count).toBeGreaterThanOrEqual(0)
      expect(count).toBeLessThanOrEqual(999)
      if (Number.isInteger(typed) && typed >= 0 && typed <= 999) expect(count).toBe(typed)
    }),
    cases(200),
  )
})

test('the counts of raised hands are reset when the number of options changes', async () => {
  const { votes } = await open()
  votes.setHands('fanout', 4, 1, 3)
  expect(votes.of('fanout', 4).counts).toEqual([0, 3, 0, 0])
  expect(votes.of('fanout', 3)).toEqual({ counts: [0, 0, 0], isRevealed: false })
})

test("phone votes are added to the counts of raised hands once the votes are shown, and revealing the answer doesn't change the totals", async () => {
  const { votes, room } = await open()
  votes.setHands('both', 2, 0, 3)
  expect(votes.total('both', 2)).toEqual([3, 0])
  room.say(votesEntry('both'), [1, 4])
  votes.setRevealed('both', 2, true)
  expect(votes.total('both', 2)).toEqual([4, 4])
  votes.setHands('both', 2, 1, 2)
  expect(votes.of('both', 2)).toEqual({ counts: [3, 2], isRevealed: true })
})

test('an ad hoc poll is open only on its own slide, until the presenter ends it', async () => {
  const { polls, room } = await open()
  const goTo = (slide: number): void => room.say(slidePositionEntry, { slide, clicks: 0 })
  goTo(4)
  polls.start({ text: 'Clear?', kind: 'choice', options: ['yes', 'no'] })
  expect(room.get(questionEntry)).toEqual(polls.open())
  goTo(5)
  expect(polls.open()).toBeUndefined()
  goTo(4)
  expect(polls.open()).toMatchObject({ text: 'Clear?', slide: 4 })
  polls.end()
  expect(polls.open()).toBeUndefined()
  expect(room.get(questionEntry)).toBeUndefined()
})
