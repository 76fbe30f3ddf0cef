import { expect, test } from 'vitest'
import { quizStep } from '../../../ui/votes/quiz-question.ts'
import { rankParticipants, occupiedRows } from '../../../ui/labs/audience-stats.ts'
import { shownOptions } from '../../../ui/votes/shown-answers.ts'
import { cases, fc } from '../../support/fast-check.ts'

test('marks only the correct option, and makes each bar proportional to its vote count', async () => {
  const options = ['a', 'b', 'c', 'd']
  const hands = fc.array(fc.nat(400), { minLength: 4, maxLength: 4 })
  await fc.assert(
    fc.property(hands, fc.option(fc.nat(3), { nil: undefined }), (counts, right) => {
      const shown = shownOptions(options, counts, right)
      expect(shown.map(({ text, hands: voteCount }) => [text, voteCount])).toEqual(
        options.map((text, i) => [text, counts[i]]),
      )
      expect(shown.flatMap(({ isRight }, i) => (isRight ? [i] : []))).toEqual(right === undefined ? [] : [right])
      const maxVotes = Math.max(...counts)
      for (const { share, hands: voteCount } of shown) expect(share * maxVotes).toBeCloseTo(voteCount, 9)
      if (maxVotes > 0) expect(Math.max(...shown.map(({ share }) => share))).toBe(1)
    }),
    cases(100),
  )
  expect(shownOptions(['a'], [])).toEqual([{ text: 'a', hands: 0, share: 0, isRight: false }])
})

test('tied participants share a rank, and the next rank is skipped', () => {
  const best = [5, 3, 3, 1].map((right) => ({ name: `${right}`, right }))
  expect(rankParticipants(best).map(({ place }) => place)).toEqual([1, 2, 2, 4])
})

test('lists only the seating rows with a connected phone, from front to back', () => {
  const seats = [10, 2, 0, 2, 1].map((row) => ({ name: '', row, isHere: row !== 1 }))
  expect(occupiedRows(seats)).toEqual([2, 10])
})

test('a quiz reveals each answer before the next question, and stays on the last answer', () => {
  for (const clicks of [-1, 0]) expect(quizStep(clicks, 2)).toEqual({ index: 0, isRevealed: false, isLast: false })
  expect(quizStep(1, 2)).toEqual({ index: 0, isRevealed: true, isLast: false })
  expect(quizStep(2, 2)).toEqual({ index: 1, isRevealed: false, isLast: true })
  for (const clicks of [3, 4]) expect(quizStep(clicks, 2)).toEqual({ index: 1, isRevealed: true, isLast: true })
})
