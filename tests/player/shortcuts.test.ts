/** Which keys are ours, which are Slidev's, and who has the keyboard. */
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { giveKeyboardBack } from '../../slides/theme/stage-client/give-keyboard-back.ts'
import { useKeys } from '../../slides/theme/stage-client/use-keys.ts'
import { load } from './support/load.ts'
import { mount, settle, stubGlobals, stubWindow } from './support/page.ts'

const keyOf = (key: string, more: object = {}) => ({ key, code: '', getModifierState: () => false, ...more })

async function open() {
  const window = stubWindow()
  const done: string[] = []
  const note = (name: string) => async (): Promise<void> => void done.push(name)
  const document = {
    fullscreenElement: null as object | null,
    body: { requestFullscreen: note('enter') } as object,
    exitFullscreen: note('exit'),
  }
  stubGlobals({ document })
  const drawingEnabled = ref(false)
  let locks = 0
  const lockShortcuts = () => {
    locks++
    return () => locks--
  }
  const { default: setUp } = await load<{ default(slidev: object, shortcuts: object[]): object[] }>(
    'theme/setup/shortcuts.ts',
    {
      '@slidev/client': { lockShortcuts, useDrawings: () => ({ drawingEnabled }) },
      '@slidev/types': { defineShortcutsSetup: (own: unknown) => own },
    },
  )
  const actions = ['toggleDark', 'showGotoDialog', 'toggleOverview', 'toggleDrawing']
  const names = ['next_space', 'toggle_dark', 'toggle_overview', 'goto', undefined]
  const { used: kept, leave } = mount(() =>
    setUp(
      Object.fromEntries(actions.map((name) => [name, note(name)])),
      names.map((name) => ({ name })),
    ),
  )
  const type = (keys: string): string[] => {
    for (const key of keys) window.fire('keydown', keyOf(key))
    return done.splice(0)
  }
  return { window, document, drawingEnabled, kept, leave, type, locks: () => locks }
}

test('we handle Slidev’s letters, and while the pen is on they open nothing over the slide', async () => {
  const { kept, type, drawingEnabled } = await open()
  expect(kept).toEqual([{ name: 'next_space' }, {}])
  expect(type('dgo`p')).toEqual(['toggleDark', 'showGotoDialog', 'toggleOverview', 'toggleOverview', 'toggleDrawing'])
  drawingEnabled.value = true
  expect(type('dgo`pf')).toEqual(['toggleDrawing', 'enter'])
})

test('f leaves the full screen again, and does nothing in a browser that lacks or refuses it', async () => {
  const { type, document } = await open()
  for (const body of [{}, { requestFullscreen: () => Promise.reject(new Error('in a frame')) }]) {
    document.body = body
    expect(type('f')).toEqual([])
    await settle()
  }
  document.fullscreenElement = {}
  expect(type('f')).toEqual(['exit'])
})

test('Slidev’s shortcuts are locked by a letter or a modifier, until the next other key', async () => {
  const { window, locks, leave } = await open()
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
    window.fire('keydown', keyOf(key, more), true)
    expect([key, more, locks()]).toEqual([key, more, wanted])
  }
  leave()
  expect([locks(), window.all]).toEqual([0, []])
})

test('the keys of a slide count once per press, while it is shown and nothing covers it', () => {
  const window = stubWindow()
  let cover: object | null = null
  stubGlobals({ document: { querySelector: () => cover } })
  const [isShown, k] = [ref(true), vi.fn()]
  mount(() => useKeys({ k }, isShown))
  const countAfter = (key: string, more?: object): number => {
    window.fire('keydown', keyOf(key, more))
    return k.mock.calls.length
  }
  expect([countAfter('k'), countAfter('k', { repeat: true }), countAfter('j')]).toEqual([1, 1, 1])
  cover = {}
  expect(countAfter('k')).toBe(1)
  cover = null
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
  ['no element', undefined, ['pointerdown', 'click'], false],
])('%s gives the keyboard back only after the pointer has used it', (_, tag, events, givesBack) => {
  const window = stubWindow()
  const blur = vi.fn()
  class Element {
    blur = blur
    matches = (selectors: string): boolean => selectors.split(', ').includes(tag!)
  }
  stubGlobals({ HTMLElement: Element, document: { activeElement: tag === undefined ? null : new Element() } })
  giveKeyboardBack()
  for (const event of events) {
    if (/^[A-Z]/.test(event)) window.fire('keydown', { key: event }, true)
    else window.fire(event, {}, event === 'pointerdown')
  }
  expect(blur).toHaveBeenCalledTimes(givesBack ? 1 : 0)
})
