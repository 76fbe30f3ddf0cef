import type { Tone } from '@peerlab/engine'
import { toneName } from '../../../recording/tones.ts'

/** The theme's colors, resolved to values that a canvas accepts. */
export interface Palette {
  readonly tones: { readonly [tone in Tone]: string }
  readonly ink: string
  readonly panel: string
  readonly link: string
}

const tones: readonly Tone[] = ['idle', 'dead', 'good', 'bad', 'second', 'special']

/** A packet is drawn as normal, as wasted on arrival (a duplicate, for example), or as lost. */
export type PacketShape = 'plain' | 'marked' | 'lost'
const shapes: readonly PacketShape[] = ['plain', 'marked', 'lost']

/**
 * A sprite sheet for the network view, rendered once per size and palette. Copying a sprite is about ten times faster
 * than drawing a disc, and a frame can contain thousands. Sizes are in device pixels.
 */
export class Sprites {
  readonly #sheet: ImageBitmap
  /** The side lengths of the node and packet sprites. */
  readonly #nodeSize: number
  readonly #packetSize: number

  /**
   * @param radius the node radius in CSS pixels
   * @param scale device pixels per CSS pixel
   */
  constructor(radius: number, scale: number, palette: Palette) {
    const packetRadius = Math.max(2, radius * 0.42)
    this.#nodeSize = roundUpToEven(2 * (radius * 1.6 + 1) * scale)
    this.#packetSize = roundUpToEven(2 * (packetRadius * 1.4 + 1) * scale)
    const width = tones.length * Math.max(this.#nodeSize, shapes.length * this.#packetSize)
    const sheet = new OffscreenCanvas(width, this.#nodeSize + this.#packetSize)
    const context = sheet.getContext('2d')!
    for (const [i, tone] of tones.entries()) {
      centered(context, scale, (i + 0.5) * this.#nodeSize, this.#nodeSize / 2, () => {
        drawNode(context, tone, radius, palette)
      })
      for (const [j, shape] of shapes.entries()) {
        const x = (i * shapes.length + j + 0.5) * this.#packetSize
        centered(context, scale, x, this.#nodeSize + this.#packetSize / 2, () => {
          drawPacket(context, shape, packetRadius, palette.tones[tone])
        })
      }
    }
    this.#sheet = sheet.transferToImageBitmap()
  }

  /** The side length of a node sprite. */
  get nodeEdge(): number {
    return this.#nodeSize
  }

  /** Draws a node centered on the given device pixel. */
  node(context: CanvasRenderingContext2D, tone: Tone, x: number, y: number): void {
    const edge = this.#nodeSize
    this.#copy(context, tones.indexOf(toneName(tone)) * edge, 0, edge, x, y)
  }

  packet(context: CanvasRenderingContext2D, tone: Tone, shape: PacketShape, x: number, y: number): void {
    const edge = this.#packetSize
    const at = tones.indexOf(toneName(tone)) * shapes.length + shapes.indexOf(shape)
    this.#copy(context, at * edge, this.#nodeSize, edge, x, y)
  }

  /** Snaps to whole pixels to avoid resampling. */
  #copy(context: CanvasRenderingContext2D, fromX: number, fromY: number, edge: number, x: number, y: number): void {
    const half = edge / 2
    context.drawImage(this.#sheet, fromX, fromY, edge, edge, Math.round(x - half), Math.round(y - half), edge, edge)
  }
}

function roundUpToEven(length: number): number {
  return 2 * Math.ceil(length / 2)
}

function centered(
  context: OffscreenCanvasRenderingContext2D,
  scale: number,
  x: number,
  y: number,
  drawAtOrigin: () => void,
): void {
  context.setTransform(scale, 0, 0, scale, x, y)
  context.beginPath()
  drawAtOrigin()
}

/** Each color also has a distinct shape, so that colorblind viewers can tell the sprites apart. */
function drawNode(
  context: OffscreenCanvasRenderingContext2D,
  tone: Tone,
  radius: number,
  { tones, panel }: Palette,
): void {
  context.fillStyle = tones[tone]
  context.strokeStyle = tones[tone]
  context.lineWidth = Math.max(1, radius * 0.28)
  switch (toneName(tone)) {
    case 'idle':
      context.arc(0, 0, radius - context.lineWidth / 2, 0, 2 * Math.PI)
      context.fillStyle = panel
      context.fill()
      return context.stroke()
    case 'dead':
      cross(context, radius * 0.75)
      return context.stroke()
    case 'good':
      context.arc(0, 0, radius, 0, 2 * Math.PI)
      return context.fill()
    case 'bad':
      diamond(context, radius * 1.15)
      return context.fill()
    case 'second':
      context.rect(-radius * 0.9, -radius * 0.9, radius * 1.8, radius * 1.8)
      return context.fill()
    case 'special':
      context.arc(0, 0, radius * 0.62, 0, 2 * Math.PI)
      context.fill()
      context.beginPath()
      context.arc(0, 0, radius * 1.25, 0, 2 * Math.PI)
      return context.stroke()
  }
}

function drawPacket(
  context: OffscreenCanvasRenderingContext2D,
  shape: PacketShape,
  radius: number,
  color: string,
): void {
  context.fillStyle = color
  context.strokeStyle = color
  context.lineWidth = Math.max(1, radius * 0.5)
  if (shape === 'lost') {
    cross(context, radius)
    return context.stroke()
  }
  if (shape === 'marked') diamond(context, radius * 1.3)
  else context.arc(0, 0, radius, 0, 2 * Math.PI)
  context.fill()
}

function cross(context: OffscreenCanvasRenderingContext2D, arm: number): void {
  context.moveTo(-arm, -arm)
  context.lineTo(arm, arm)
  context.moveTo(arm, -arm)
  context.lineTo(-arm, arm)
}

function diamond(context: OffscreenCanvasRenderingContext2D, radius: number): void {
  context.moveTo(0, -radius)
  context.lineTo(radius, 0)
  context.lineTo(0, radius)
  context.lineTo(-radius, 0)
  context.closePath()
}
