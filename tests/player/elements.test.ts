/** Small helpers around the elements of a page: size, focus, clipboard, colors and the lines of a network. */
import { expect, test, vi } from 'vitest'
import { shallowRef } from 'vue'
import { useSmallScreen } from '../../slides/practice/use-small-screen.ts'
import { copyText } from '../../slides/theme/player/copy-text.ts'
import { readPalette } from '../../slides/theme/player/read-palette.ts'
import { useReturnFocus } from '../../slides/theme/player/return-focus.ts'
import { useSize } from '../../slides/theme/views/use-size.ts'
import { load } from './support/load.ts'
import { mount, settle, stubGlobals, stubMedia } from './support/page.ts'

class Element {
  readonly focus = vi.fn()
}

test('a size follows its element, stays while the element is hidden, and is a new value only when it changes', async () => {
  const watched = new Set<object>()
  let resize = (): void => undefined
  stubGlobals({
    ResizeObserver: function (measure: () => void) {
      resize = measure
      return { observe: (element: object) => watched.add(element), disconnect: () => watched.clear() }
    },
  })
  const element = shallowRef<object | null>()
  const { used: size, leave } = mount(() => useSize(element as never))
  expect(size.value).toEqual({ width: 0, height: 0 })
  const box = { offsetWidth: 80, offsetHeight: 50 }
  for (const next of [{}, null, box, undefined, box]) {
    element.value = next
    await settle()
    expect([...watched]).toEqual(next ? [next] : [])
  }
  expect(size.value).toEqual({ width: 80, height: 50 })
  const sizeAfter = (offsetWidth: number, offsetHeight: number): object => {
    Object.assign(box, { offsetWidth, offsetHeight })
    resize()
    return size.value
  }
  expect([sizeAfter(90, 50), sizeAfter(90, 60), sizeAfter(0, 0)]).toEqual(
    [50, 60, 60].map((height) => ({ width: 90, height })),
  )
  expect(size.value).toBe(sizeAfter(90, 60))
  leave()
  expect(watched.size).toBe(0)
})

test('a page knows whether its screen is small, for as long as it is shown', () => {
  const { query, change } = stubMedia(true)
  const { used: isSmall, leave } = mount(useSmallScreen)
  expect(isSmall.value).toBe(true)
  change(false)
  leave()
  expect([isSmall.value, query.all]).toEqual([false, []])
})

test.each([
  ['had the focus', true, 1],
  ['did not have it', false, 0],
  ['was never drawn', undefined, 0],
])('a box that closes returns the focus only if it had it: it %s', (_, hasFocus, returns) => {
  const [before, inside] = [new Element(), new Element()]
  const document = { activeElement: before }
  stubGlobals({ document, HTMLElement: Element })
  const box = hasFocus === undefined ? undefined : { contains: (element: object) => hasFocus && element === inside }
  const { leave } = mount(() => useReturnFocus(shallowRef(box as never)))
  document.activeElement = inside
  leave()
  expect(before.focus).toHaveBeenCalledTimes(returns)
})

test.each([
  ['uses the Clipboard API when it is allowed', { writeText: async () => {} }, true, []],
  ['falls back to a temporary field on plain HTTP', undefined, true, ['append', 'copy link', 'remove']],
  [
    'reports failure when the browser refuses both',
    { writeText: () => Promise.reject(new Error('denied')) },
    false,
    ['append', 'copy link', 'remove'],
  ],
])('copyText %s', async (_, clipboard, isCopied, expectedSteps) => {
  const steps: string[] = []
  const note = (name: string) => () => steps.push(name)
  const field = { value: '', style: {}, select: vi.fn(), addEventListener: vi.fn(), remove: note('remove') }
  const focused = new Element()
  const execCommand = (name: string): boolean => steps.push(`${name} ${field.value}`) > 0 && isCopied
  const document = { activeElement: focused, createElement: () => field, body: { append: note('append') }, execCommand }
  stubGlobals({ document, navigator: { clipboard }, HTMLElement: Element })
  expect(await copyText('link')).toBe(isCopied)
  expect(steps).toEqual(expectedSteps)
  expect(focused.focus).toHaveBeenCalledTimes(steps.length > 0 ? 1 : 0)
})

