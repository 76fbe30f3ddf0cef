import { coloredTones, toneName } from '../../../recording/tones.ts'
import type { Palette } from './sprites.ts'

/**
 * Resolves the theme's colors at an element to `rgb(…)` strings. A canvas can't use CSS variables, and vis-network
 * draws nothing if it can't parse a color, such as the result of `color-mix()`.
 */
export function readPalette(element: Element): Palette {
  const probe = element.appendChild(document.createElement('i'))
  const pixel = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!
  const resolveColor = (name: string): string => {
    probe.style.color = `var(${name})`
    pixel.fillStyle = getComputedStyle(probe).color
    pixel.fillRect(0, 0, 1, 1)
    const [red, green, blue] = pixel.getImageData(0, 0, 1, 1).data
    return `rgb(${red}, ${green}, ${blue})`
  }
  const palette: Palette = {
    tones: resolveTones(resolveColor),
    ink: resolveColor('--ink'),
    panel: resolveColor('--panel'),
    link: resolveColor('--hairline'),
  }
  probe.remove()
  return palette
}

/** Returns every tone's color, given a function that resolves a CSS variable. */
export function resolveTones(resolve: (variable: string) => string): Palette['tones'] {
  const gray = resolve('--idle')
  const colors = Object.fromEntries(coloredTones.map((tone) => [tone, resolve(`--tone-${toneName(tone)}`)]))
  return { ...colors, idle: gray, dead: gray } as Palette['tones']
}
