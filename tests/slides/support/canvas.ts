import type { Palette } from '../../../slides/theme/player/sprites.ts'

export const palette: Palette = {
  tones: { idle: 'tone idle', dead: 'tone dead', a: 'tone a', b: 'tone b', c: 'tone c', d: 'tone d' },
  ...{ ink: 'ink', panel: 'panel', link: 'link' },
}

export type Call = readonly [name: string, ...values: unknown[]]

/** A canvas that keeps what it is told. What is set can be read again. */
export class Canvas {
  calls: Call[] = []
  width: number
  height: number
  readonly #context = new Proxy({ canvas: this } as Record<string, unknown>, {
    get: (own, name: string) => own[name] ?? ((...values: unknown[]) => void this.calls.push([name, ...values])),
    set: (own, name: string, value) => {
      own[name] = value
      return this.calls.push([name, value]) > 0
    },
  })

  constructor(width = 0, height = 0) {
    this.width = width
    this.height = height
  }

  getContext = () => this.#context
  transferToImageBitmap = () => this

  /** The values of each call of this name since the last time. */
  take(name: string): readonly (readonly number[])[] {
    const found = this.calls.filter((call) => call[0] === name).map(([, ...values]) => values as number[])
    this.calls = this.calls.filter((call) => call[0] !== name)
    return found
  }
}

/** A path that was filled or stroked, with what was set at that time. */
export interface Painted {
  readonly how: string
  readonly path: readonly Call[]
  /** The first value of a property or a call, by its name; all values of `setTransform`. */
  readonly set: { readonly [name: string]: unknown }
}

export function paintedOn({ calls }: Canvas): Painted[] {
  const set: Record<string, unknown> = {}
  let path: Call[] = []
  return calls.flatMap((call) => {
    const [name, ...values] = call
    if (name === 'fill' || name === 'stroke') return [{ how: name, path: [...path], set: { ...set } }]
    if (name === 'beginPath') path = []
    else if (['arc', 'rect', 'moveTo', 'lineTo'].includes(name)) path.push(call)
    else set[name] = name === 'setTransform' ? values : values[0]
    return []
  })
}
