/** Helpers for building SVG markup. */
import { escapeMarkup } from '../../../shared/escape-markup.ts'

type Attributes = { readonly [name: string]: string | number | undefined }

/** Builds an element. `content` must already be escaped. */
export function element(name: string, attributes: Attributes, content = ''): string {
  const serialized = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${escapeMarkup(typeof value === 'number' ? formatCoordinate(value) : value!)}"`)
  return content === '' ? `<${name}${serialized.join('')}/>` : `<${name}${serialized.join('')}>${content}</${name}>`
}

export function text(x: number, y: number, content: string, attributes: Attributes = {}): string {
  return element('text', { x, y, ...attributes }, escapeMarkup(content))
}

export function line(from: readonly [number, number], to: readonly [number, number], attributes: Attributes): string {
  return element('line', { x1: from[0], y1: from[1], x2: to[0], y2: to[1], ...attributes })
}

/** Rounds to a hundredth of a pixel, since more precision isn't visible. */
function formatCoordinate(value: number): string {
  return String(Math.round(value * 100) / 100)
}
