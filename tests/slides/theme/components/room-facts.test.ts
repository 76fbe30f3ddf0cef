/** The numbers, marks and words that slides show of the room. */
import { expect, test } from 'vitest'
import { quizStep } from '../../../../slides/theme/components/quiz-question.ts'
import { finishedIn, placesOf, rowsOf } from '../../../../slides/theme/components/room-facts.ts'
import { shownOptions, typedAnswers } from '../../../../slides/theme/components/shown-answers.ts'
import { cases, fc } from '../../../support/fast-check.ts'

test('one option is marked, and bars are as long as their hands are many', () => {
  const options = ['a', 'b', 'c', 'd']
  const hands = fc.array(fc.nat(400), { minLength: 4, maxLength: 4 })
  fc.assert(
    fc.property(hands, fc.option(fc.nat(3), { nil: undefined }), (counts, right) => {
      const shown = shownOptions(options, counts, right)
      expect(shown.map(({ text, hands: own }) => [text, own])).toEqual(options.map((text, i) => [text, counts[i]]))
      expect(shown.flatMap(({ isRight }, i) => (isRight ? [i] : []))).toEqual(right === undefined ? [] : [right])
      const most = Math.max(...counts)
      for (const { share, hands: own } of shown) expect(share * most).toBeCloseTo(own, 9)
      if (most > 0) expect(Math.max(...shown.map(({ share }) => share))).toBe(1)
    }),
    cases(100),
  )
  expect(shownOptions(['a'], [])).toEqual([{ text: 'a', hands: 0, share: 0, isRight: false }])
})

test('typed answers stand once each: words by how many typed them, numbers in their order', () => {
  expect(typedAnswers(['nat', 'DHT', 'dht', 'Dht'], 'text')).toEqual([
    { text: 'DHT', times: 3 },
    { text: 'nat', times: 1 },
  ])
  expect(typedAnswers(['10', '9', '-1', '10'], 'number').map(({ text, times }) => [text, times])).toEqual([
    ['-1', 1],
    ['9', 1],
    ['10', 2],
  ])
})

test('people with as many right answers share a place, and the next place is left out', () => {
  const best = [5, 3, 3, 1].map((right) => ({ name: `${right}`, right }))
  expect(placesOf(best).map(({ place }) => place)).toEqual([1, 2, 2, 4])
})

test('a lab is finished by as many as pass its rarest task, stretch tasks left out', () => {
  const tasks = [{ id: 'a' }, { id: 'b', tier: 'core' }, { id: 'c', tier: 'stretch' }] as const
  const all = tasks.map((task) => ({ title: '', ...task }))
  expect(finishedIn({ computers: 9, passed: { a: 7, b: 4, c: 1 } }, all)).toEqual({ done: 4, of: 9 })
  expect(finishedIn({ computers: 9, passed: { a: 7 } }, all)).toEqual({ done: 0, of: 9 })
})

test('rows are those in which somebody sits now, from the front', () => {
  const seats = [10, 2, 0, 2, 1].map((row) => ({ name: '', row, isHere: row !== 1 }))
  expect(rowsOf(seats)).toEqual([2, 10])
})

test('a quiz shows each answer before the next question, and stays at its last answer', () => {
  for (const clicks of [-1, 0]) expect(quizStep(clicks, 2)).toEqual({ index: 0, isRevealed: false, isLast: false })
  expect(quizStep(1, 2)).toEqual({ index: 0, isRevealed: true, isLast: false })
  expect(quizStep(2, 2)).toEqual({ index: 1, isRevealed: false, isLast: true })
  for (const clicks of [3, 4]) expect(quizStep(clicks, 2)).toEqual({ index: 1, isRevealed: true, isLast: true })
})
