import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { blurAfterPointerUse } from '../../../../slides/theme/deck/blur-after-pointer-use.ts'
import { useKeys } from '../../../../ui/page/use-keys.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { mountComposable, pressKey, settle } from '../../../ui/support/page.ts'

async function open() {
  const done: string[] = []
  const logCall = (name: string) => async (): Promise<void> => void done.push(name)
  // happy-dom has no Fullscreen API.
  Object.assign(document, { fullscreenElement: null, exitFullscreen: logCall('exit') })
  Object.assign(document.body, { requestFullscreen: logCall('enter') })
  const drawingEnabled = ref(false)
  let locks = 0
  const lockShortcuts = () => {
    locks++
    return () => locks--
  }
  mockModules({
    '@slidev/client': {
      lockShortcuts,
      useNav: () => ({ isPresenter: ref(false) }),
      useDrawings: () => ({ drawingEnabled }),
    },
    '@slidev/client/state/index.ts': { showInfoDialog: ref(false) },
    '@slidev/types': { defineShortcutsSetup: (setup: unknown) => setup },
  })
  const { default: setUp } = await import('../../../../slides/theme/setup/shortcuts.ts')
  const actions = ['toggleDark', 'showGotoDialog', 'toggleOverview', 'toggleDrawing', 'goFirst', 'goLast']
  const names = ['next_space', 'toggle_dark', 'toggle_overview', 'goto', undefined]
  const { result: kept, unmount } = mountComposable(() =>
    setUp(
      Object.fromEntries(actions.map((name) => [name, logCall(name)])),
      names.map((name) => ({ name })),
    ),
  )
  const type = (keys: string): string[] => {
    for (const key of keys) pressKey(key)
    return done.splice(0)
  }
  return { drawingEnabled, kept, unmount, type, locks: () => locks }
}

test("Slidev's letter shortcuts work, but shortcuts that open an overlay are disabled in drawing mode", async () => {
  const { kept, type, drawingEnabled } = await open()
  expect(kept.slice(0, -2)).toEqual([{ name: 'next_space', fn: expect.any(Function) }, {}])
  expect(type('dgo`p')).toEqual(['toggleDark', 'showGotoDialog', 'toggleOverview', 'toggleOverview', 'toggleDrawing'])
  drawingEnabled.value = true
  expect(type('dgo`pf')).toEqual(['toggleDrawing', 'enter'])
})

test('Home and End go to the first and the last slide', async () => {
  const { kept, type } = await open()
  for (const key of ['home', 'end']) kept.find((shortcut) => shortcut.key === key).fn()
  expect(type('')).toEqual(['goFirst', 'goLast'])
})

test("an arrow key that moves a figure's slider doesn't turn the slide, but a clicker's Page Down does", async () => {
  const { locks } = await open()
  document.body.innerHTML = '<div role="slider" tabindex="0"></div>'
  document.querySelector('div').focus()
  pressKey('ArrowRight')
  expect(locks()).toBe(1)
  pressKey('PageDown')
  expect(locks()).toBe(0)
})

test.each([
  ['ArrowRight', '<input type="number" inputmode="numeric" value="12">', true],
  ['ArrowUp', '<input type="number" inputmode="numeric" value="12">', false],
  ['ArrowLeft', '<input type="number" value="12">', false],
  ['ArrowRight', '<input type="number">', true],
  ['b', '<input type="number" inputmode="numeric">', true],
  ['7', '<input type="number" inputmode="numeric">', false],
  ['.', '<input type="number">', false],
  ['ArrowLeft', '<input>', true],
  ['ArrowLeft', '<input value="Why?">', false],
  ['PageDown', '<textarea>Why?</textarea>', true],
  ['ArrowRight', '<button></button>', true],
  [' ', '<button></button>', false],
  ['ArrowRight', '<input type="checkbox">', true],
  ['ArrowRight', '<input type="range">', false],
  ['ArrowDown', '<select></select>', false],
])('"%s" in %s reaches the deck: %s', async (key, html, reachesDeck) => {
  await open()
  document.body.innerHTML = html
  const control = document.body.firstElementChild
  control.addEventListener('keydown', (event) => event.stopPropagation())
  control.focus()
  const onKey = vi.fn()
  addEventListener('keydown', onKey)
  pressKey(key)
  removeEventListener('keydown', onKey)
  expect(onKey.mock.calls.map(([event]) => event.key)).toEqual(reachesDeck ? [key] : [])
  expect(document.activeElement).toBe(reachesDeck ? document.body : control)
})

test('an arrow key leaves a list that was clicked and closed without a change', async () => {
  await open()
  const list = document.body.appendChild(document.createElement('select'))
  list.dispatchEvent(new Event('pointerdown', { bubbles: true }))
  list.focus()
  pressKey('ArrowRight')
  expect(document.activeElement).toBe(document.body)
})

test('the F key exits fullscreen, and does nothing if the Fullscreen API is unavailable or denied', async () => {
  const { type } = await open()
  for (const requestFullscreen of [undefined, () => Promise.reject(new Error('in a frame'))]) {
    Object.assign(document.body, { requestFullscreen })
    expect(type('f')).toEqual([])
    await settle()
  }
  document.fullscreenElement = {}
  expect(type('f')).toEqual(['exit'])
})

test("pressing a character or modifier key disables Slidev's shortcuts until a navigation key is pressed", async () => {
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
  for (const [key, options, expected] of steps) {
    pressKey(key, options)
    expect(locks(), `locks after ${key} with ${JSON.stringify(options)}`).toBe(expected)
  }
  unmount()
  pressKey('x')
  expect(locks(), 'locks after unmounting').toBe(0)
})

test("a slide's shortcuts fire once per key press, and only while the slide is visible and no overlay is open", () => {
  const isShown = ref(true)
  const k = vi.fn()
  mountComposable(() => useKeys({ k }, isShown))
  const countAfter = (key: string, options?: object): number => {
    pressKey(key, options)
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
  ['a clicked button', 'button', ['pointerdown', 'click'], true],
  ['a button clicked with a modifier key', 'button', ['pointerdown', 'Shift', 'Control', 'Alt', 'Meta', 'click'], true],
  ['a button activated by keyboard', 'button', ['pointerdown', 'Enter', 'click'], false],
  ['a button clicked by a script', 'button', ['click'], false],
  ['an opened dropdown', 'select', ['pointerdown', 'click'], false],
  ['a changed dropdown', 'select', ['pointerdown', 'change'], true],
  ['a text field', 'textarea', ['pointerdown', 'click', 'change'], false],
])('blurs a control only after a completed pointer interaction: %s', (_, tag, events, isBlurred) => {
  const element = document.body.appendChild(document.createElement(tag))
  element.addEventListener('pointerdown', (event) => event.stopPropagation())
  element.focus()
  blurAfterPointerUse()
  for (const event of events) {
    if (/^[A-Z]/.test(event)) pressKey(event)
    else element.dispatchEvent(new Event(event, { bubbles: true }))
  }
  expect(document.activeElement?.localName).toBe(isBlurred ? 'body' : tag)
})
