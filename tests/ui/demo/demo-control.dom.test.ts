import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import DemoControl from '../../../ui/demo/DemoControl.vue'
import { mockSlide } from '../support/host.ts'
import { pressKey } from '../support/page.ts'

const open = (parameter: object, value: unknown) =>
  mount(DemoControl, { props: { name: 'x', parameter: { label: 'X', ...parameter }, value }, attachTo: document.body })

test.each([
  { parameter: { type: 'integer', min: 1, max: 10 }, value: 2, entered: '7', expected: 7 },
  { parameter: { type: 'choice', options: ['push', 'pull'] }, value: 'push', entered: 'pull', expected: 'pull' },
  { parameter: { type: 'boolean' }, value: true, entered: false, expected: false },
])(
  'a demo control for a $parameter.type parameter emits the value $expected',
  async ({ parameter, value, entered, expected }) => {
    const page = open(parameter, value)
    await page.get('input, select').setValue(entered)
    expect(page.emitted('change')).toEqual([[expected]])
  },
)

test.each([
  [1500, 'ms', '1,500 ms'],
  [1, 'ms', '1 ms'],
  [1, 'hops', '1 hop'],
  [1, 'addresses', '1 address'],
  [1, 'queries/s', '1 query/s'],
  [2, undefined, '2'],
])('a slider shows and announces %i %s as "%s"', (value, unit, text) => {
  const page = open({ type: 'integer', min: 1, max: 2000, unit }, value)
  expect([page.get('b').text(), page.get('input').attributes('aria-valuetext')]).toEqual([text, text])
})

test('a demo control stops arrow key presses from changing the slide, but lets Escape propagate', () => {
  const onKey = vi.fn()
  addEventListener('keydown', ({ key }) => onKey(key))
  open({ type: 'integer', min: 1, max: 10 }, 2).get('input').element.focus()
  pressKey('ArrowRight')
  pressKey('Escape')
  expect(onKey).toHaveBeenCalledExactlyOnceWith('Escape')
})

test.each([
  ['returns the focus to the deck on a slide', mockSlide, false],
  ["keeps a reader's place on a page", () => {}, true],
])('Enter %s', (_, setUp, keepsFocus) => {
  setUp()
  const slider = open({ type: 'integer', min: 1, max: 10 }, 2).get('input').element
  slider.focus()
  pressKey('Enter')
  expect(document.activeElement === slider).toBe(keepsFocus)
})
