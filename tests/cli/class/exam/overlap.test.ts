import { expect, test } from 'vitest'
import { isTopicAvailable, overlaps } from '../../../../course/labs/exam/overlap.ts'
import type { ExamQuestion } from '../../../../course/labs/exam/question.ts'

const blank = { topic: 'slots', given: '', scope: '', prompt: '', answer: 'A' }

function count(...events: string[]): ExamQuestion {
  return { ...blank, kind: 'count', trace: events.map((event) => ({ event, actions: [] })) }
}

function diagram(event: string, text: string): ExamQuestion {
  const trace = [{ event, from: 'Q', actions: [{ text, to: 'Q' }] }]
  return { ...blank, kind: 'removed-line', trace, intactTrace: [], options: [] }
}

test('a topic serves two questions at most', () => {
  expect(isTopicAvailable(count(), [count(), { ...count(), topic: 'other' }])).toBe(true)
  expect(isTopicAvailable(count(), [count(), count()])).toBe(false)
})

test('a diagram shares its topic with no question, before or after it', () => {
  expect(isTopicAvailable(diagram('ping', 'pong'), [count()])).toBe(false)
  expect(isTopicAvailable(count(), [diagram('ping', 'pong')])).toBe(false)
})

test('questions overlap if more than half of their steps are the same', () => {
  expect(overlaps(count('a', 'b', 'c', 'd'), count('a', 'b', 'x', 'd'))).toBe(true)
  expect(overlaps(count('a', 'b', 'c', 'd'), count('a', 'b', 'x', 'y'))).toBe(false)
})

test.each([
  ['hello', 'welcome', true],
  ['hello', 'full', true],
  ['ping', 'welcome', false],
])('a diagram in which %s leads to %s overlaps a question about hello: %s', (event, text, expected) => {
  const options = ['welcome', 'full'].map((reply) => [[{ text: reply, to: 'P' }]])
  const question: ExamQuestion = { ...count('ping', 'hello'), kind: 'next-action', steps: [2], options }
  expect(overlaps(question, diagram(event, text))).toBe(expected)
  expect(overlaps(diagram(event, text), question)).toBe(expected)
})
