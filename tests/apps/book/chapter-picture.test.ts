import { expect, test } from 'vitest'
import { chapterPicture } from '../../../apps/book/build/chapter-picture.ts'
import { drawPreview } from '../../../apps/book/build/preview-image.ts'

const css = `:root{--idle:#868fa0}@media (prefers-color-scheme:dark){:root{--idle:#000000}}
  .area{fill:color-mix(in srgb, var(--idle) 20%, transparent)}`
const figure = (frame: string, text: string): string =>
  `<div class="${frame}"><svg viewbox="0 0 99 99"><text class="area" y="50" data-v-1>${text}</text></svg></div>`
const phone = 'is-narrow live-picture'

test('prefers the phone layout of the first figure that the reader drives', () => {
  const html = [
    figure('figure-still', 'chart'),
    figure('live-picture', 'wide'),
    figure(phone, 'wall'),
    figure(phone, 'tree'),
  ]
  expect(chapterPicture(html.join(''), css)).toContain('>wall<')
})

test('takes a static figure if there’s no other, but never an icon', () => {
  expect(chapterPicture(figure('figure-still', 'chart'), css)).toContain('>chart<')
  expect(chapterPicture(figure('letter', 'icon'), css)).toBeUndefined()
})

test('resolves the light theme’s colors', () => {
  expect(chapterPicture(figure(phone, 'wall'), css)).toContain('fill:#868fa033')
})

test('resolves a color that refers to another variable', () => {
  const aliased = ':root{--tone-good:var(--tone-a);--tone-a:#0062b8}.area{fill:var(--tone-good)}'
  expect(chapterPicture(figure(phone, 'wall'), aliased)).toContain('fill:#0062b8')
})

test('a preview shows the picture, even if its HTML isn’t valid XML', async () => {
  const draw = (text: string) =>
    drawPreview({ label: '', title: '', subtitle: '' }, chapterPicture(figure(phone, text), css))
  expect(Buffer.compare(await draw('a&nbsp;&lt; b'), await draw('tree'))).not.toBe(0)
})
