import { findScenario, type RunSpec } from '@peerlab/engine'
import { createSSRApp, h, ref, shallowRef } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { escapeMarkup } from '../../../shared/escape-markup.ts'
import type { ShownDemo } from '../../../recording/demos-of.ts'
import { record } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'
import { clock, inUnit } from '../../theme/player/strings.ts'
import type { Player } from '../../theme/player/use-player.ts'
import figures from '../../theme/styles/figures.css?inline'
import palette from '../../theme/styles/palette.css?inline'
import viewStyles from '../../theme/styles/views.css?inline'
import { viewsOf } from '../../theme/views/views.ts'
import type { Still, StillPicture } from '../still.ts'
import { SvgCanvas } from './svg-canvas.ts'
import { stillSize, type Size } from './use-size.ts'

// What views ask a browser for.
Object.assign(globalThis, { OffscreenCanvas: SvgCanvas, matchMedia: () => ({ matches: true }) })

/** The room that a slide gives to the picture of a demo, and to each one of a comparison: in px. */
const sizes: readonly Size[] = [
  { width: 772, height: 510 },
  { width: 572, height: 320 },
]

/** An image follows the system, and has no class of its page. */
const shared = [
  palette.replace('@media not print', '@media (prefers-color-scheme: dark)').replace('html.dark', ':root'),
]
  .concat(
    figures,
    viewStyles,
    '.picture { display: grid; height: 100%; font: 24px/1.5 var(--font-text) } button { display: none }',
  )
  .join('\n')

/** The latest runs, by their specs: slides that follow each other often show the same run. */
const recordings = new Map<string, Recording>()
const maxRecordings = 10

/** A drawn picture: its SVG as a file of its own, and what is said of it. */
export type DrawnStill = Omit<Still, 'pictures'> & {
  readonly pictures: readonly (Omit<StillPicture, 'path'> & { readonly svg: string })[]
}

/**
 * Runs a demo, and draws it as it is at its most telling moment.
 *
 * @param styles of the components that have been loaded; each names the attribute that its component's elements have
 */
export async function drawStill(demo: ShownDemo, styles: ReadonlyMap<string, string>): Promise<DrawnStill> {
  const size = sizes[demo.specs.length - 1]!
  const pictures = []
  let moment = 0
  for (const [i, spec] of demo.specs.entries()) {
    const recording = recordingOf(spec)
    const time = Math.min(demo.at ?? 0, recording.data.end)
    moment = Math.max(moment, time)
    const html = await pictureOf(spec, recording, time, demo.view, size)
    pictures.push({
      svg: asSvg(html, styles, size),
      label: demo.labels[i],
      numbers: numbersOf(demo, spec, recording, time),
    })
  }
  return { time: clock(moment), pictures, isSolution: demo.isLab }
}

function recordingOf(spec: RunSpec): Recording {
  const key = JSON.stringify(spec)
  const recording = recordings.get(key) ?? new Recording(record(spec))
  recordings.set(key, recording)
  if (recordings.size > maxRecordings) recordings.delete(recordings.keys().next().value!)
  return recording
}

async function pictureOf(
  spec: RunSpec,
  recording: Recording,
  time: number,
  view: string | undefined,
  size: Size,
): Promise<string> {
  const playhead = ref(time)
  const player: Partial<Player> = {
    spec: shallowRef(spec),
    scenario: shallowRef(findScenario(spec.scenario)) as unknown as Player['scenario'],
    recording: shallowRef(recording),
    playhead,
    readout: playhead,
    seek: (moment) => (playhead.value = moment),
    end: ref(recording.data.end) as unknown as Player['end'],
    isPlaying: ref(false),
    isCurrent: ref(true) as unknown as Player['isCurrent'],
  }
  const views = viewsOf(spec.scenario)
  const { component } = views.find(({ id }) => id === view) ?? views[0]!
  const app = createSSRApp({ render: () => h('div', { class: 'picture' }, h(component, { player, active: false })) })
  app.config.throwUnhandledErrorInProduction = true
  app.provide(stillSize, size)
  return await renderToString(app)
}

function numbersOf(
  { headline, costs }: ShownDemo,
  { scenario }: RunSpec,
  recording: Recording,
  time: number,
): StillPicture['numbers'] {
  const { presentation, measures } = findScenario(scenario)
  return [headline ?? presentation.headline, ...(costs ?? presentation.costs)].map((name) => {
    const { label = name, unit = '' } = measures.find((measure) => measure.name === name) ?? {}
    return { label, value: inUnit(recording.measureAt(name, time), unit) }
  })
}

/** A file that an `img` can show: HTML inside of SVG, with the styles that it needs. */
function asSvg(html: string, styles: ReadonlyMap<string, string>, { width, height }: Size): string {
  const own = [...styles.values()].filter((style) => html.includes(/\[(data-v-\w+)\]/.exec(style)?.[1] ?? ' '))
  const css = [shared, ...own]
    .join('\n')
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/\s+/g, ' ')
  const size = `width="${width}" height="${height}"`
  const picture = `<style>${escapeMarkup(css)}</style><foreignObject ${size}>${asXml(html)}</foreignObject>`
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}">${picture}</svg>`
}

/** In XML each attribute has a value, each element an end, and each SVG says what it is. */
function asXml(html: string): string {
  return html
    .replace(/<!--[\s\S]*?-->/g, '')
    .replace(/<([a-z][\w-]*)([^<>]*?)(\/?)>/gi, (_, name: string, attributes: string, end: string) => {
      const whole = attributes.replace(
        /\s([\w:@-]+)(="[^"]*")?/g,
        (_attribute, key: string, value = '=""') => ` ${key}${value}`,
      )
      return `<${name}${whole}${/^(?:br|hr|img|input)$/.test(name) ? '/' : end}>`
    })
    .replaceAll('<svg ', '<svg xmlns="http://www.w3.org/2000/svg" ')
    .replace('<div ', '<div xmlns="http://www.w3.org/1999/xhtml" ')
}
