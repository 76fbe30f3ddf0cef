import type { Question } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { askEach } from '../../../cli/labs/ask-questions.ts'
import { captureOutput } from '../support/class.ts'

const questions: readonly Question[] = [
  { id: 'count', text: 'How many?', answer: '3', because: 'Three arrived.', replay: '' },
  { id: 'who', text: 'Who?', options: ['node 1', 'node 2'], answer: 'node 2', because: 'it sent', replay: '' },
]

/** Runs the quiz with these input lines and returns its output. */
async function runQuiz(...typed: readonly string[]): Promise<readonly string[]> {
  const { context, said: output } = captureOutput()
  const lines = typed.values()
  await askEach(context, questions, async () => lines.next().value!)
  expect(lines.next().done).toBe(true)
  return output()
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
}

const first = '1. How many?'
const second = '2. Who?  a) node 1  b) node 2'

test('accepts correct answers in any equivalent spelling or keyboard layout', async () => {
  const expected = [first, 'Correct. Three arrived.', second, 'Correct. It sent.', 'You got 2 of 2 correct.']
  // On a Russian layout, the B key types И.
  for (const typed of [
    ['3', 'b'],
    [' 3.0 ', 'Node 2'],
    ['3', 'и'],
  ])
    expect(await runQuiz(...typed)).toEqual(expected)
})

test('prompts again after invalid input, and reveals the answer after wrong or empty input', async () => {
  expect(await runQuiz('three', '4', 'c', '')).toEqual([
    ...[first, 'Enter a number.', 'Incorrect. The answer is 3. Three arrived.'],
    ...[second, 'Enter one of the letters.', 'The answer is node 2. It sent.'],
    'You got 0 of 2 correct.',
  ])
})

test('wraps text between words, and keeps a command whole on its own line', async () => {
  const { context, said: output } = captureOutput()
  const command = `npx peerlab run "peerlab:flood?${'size=12;'.repeat(10)}" --until 5000`
  const words = 'many words '.repeat(10).trim()
  await askEach(context, [{ ...questions[0]!, text: `${words} ${command} ${words}`, because: words }], async () => '3')
  const lines = output().split('\n')
  expect(lines.filter(({ length }) => length > 80)).toEqual([`     ${command}`])
  expect(output().match(/many\s+words/gi)).toHaveLength(30)
})
