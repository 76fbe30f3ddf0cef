import type { Data, Scenario } from '@peerlab/engine'

/** What one node, or {@link whole}, showed when it was looked at: `data[i]` held from `time[i]` on, in ms. */
export interface Inspections {
  readonly node: number
  readonly time: readonly number[]
  readonly data: readonly Data[]
}

/** In the place of a node: the whole network, as the scenario's `overview` shows it. */
export const whole = -1

/** The nodes that a scenario asks to have recorded, with {@link whole} for its overview. */
export function watchedNodes({ watched = [] }: Scenario): readonly number[] {
  return watched.map((entry) => (entry === 'overview' ? whole : entry))
}

/** More looks than this are thinned: each second one goes, and from then on only half as many are taken. */
const maxLooks = 1200

/**
 * Looks at some nodes of a run while it is made, so that a view can show at any moment what they knew: tables, queues,
 * mappings. A short run is seen moment by moment; in a long one a look may be late by a few of them.
 */
export class InspectionLog {
  readonly #inspect: (node: number) => Data
  readonly #nodes: readonly { readonly node: number; time: number[]; data: Data[]; last: string; seen?: Data }[]
  #every = 1
  #moments = 0
  #looks = 0

  constructor(nodes: readonly number[], inspect: (node: number) => Data) {
    this.#inspect = inspect
    this.#nodes = nodes.map((node) => ({ node, time: [], data: [], last: '' }))
  }

  /** To be called after each moment in which something happened. */
  onMoment(time: number): void {
    if (this.#nodes.length > 0 && this.#moments++ % this.#every === 0) this.look(time)
  }

  look(time: number): void {
    for (const each of this.#nodes) {
      const data = this.#inspect(each.node)
      // A scenario may give the same object again as long as nothing has changed: then there is nothing to compare.
      if (data === each.seen) continue
      each.seen = data
      const text = JSON.stringify(data)
      if (text === each.last) continue
      each.last = text
      // Several events of one moment are one picture.
      if (each.time.at(-1) === time) {
        each.data[each.data.length - 1] = data
      } else {
        each.time.push(time)
        each.data.push(data)
        this.#looks++
      }
    }
    if (this.#looks > maxLooks) this.#thin()
  }

  take(): readonly Inspections[] {
    return this.#nodes.map(({ node, time, data }) => ({ node, time, data }))
  }

  #thin(): void {
    this.#every *= 2
    this.#looks = 0
    for (const each of this.#nodes) {
      const isKept = (_: unknown, i: number): boolean => i % 2 === 0 || i === each.time.length - 1
      const [time, data] = [each.time.filter(isKept), each.data.filter(isKept)]
      each.time = time
      each.data = data
      this.#looks += time.length
    }
  }
}
