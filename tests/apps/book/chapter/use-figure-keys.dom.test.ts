import { expect, test } from 'vitest'
import { ref } from 'vue'
import { useFigureKeys } from '../../../../apps/book/chapter/use-figure-keys.ts'
import { mountComposable, settle } from '../../../ui/support/page.ts'

const keys = ['Home', 'PageDown', 'ArrowDown', ' ', 'Tab']

test.each([
  ['<figure class="chapter-figure"><button></button></figure>', ['Home', 'PageDown', 'ArrowDown']],
  ['<figure class="chapter-figure"><input type="range"></figure>', [' ']],
  ['<figure class="chapter-figure"><input></figure>', ['PageDown']],
  ['<div class="chapter-demo"><div tabindex="0"></div></div>', ['Home', 'PageDown', 'ArrowDown', ' ']],
  ['<p><button></button></p>', []],
])('in %s, keeps %j from scrolling the page', async (html, expected) => {
  document.body.innerHTML = html
  mountComposable(() => useFigureKeys(ref(document.body)))
  await settle()
  const control = document.querySelector<HTMLElement>('button, input, [tabindex]')!
  control.focus()
  await settle()
  const isPrevented = (key: string) => !control.dispatchEvent(new KeyboardEvent('keydown', { key, cancelable: true }))
  expect(keys.filter(isPrevented)).toEqual(expected)
})