test('a palette has the theme’s colors as plain numbers, and reading it leaves no element behind', () => {
  const names = ['idle', 'tone-a', 'tone-b', 'tone-c', 'tone-d', 'ink', 'panel', 'hairline'].map(
    (name) => `var(--${name})`,
  )
  const probe = { style: { color: '' }, remove: vi.fn() }
  let painted = ''
  const pixel = {
    fillStyle: '',
    fillRect: () => (painted = pixel.fillStyle),
    getImageData: () => ({ data: [names.indexOf(painted), 8, 9, 255] }),
  }
  stubGlobals({
    document: { createElement: () => probe },
    getComputedStyle: ({ style }: typeof probe) => style,
    OffscreenCanvas: class {
      getContext = () => pixel
    },
  })
  const [idle, a, b, c, d, ink, panel, link] = names.map((_, red) => `rgb(${red}, 8, 9)`)
  expect(readPalette({ appendChild: (child: object) => child } as never)).toEqual({
    ...{ tones: { idle, dead: idle, a, b, c, d }, ink, panel, link },
  })
  expect(probe.remove).toHaveBeenCalledOnce()
})

/** What vis-network is told to draw in a box of 800 × 500. */
async function drawn(size: number, links: readonly number[]) {
  const [moveTo, destroy] = [vi.fn(), vi.fn()]
  const Network = vi.fn(function (
    _box: object,
    _data: object,
    _options: { readonly edges: { readonly width: number } },
  ) {
    return { moveTo, destroy }
  })
  const { drawLines } = await load<{ drawLines(box: object, scene: object): () => void }>(
    'theme/player/link-lines.ts',
    {
      'vis-network/standalone': { Network },
    },
  )
  const places = { x: [400, 0, 800], y: [250, 100, 500] }
  const remove = drawLines(
    {},
    { recording: { data: { size, links } }, places, width: 800, height: 500, palette: { link: 'gray' } },
  )
  const [, data, options] = Network.mock.lastCall!
  return { data, options, moveTo, destroy, remove }
}

test('link lines connect the places of their nodes around the middle of the box, and can be removed', async () => {
  const { data, moveTo, destroy, remove } = await drawn(3, [0, 1, 2, 0])
  expect(data).toEqual({
    nodes: [
      { id: 0, x: 0, y: 0 },
      { id: 1, x: -400, y: -150 },
      { id: 2, x: 400, y: 250 },
    ],
    edges: [
      { id: 0, from: 0, to: 1 },
      { id: 1, from: 2, to: 0 },
    ],
  })
  expect(moveTo).toHaveBeenCalledWith({ position: { x: 0, y: 0 }, scale: 1, animation: false })
  remove()
  expect(destroy).toHaveBeenCalledOnce()
  expect((await drawn(3, [])).data).toEqual({ nodes: [], edges: [] })
})

test('link lines never move or react, because nodes are drawn over them; in a large network they are thinner', async () => {
  const [{ options }, large] = [await drawn(300, []), await drawn(301, [])]
  const off = (...names: string[]) => Object.fromEntries(names.map((name) => [name, false]))
  expect(options).toMatchObject({
    ...{ ...off('autoResize', 'physics'), width: '800px', height: '500px', layout: off('improvedLayout') },
    interaction: off('dragNodes', 'dragView', 'zoomView', 'selectable', 'hover', 'keyboard'),
    nodes: { fixed: true, ...off('chosen') },
    edges: { color: { color: 'gray' }, ...off('smooth', 'chosen') },
  })
  expect(large.options.edges.width).toBeLessThan(options.edges.width)
})
