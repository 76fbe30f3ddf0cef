/** What a student sees who answers questions at a terminal. */
import type { Question } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { askEach } from '../../../cli/labs/ask-questions.ts'
import { listening } from '../support/class.ts'

const questions: readonly Question[] = [
  { id: 'count', text: 'How many?', answer: '3', because: 'Three arrived.', replay: '' },
  { id: 'who', text: 'Who?', options: ['node 1', 'node 2'], answer: 'node 2', because: 'It sent.', replay: '' },
]

/** What is said when these lines are typed, one after the other. */
async function saidTo(...typed: readonly string[]): Promise<readonly string[]> {
  const { context, said } = listening()
  const lines = typed.values()
  await askEach(context, questions, async () => lines.next().value!)
  expect(lines.next().done).toBe(true)
  return said()
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
}

const [first, second] = ['1. How many?', '2. Who?  a) node 1  b) node 2']

test('right answers count, in any spelling and keyboard layout', async () => {
  const right = [first, 'Right. Three arrived.', second, 'Right. It sent.', '2 of 2 right.']
  // The key of B types И in Russia.
  for (const typed of [
    ['3', 'b'],
    [' 3.0 ', 'Node 2'],
    ['3', 'и'],
  ])
    expect(await saidTo(...typed)).toEqual(right)
})

test('what is no answer is asked again, and a wrong or empty one is told the right one', async () => {
  expect(await saidTo('three', '4', 'c', '')).toEqual([
    ...[first, 'The answer is a number.', 'No: it is 3. Three arrived.'],
    ...[second, 'Type one of the letters.', 'It is node 2. It sent.'],
    '0 of 2 right.',
  ])
})
