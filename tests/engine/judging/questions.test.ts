/** Questions about a run: which answers are right, however they are typed. */
import { aboutRun, isAnswer, isRight, type Asked } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'

const spec = { scenario: 'hello', seed: 1 }
const number: Asked = { id: 'hops', text: 'How many hops?', answer: '3', because: 'it took three' }
const choice: Asked = { ...number, id: 'who', options: ['Node 1', 'the Greeter'], answer: 'the Greeter' }
const [hops, greeter] = aboutRun(spec, '00-hello', [number, undefined, choice])

test('each question has the link to its run, with the lab only if its code took part', () => {
  expect(hops).toEqual({ ...number, replay: 'peerlab:hello?seed=1;lab=00-hello' })
  expect(aboutRun(spec, undefined, [number])[0]!.replay).toBe('peerlab:hello?seed=1')
})

test.each([
  { question: hops!, right: ['3', ' 3.0 ', '3,0'], wrong: ['4', '-3', '0'], none: ['', ' ', 'three', 'c'] },
  {
    question: greeter!,
    right: ['b', 'B ', 'the greeter', ' THE GREETER'],
    wrong: ['a', 'node 1'],
    none: ['', 'c', '1', '`', 'greeter', 'length'],
  },
])('an answer to $question.text counts by what it means', ({ question, right, wrong, none }) => {
  for (const text of [...right, ...wrong]) {
    expect(text).toEqual(text)
    expect(isAnswer(question, text)).toBe(true)
  }
  for (const text of none) {
    expect(text).toEqual(text)
    expect(isAnswer(question, text)).toBe(false)
  }
  for (const text of right) {
    expect(text).toEqual(text)
    expect(isRight(question, text)).toBe(true)
  }
  for (const text of [...wrong, ...none]) {
    expect(text).toEqual(text)
    expect(isRight(question, text)).toBe(false)
  }
})
