import { coloredTones, toneName, toneNames } from '../../../recording/tones.ts'
import type { Palette } from '../../../ui/views/network/sprites.ts'

export const palette: Palette = {
  tones: Object.fromEntries(
    [...toneNames, ...coloredTones].map((tone) => [tone, `tone ${toneName(tone)}`]),
  ) as Palette['tones'],
  ...{ ink: 'ink', panel: 'panel', link: 'link' },
}

export type Call = readonly [name: string, ...values: unknown[]]

/** A fake canvas that records every context call and property assignment. Assigned properties can be read back. */
export class Canvas {
  calls: Call[] = []
  width: number
  height: number
  readonly #context = new Proxy({ canvas: this } as Record<string, unknown>, {
    get: (target, name: string) => target[name] ?? ((...values: unknown[]) => void this.calls.push([name, ...values])),
    set: (target, name: string, value) => {
      target[name] = value
      return this.calls.push([name, value]) > 0
    },
  })

  constructor(width = 0, height = 0) {
    this.width = width
    this.height = height
  }

  getContext = () => this.#context
  transferToImageBitmap = () => this

  /** Removes the recorded calls to a method and returns their arguments. */
  take(name: string): readonly (readonly number[])[] {
    const found = this.calls.filter((call) => call[0] === name).map(([, ...values]) => values as number[])
    this.calls = this.calls.filter((call) => call[0] !== name)
    return found
  }
}

/** A filled or stroked path, along with the context state at that time. */
export interface Painted {
  readonly how: string
  readonly path: readonly Call[]
  /**
   * The latest value of each property, or first argument of each method. For `setTransform`, it holds all arguments.
   */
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
