import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import AnswerField from '../../../../apps/practice/incident/AnswerField.vue'

const open = (unit?: string) =>
  mount(AnswerField, { props: { question: { kind: 'number', text: 'How many?', unit }, nodes: [], value: 7 } })

test.each([
  ['1,234,567', 1_234_567],
  ['1.5', 1.5],
  ['0', 0],
  ['1,5', 1.5],
  ['-1', '-1'],
  ['Infinity', 'Infinity'],
  ['5 s', '5 s'],
  ['5.1 s', 5100, 'ms'],
  ['669ms', 669, 'ms'],
  ['4,500 ms', 4.5, 's'],
  ['5 kB', '5 kB', 'ms'],
])('reads "%s" as %s', async (text, answer, unit = undefined) => {
  const field = open(unit)
  await field.get('input').setValue(text)
  expect(field.emitted('answer')?.[0][0]).toBe(answer)
  expect(field.find('[role=alert]').exists()).toBe(typeof answer === 'string')
})

test('replaces the typed text only if the answer changes elsewhere', async () => {
  const field = open()
  await field.get('input').setValue('1.')
  await field.setProps({ value: 1 })
  expect(field.get('input').element.value).toBe('1.')
  await field.setProps({ value: 2 })
  expect(field.get('input').element.value).toBe('2')
})
