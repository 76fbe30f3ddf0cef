import type { ArenaReplay, ArenaRow } from '@peerlab/engine/judging'
import { svgElement } from './element.ts'
import { colorOf } from './file-color.ts'

const width = 640
const height = 560

/** Labels have to be legible from the back of a room. */
const labelSize = 26
const maxLabelChars = 14

/** How long a transfer's line stays visible, as a fraction of the run's duration. */
const transferVisibleFraction = 1 / 60

interface Dot {
  readonly x: number
  readonly y: number
  readonly radius: number
  /** The inner circle, whose area shows the node's progress. */
  readonly fill: SVGCircleElement
}

/** Hides the nodes of all other submissions. */
export function focusReplay(replay: ArenaReplay, rows: readonly ArenaRow[]): ArenaReplay {
  const nodes = replay.nodes.map((owner) => (owner === -1 || rows.some(({ file }) => file === owner) ? owner : null))
  const steps = replay.steps
    .filter(([, node]) => nodes[node] !== null)
    .map(([time, node, from, share]) => [time, node, nodes[from] === null ? -1 : from, share] as const)
  return { ...replay, nodes, steps }
}

/** Draws a replay. Each submission's nodes form a cluster in one color, and each node fills up as it receives data. */
export class ReplayFigure {
  readonly svg: SVGSVGElement
  readonly #replay: ArenaReplay
  readonly #dots: readonly Dot[]
  readonly #lines = svgElement('g', { class: 'arena-lines' })

  constructor(replay: ArenaReplay, rows: readonly ArenaRow[]) {
    this.#replay = replay
    const files = [...new Set(replay.nodes)].filter((file) => file !== null).sort((a, b) => a - b)
    const positions = layOutNodes(replay.nodes, files)
    this.#dots = positions.map((position, node) => {
      const fill = svgElement('circle', {
        cx: position.x,
        cy: position.y,
        r: 0,
        fill: colorOf(replay.nodes[node] ?? -1),
      })
      return { ...position, fill }
    })
    const isShown = (_: unknown, node: number): boolean => replay.nodes[node] !== null
    const rings = this.#dots
      .map(({ x, y, radius }, node) =>
        svgElement('circle', {
          cx: x,
          cy: y,
          r: radius,
          stroke: colorOf(replay.nodes[node] ?? -1),
          class: 'arena-ring',
        }),
      )
      .filter(isShown)
    const labels = files.map((file) => {
      const clusterDots = this.#dots.filter((_, node) => replay.nodes[node] === file)
      const name = file < 0 ? 'built-in' : (rows.find((row) => row.file === file)?.name ?? '')
      const below = Math.max(...clusterDots.map(({ y, radius }) => y + radius))
      const middle = clusterDots.reduce((sum, { x }) => sum + x, 0) / clusterDots.length
      const text = truncateLabel(name)
      return svgElement('text', { x: middle, y: below + 4, 'font-size': labelSize, class: 'arena-label' }, text)
    })
    this.svg = svgElement(
      'svg',
      { viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': `Network for seed ${replay.seed}` },
      this.#lines,
      ...rings,
      ...this.#dots.map(({ fill }) => fill).filter(isShown),
      ...labels,
    )
  }

  /** Draws the state at a simulated time, in milliseconds. */
  show(time: number): void {
    const since = time - transferVisibleFraction * this.#replay.duration
    const shares = new Map<number, number>()
    const lines: SVGLineElement[] = []
    for (const [at, node, from, share] of this.#replay.steps) {
      if (at > time) break
      shares.set(node, share)
      if (at < since || from < 0) continue
      const a = this.#dots[from]!
      const b = this.#dots[node]!
      const stroke = colorOf(this.#replay.nodes[from] ?? -1)
      lines.push(svgElement('line', { x1: a.x, y1: a.y, x2: b.x, y2: b.y, stroke }))
    }
    for (const [node, { fill, radius }] of this.#dots.entries()) {
      const share = this.#replay.nodes[node] === -1 ? 1 : (shares.get(node) ?? 0)
      fill.setAttribute('r', String(radius * Math.sqrt(share)))
    }
    this.#lines.replaceChildren(...lines)
  }
}

/** Puts infrastructure nodes in the center, surrounded by one cluster per submission. */
function layOutNodes(nodes: ArenaReplay['nodes'], files: readonly number[]): readonly Omit<Dot, 'fill'>[] {
  const submissions = files.filter((file) => file >= 0)
  const largestCluster = Math.max(...files.map((file) => nodes.filter((each) => each === file).length))
  const extentInRadii = largestCluster === 1 ? 1 : 1.6 * Math.sqrt(largestCluster) + 1
  // Neighboring clusters need room for a label between them.
  const sine = Math.sin(Math.PI / Math.max(2, submissions.length))
  const maxExtent = ((height - 2 * labelSize) * sine - 1.5 * labelSize) / (2 + 2 * sine)
  const radius = Math.max(3, Math.min(16, 43 / Math.sqrt(largestCluster), maxExtent / extentInRadii))
  // Keep every cluster and its label inside the view box.
  const extent = radius * extentInRadii
  const orbitX = width / 2 - extent - 24
  const orbitY = height / 2 - extent - labelSize
  const count = new Map<number | null, number>()
  return nodes.map((each) => {
    const file = each ?? -1
    const i = count.get(each) ?? 0
    count.set(each, i + 1)
    const clusterAngle = (2 * Math.PI * submissions.indexOf(file)) / submissions.length - Math.PI / 2
    const x = file < 0 ? 0 : orbitX * Math.cos(clusterAngle)
    const y = file < 0 ? 0 : orbitY * Math.sin(clusterAngle)
    // A sunflower spiral gives every node the same amount of space.
    const spread = file < 0 || largestCluster === 1 ? 0 : 1.6 * radius * Math.sqrt(i + 0.6)
    const angle = 2.399963 * i
    return {
      x: width / 2 + x + spread * Math.cos(angle),
      y: height / 2 - labelSize / 2 + y + spread * Math.sin(angle),
      radius,
    }
  })
}

function truncateLabel(name: string): string {
  return name.length > maxLabelChars ? `${name.slice(0, maxLabelChars - 1)}…` : name
}
