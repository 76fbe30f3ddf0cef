import { mount } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import { vOneTabStop } from '../../../ui/page/one-tab-stop.ts'

function focusOn(name: string) {
  const template = '<p v-one-tab-stop><button v-for="id of names" :key="id" :id /><input id="slider" type="range"></p>'
  const group = mount(
    { props: ['names'], directives: { oneTabStop: vOneTabStop }, template },
    { props: { names: 'abcd' }, attachTo: document.body },
  )
  onTestFinished(() => group.unmount())
  group.get(`#${name}`).element.focus()
  return group
}

test.each([
  ['ArrowRight', 'b', 'c'],
  ['ArrowDown', 'd', 'a'],
  ['ArrowLeft', 'a', 'd'],
  ['Home', 'c', 'a'],
  ['End', 'b', 'd'],
])('%s moves the focus and the only tab stop from %s to %s', async (key, from, to) => {
  const group = focusOn(from)
  await group.get(`#${from}`).trigger('keydown', { key })
  expect(document.activeElement.id).toBe(to)
  expect(group.findAll('button:not([tabindex="-1"])').map(({ element }) => element.id)).toEqual([to])
})

test.each([
  ['a slider’s arrow keys', 'slider', false],
  ['the browser’s Back shortcut', 'b', true],
])('leaves %s alone', async (_, id, altKey) => {
  await focusOn(id).get(`#${id}`).trigger('keydown', { key: 'ArrowLeft', altKey })
  expect(document.activeElement.id).toBe(id)
})

test('passes the focus on when its button disappears', async () => {
  await focusOn('b').setProps({ names: 'acd' })
  await vi.waitFor(() => expect(document.activeElement.id).toBe('c'))
})

test('moves the tab stop off a button that becomes disabled', async () => {
  const group = focusOn('slider')
  group.get('#a').element.disabled = true
  await vi.waitFor(() => expect(group.get('button[tabindex="0"]:not([disabled])').element.id).toBe('b'))
})
