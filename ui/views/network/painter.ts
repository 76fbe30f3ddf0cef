import type { Scenario, Tone } from '@peerlab/engine'
import type { Scene } from './scene.ts'
import { drawDeliveries } from './draw-deliveries.ts'
import { drawLinks } from './draw-links.ts'
import { cellsFor, footer, margin, maxDots } from './places.ts'
import { fates } from '../../../recording/recording.ts'
import { Sprites, type PacketShape } from './sprites.ts'

/** If more packets than this are in flight, we draw only a sample. */
export const maxPackets = 3000

/** In a network of up to this many nodes, any state change repaints every node, because nodes may overlap. */
const maxNodesForFullRepaint = 2000

/**
 * Draws the dynamic parts of a network on two canvases. The packet canvas is repainted every frame. The node canvas on
 * top is repainted only when a node's state changes.
 */
export class Painter {
  readonly #nodes: CanvasRenderingContext2D
  readonly #packets: CanvasRenderingContext2D
  #scene: Scene | undefined
  #sprites: Sprites | undefined
  /** The node states that are currently on the canvas. */
  #paintedStates = new Uint8Array(0)

  constructor(nodes: HTMLCanvasElement, packets: HTMLCanvasElement) {
    this.#nodes = nodes.getContext('2d')!
    this.#packets = packets.getContext('2d')!
  }

  draw(scene: Scene): void {
    const needsFullRepaint = this.#prepare(scene)
    if (scene.recording.data.size > maxDots) {
      this.#drawSquares(scene, needsFullRepaint)
      return
    }
    this.#drawPackets(scene)
    this.#drawNodes(scene, needsFullRepaint)
  }

  /**
   * Rebuilds the canvases and sprites if the layout, scale, or palette has changed. Returns true if a full repaint is
   * needed.
   */
  #prepare(scene: Scene): boolean {
    const previous = this.#scene
    this.#scene = scene
    const { recording, places, width, height, scale, palette } = scene
    if (previous?.places === places && previous.scale === scale && previous.palette === palette)
      return previous.selected !== scene.selected
    for (const { canvas } of [this.#nodes, this.#packets]) {
      canvas.width = Math.round(width * scale)
      canvas.height = Math.round(height * scale)
    }
    this.#sprites = new Sprites(places.radius, scale, palette)
    this.#paintedStates = new Uint8Array(recording.data.size)
    return true
  }

  #drawPackets(scene: Scene): void {
    const { recording, scenario, time, places, scale, isStill } = scene
    const { x, y } = places
    const context = this.#packets
    const sprites = this.#sprites!
    const { from, to, type, fate, mark } = recording.data.packets
    const tones = packetTones(scenario, recording.data.messageTypes)
    context.clearRect(0, 0, context.canvas.width, context.canvas.height)
    if (!scene.isOverlay) {
      drawLinks(context, scene)
      drawDeliveries(context, scene)
    }
    // The last frame stays on screen as the result, so packets that the run cut off would only clutter it.
    if (scene.isOverlay && time >= recording.data.end) return
    recording.forEachPacketAt(time, maxPackets, (packet, share) => {
      const sender = from[packet]!
      const receiver = to[packet]!
      const isLost = fate[packet] === fates.lost
      // A packet that hasn't left yet stays on its sender, or it would float in a demo's opening frame.
      const progress = isStill && share > 0 ? 0.5 : isLost ? share / 2 : share
      const packetX = (x[sender]! + (x[receiver]! - x[sender]!) * progress) * scale
      const packetY = (y[sender]! + (y[receiver]! - y[sender]!) * progress) * scale
      const shape: PacketShape = isLost ? 'lost' : fate[packet] === fates.marked ? 'marked' : 'plain'
      const tone = isLost
        ? 'bad'
        : shape === 'marked'
          ? (tones.marks[mark[packet]!] ?? 'bad')
          : tones.types[type[packet]!]!
      sprites.packet(context, tone, shape, packetX, packetY)
    })
  }

  #drawNodes(scene: Scene, needsFullRepaint: boolean): void {
    const { recording, scenario, time, places, scale, selected, palette, isOverlay } = scene
    const states = recording.statesAt(time)
    const paintedStates = this.#paintedStates
    const context = this.#nodes
    const sprites = this.#sprites!
    const { x, y, radius } = places
    const paintAll =
      needsFullRepaint || (states.length <= maxNodesForFullRepaint && !statesEqual(states, paintedStates))
    const edge = sprites.nodeEdge
    if (paintAll) context.clearRect(0, 0, context.canvas.width, context.canvas.height)
    for (let node = 0; node < states.length; node++) {
      const state = states[node]!
      if (!paintAll && state === paintedStates[node]) continue
      const nodeX = x[node]! * scale
      const nodeY = y[node]! * scale
      if (!paintAll) context.clearRect(Math.round(nodeX - edge / 2), Math.round(nodeY - edge / 2), edge, edge)
      if (!isOverlay) sprites.node(context, scenario.states[state]?.tone ?? 'good', nodeX, nodeY)
    }
    paintedStates.set(states)
    if (selected === undefined || selected >= states.length || !paintAll) return
    context.strokeStyle = palette.ink
    context.lineWidth = 2.5 * scale
    context.beginPath()
    context.arc(x[selected]! * scale, y[selected]! * scale, (radius * 1.25 + 4) * scale, 0, 2 * Math.PI)
    context.stroke()
  }

  /**
   * Draws a very large network as a grid. Each square represents a group of nodes, and the square's fill shows how many
   * of those nodes have left their initial state.
   */
  #drawSquares({ recording, scenario, time, width, height, scale, palette }: Scene, needsFullRepaint: boolean): void {
    const states = recording.statesAt(time)
    if (!needsFullRepaint && statesEqual(states, this.#paintedStates)) return
    this.#paintedStates.set(states)
    const context = this.#nodes
    const { columns, rows, perCell } = cellsFor(states.length, width, height)
    const cellWidth = (width - 2 * margin) / columns
    const cellHeight = (height - 2 * margin - footer) / rows
    context.setTransform(scale, 0, 0, scale, 0, 0)
    context.clearRect(0, 0, width, height)
    context.lineWidth = 1
    context.strokeStyle = palette.link
    context.fillStyle = palette.tones[scenario.states[1]?.tone ?? 'good']
    for (let first = 0; first < states.length; first += perCell) {
      const cell = first / perCell
      const last = Math.min(first + perCell, states.length)
      let changed = 0
      for (let node = first; node < last; node++) if (states[node] !== 0) changed++
      const x = margin + (cell % columns) * cellWidth
      const y = margin + Math.floor(cell / columns) * cellHeight
      const inner = Math.max(1, cellWidth - 2)
      const filled = ((cellHeight - 2) * changed) / (last - first)
      context.strokeRect(x + 1, y + 1, inner, cellHeight - 2)
      context.fillRect(x + 1, y + cellHeight - 1 - filled, inner, filled)
    }
    context.setTransform(1, 0, 0, 1, 0, 0)
  }
}

/** Returns the tone of each message type and mark, indexed as in the recording. */
function packetTones(scenario: Scenario, messageTypes: readonly string[]): { types: Tone[]; marks: Tone[] } {
  const { marks, messages } = scenario.presentation
  return {
    types: messageTypes.map((name) => messages.find(({ type }) => type === name)?.tone ?? 'good'),
    marks: marks.map(({ tone }) => tone),
  }
}

function statesEqual(a: Uint8Array, b: Uint8Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}
