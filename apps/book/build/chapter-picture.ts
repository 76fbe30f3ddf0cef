/** Lifts a figure out of a prerendered chapter, as SVG that a renderer without modern CSS can draw. */
import { DomUtils, parseDocument } from 'htmlparser2'
import { escapeMarkup } from '../../../shared/escape-markup.ts'

/** A figure that the reader drives has a phone layout, whose text is still legible in a thumbnail. */
const frames = ['live-picture is-narrow', 'figure-still']

/**
 * Returns the first figure that the reader drives, or else the first SVG figure. It fills its parent `<svg>`.
 *
 * @param css the book's style sheet. The picture uses its light theme.
 */
export function chapterPicture(html: string, css: string): string | undefined {
  // Vue lowercases the attributes of a component's root element, which only an HTML parser forgives.
  const source = html.replaceAll(' viewbox=', ' viewBox=')
  const { children } = parseDocument(source, { lowerCaseTags: false, lowerCaseAttributeNames: false })
  const svg = frames
    .flatMap((frame) => DomUtils.findAll(({ attribs }) => hasClasses(attribs['class'], frame), children))
    .flatMap((frame) => DomUtils.getElementsByTagName('svg', frame))
    .find(({ attribs }) => 'viewBox' in attribs)
  if (svg === undefined) return undefined
  Object.assign(svg.attribs, { width: '100%', height: '100%' })
  for (const label of DomUtils.getElementsByTagName('foreignObject', svg))
    DomUtils.replaceElement(label, parseDocument(plainLabel(label), { xmlMode: true }).firstChild!)
  const markup = DomUtils.getOuterHTML(svg, { xmlMode: true }).replace(/<!--[^]*?-->/g, '')
  const rules = unconditionalRules(css)
  const style = rules.filter((rule) => mayApply(rule, markup)).join('')
  return resolveValues(`<style>${escapeMarkup(style)}</style>${markup}`, rules)
}

/** The renderer can't lay out HTML, so a label that uses it becomes its text in an outline. */
function plainLabel(label: ReturnType<typeof DomUtils.findAll>[number]): string {
  const { x = 0, y = 0, width = 0, height = 0 } = label.attribs
  const text = DomUtils.getElementsByTagType((type) => type === 'text', label)
    .map((node) => DomUtils.textContent(node))
    .join(' ')
  return `<g transform="translate(${x} ${y})">
    <rect width="${width}" height="${height}" rx="8" fill="var(--panel)" stroke="var(--tone-good)" stroke-width="2"/>
    <text x="${Number(width) / 2}" y="${Number(height) / 2 + 5}" text-anchor="middle">${escapeMarkup(text)}</text></g>`
}

function hasClasses(attribute: string | undefined, names: string): boolean {
  return names.split(' ').every((name) => attribute?.split(' ').includes(name))
}

function unconditionalRules(css: string): string[] {
  return css.replace(/@[^{};]+\{(?:[^{}]|\{[^{}]*\})*\}/g, '').match(/[^{}]+\{[^{}]*\}/g) ?? []
}

function mayApply(rule: string, markup: string): boolean {
  const selectors = rule.slice(0, rule.indexOf('{'))
  const isUsed = (selector: string) => selector.match(/(?<=[.[])[\w-]+/g)?.every((name) => markup.includes(name))
  return !selectors.includes(':') && selectors.split(',').some(isUsed)
}

/** Replaces `var()` and translucent `color-mix()` with plain values. */
function resolveValues(svg: string, rules: readonly string[]): string {
  const root = rules.filter((rule) => /^\s*:root\s*\{/.test(rule)).join('')
  const colors = [...root.matchAll(/(--[\w-]+):\s*(#\w+)/g)].map(([, name, value]) => [name!, value!] as const)
  const variables = new Map([...colors, ['--figure-font', '16px'], ['--paper', '#fff']])
  for (const [, alias, name] of root.matchAll(/(--[\w-]+):\s*var\((--[\w-]+)\)/g)) {
    const value = variables.get(name!)
    if (value !== undefined) variables.set(alias!, value)
  }
  return svg
    .replace(
      /var\((--[\w-]+)(?:,([^()]*))?\)/g,
      (_, name: string, fallback = 'inherit') => variables.get(name) ?? String(fallback),
    )
    .replace(
      /color-mix\(in srgb,\s*(#\w{6})\s*(\d+)%,\s*(?:transparent|#f+)\)/g,
      (_, color: string, percent: string) =>
        color +
        Math.round(2.55 * Number(percent))
          .toString(16)
          .padStart(2, '0'),
    )
}
