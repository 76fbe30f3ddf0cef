/** Which keys are ours, which are Slidev's, and who has the keyboard. */
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { giveKeyboardBack } from '../../../../slides/theme/stage-client/give-keyboard-back.ts'
import { useKeys } from '../../../../slides/theme/stage-client/use-keys.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { mountComposable, pressKey, settle } from '../../support/page.ts'

async function open() {
  const done: string[] = []
  const note = (name: string) => async (): Promise<void> => void done.push(name)
  // happy-dom has no Fullscreen API.
  Object.assign(document, { fullscreenElement: null, exitFullscreen: note('exit') })
  Object.assign(document.body, { requestFullscreen: note('enter') })
  const drawingEnabled = ref(false)
  let locks = 0
  const lockShortcuts = () => {
    locks++
    return () => locks--
  }
  mockModules({
    '@slidev/client': { lockShortcuts, useDrawings: () => ({ drawingEnabled }) },
    '@slidev/types': { defineShortcutsSetup: (own: unknown) => own },
  })
  const { default: setUp } = await import('../../../../slides/theme/setup/shortcuts.ts')
  const actions = ['toggleDark', 'showGotoDialog', 'toggleOverview', 'toggleDrawing']
  const names = ['next_space', 'toggle_dark', 'toggle_overview', 'goto', undefined]
  const { result: kept, unmount } = mountComposable(() =>
    setUp(
      Object.fromEntries(actions.map((name) => [name, note(name)])),
      names.map((name) => ({ name })),
    ),
  )
  const type = (keys: string): string[] => {
    for (const key of keys) pressKey(key)
    return done.splice(0)
  }
  return { drawingEnabled, kept, unmount, type, locks: () => locks }
}

test('we handle Slidev’s letters, and while the pen is on they open nothing over the slide', async () => {
  const { kept, type, drawingEnabled } = await open()
  expect(kept).toEqual([{ name: 'next_space' }, {}])
  expect(type('dgo`p')).toEqual(['toggleDark', 'showGotoDialog', 'toggleOverview', 'toggleOverview', 'toggleDrawing'])
  drawingEnabled.value = true
  expect(type('dgo`pf')).toEqual(['toggleDrawing', 'enter'])
})

test('f leaves the full screen again, and does nothing in a browser that lacks or refuses it', async () => {
  const { type } = await open()
  for (const requestFullscreen of [undefined, () => Promise.reject(new Error('in a frame'))]) {
    Object.assign(document.body, { requestFullscreen })
    expect(type('f')).toEqual([])
    await settle()
  }
  document.fullscreenElement = {}
  expect(type('f')).toEqual(['exit'])
})

test('Slidev’s shortcuts are locked by a letter or a modifier, until the next other key', async () => {
  const { locks, unmount } = await open()
  // A focused control may stop the event, so the lock has to listen in the capture phase.
  const control = document.body.appendChild(document.createElement('button'))
  control.addEventListener('keydown', (event) => event.stopPropagation())
  control.focus()
  const steps: readonly (readonly [key: string, more: object, locks: number])[] = [
    ['ArrowRight', {}, 0],
    ['x', {}, 1],
    ['y', {}, 1],
    ['ArrowRight', { repeat: true }, 1],
    [' ', {}, 0],
    ...['ctrlKey', 'metaKey', 'altKey'].flatMap((held) => [
      ['ArrowLeft', { [held]: true }, 1] as const,
      ['End', {}, 0] as const,
    ]),
    ['x', {}, 1],
  ]
  for (const [key, more, wanted] of steps) {
    pressKey(key, more)
    expect(locks(), `locks after ${key} with ${JSON.stringify(more)}`).toBe(wanted)
  }
  unmount()
  pressKey('x')
  expect(locks(), 'locks after unmounting').toBe(0)
})

test('the keys of a slide count once per press, while it is shown and nothing covers it', () => {
  const [isShown, k] = [ref(true), vi.fn()]
  mountComposable(() => useKeys({ k }, isShown))
  const countAfter = (key: string, more?: object): number => {
    pressKey(key, more)
    return k.mock.calls.length
  }
  expect(countAfter('k')).toBe(1)
  expect(countAfter('k', { repeat: true })).toBe(1)
  expect(countAfter('j')).toBe(1)
  document.body.innerHTML = '<div class="z-modal"></div>'
  expect(countAfter('k')).toBe(1)
  document.body.replaceChildren()
  isShown.value = false
  expect(countAfter('k')).toBe(1)
})

test.each([
  ['a button that was clicked', 'button', ['pointerdown', 'click'], true],
  [
    'a button that was clicked with a modifier',
    'button',
    ['pointerdown', 'Shift', 'Control', 'Alt', 'Meta', 'click'],
    true,
  ],
  ['a button that was pressed by key', 'button', ['pointerdown', 'Enter', 'click'], false],
  ['a button that a script clicked', 'button', ['click'], false],
  ['a list that was opened', 'select', ['pointerdown', 'click'], false],
  ['a list that was changed', 'select', ['pointerdown', 'change'], true],
  ['a text field', 'textarea', ['pointerdown', 'click', 'change'], false],
])('%s gives the keyboard back only after the pointer has used it', (_, tag, events, givesBack) => {
  const element = document.body.appendChild(document.createElement(tag))
  element.addEventListener('pointerdown', (event) => event.stopPropagation())
  element.focus()
  giveKeyboardBack()
  for (const event of events) {
    if (/^[A-Z]/.test(event)) pressKey(event)
    else element.dispatchEvent(new Event(event, { bubbles: true }))
  }
  expect(document.activeElement?.localName).toBe(givesBack ? 'body' : tag)
})
