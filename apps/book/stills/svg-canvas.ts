/** An SVG fragment, and the canvas origin at the time it was drawn. */
interface Shape {
  readonly x: number
  readonly y: number
  readonly svg: string
}

/**
 * Implements the subset of the canvas API that the player's painter uses. It outputs SVG instead of pixels, so that
 * stills can be rendered without a browser.
 */
export class SvgCanvas {
  readonly shapes: Shape[] = []
  /** Sprites copied from another canvas, keyed by ID. */
  readonly #sprites = new Map<string, string>()
  readonly canvas = this
  width: number
  height: number
  fillStyle = ''
  strokeStyle = ''
  lineWidth = 1
  globalAlpha = 1
  #dash: readonly number[] = []
  #path = ''
  #origin = { x: 0, y: 0 }

  constructor(width = 0, height = 0) {
    this.width = width
    this.height = height
  }

  get svg(): string {
    const definitions = Array.from(this.#sprites, ([id, svg]) => `<g id="${id}">${svg}</g>`).join('')
    return `<defs>${definitions}</defs>${this.shapes.map(({ svg }) => svg).join('')}`
  }

  getContext(): this {
    return this
  }

  transferToImageBitmap(): this {
    return this
  }

  /** Supports translation only, because stills are always drawn at a scale of 1. */
  setTransform(_a: number, _b: number, _c: number, _d: number, x: number, y: number): void {
    this.#origin = { x, y }
  }

  /** Ignores the rectangle, because the painter always clears the whole canvas. */
  clearRect(): void {
    this.shapes.length = 0
  }

  setLineDash(dash: readonly number[]): void {
    this.#dash = dash
  }

  beginPath(): void {
    this.#path = ''
  }

  closePath(): void {
    this.#path += 'z'
  }

  moveTo(x: number, y: number): void {
    this.#path += `M${this.#at(x, y)}`
  }

  lineTo(x: number, y: number): void {
    this.#path += `L${this.#at(x, y)}`
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.#path += `M${this.#at(x, y)}h${round(width)}v${round(height)}h${round(-width)}z`
  }

  /** Always draws a full circle, because the painter uses no other arcs. */
  arc(x: number, y: number, radius: number): void {
    const r = round(radius)
    const width = round(2 * radius)
    this.#path += `M${this.#at(x - radius, y)}a${r} ${r} 0 1 0 ${width} 0a${r} ${r} 0 1 0 ${-width} 0z`
  }

  fill(): void {
    this.#paint(`fill="${this.fillStyle}"`)
  }

  stroke(): void {
    const dash = this.#dash.length === 0 ? '' : ` stroke-dasharray="${this.#dash.join(' ')}"`
    this.#paint(`fill="none" stroke="${this.strokeStyle}" stroke-width="${round(this.lineWidth)}"${dash}`)
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.beginPath()
    this.rect(x, y, width, height)
    this.fill()
  }

  strokeRect(x: number, y: number, width: number, height: number): void {
    this.beginPath()
    this.rect(x, y, width, height)
    this.stroke()
  }

  /** Copies the shapes whose origin is inside the source rectangle. */
  drawImage(from: SvgCanvas, fromX: number, fromY: number, width: number, height: number, x: number, y: number): void {
    const id = `from-${fromX}-${fromY}`
    if (!this.#sprites.has(id)) {
      const inside = from.shapes.filter(
        (shape) => shape.x >= fromX && shape.x < fromX + width && shape.y >= fromY && shape.y < fromY + height,
      )
      this.#sprites.set(id, inside.map(({ svg }) => svg).join(''))
    }
    this.shapes.push({ x, y, svg: `<use href="#${id}" x="${round(x - fromX)}" y="${round(y - fromY)}"/>` })
  }

  #at(x: number, y: number): string {
    return `${round(this.#origin.x + x)} ${round(this.#origin.y + y)}`
  }

  #paint(style: string): void {
    const alpha = this.globalAlpha === 1 ? '' : ` opacity="${this.globalAlpha}"`
    this.shapes.push({ ...this.#origin, svg: `<path d="${this.#path}" ${style}${alpha}/>` })
  }
}

function round(length: number): number {
  return Math.round(10 * length) / 10
}
