import type { Data, Scenario } from '@peerlab/engine'

/**
 * Snapshots of one node, or of the {@link overviewNode}. `data[i]` applies from `time[i]` (in ms) until the next
 * snapshot.
 */
export interface Inspections {
  readonly node: number
  readonly time: readonly number[]
  readonly data: readonly Data[]
}

/** A sentinel node index that stands for the scenario's `overview` of the whole network. */
export const overviewNode = -1

/** Returns the nodes in the scenario's `watched` list, with {@link overviewNode} for the overview. */
export function watchedNodes({ watched = [] }: Scenario): readonly number[] {
  return watched.map((entry) => (entry === 'overview' ? overviewNode : entry))
}

/** Beyond this many snapshots, we discard every second snapshot and halve the sampling rate. */
const maxSnapshots = 1200

/**
 * Snapshots selected nodes during a run, so that a view can show their tables, queues, and mappings at any time. A
 * short run is sampled at every step. In a long run, a snapshot may lag by a few steps.
 */
export class InspectionLog {
  readonly #inspect: (node: number) => Data
  readonly #nodes: readonly { readonly node: number; time: number[]; data: Data[]; last: string; seen?: Data }[]
  #stepsPerSnapshot = 1
  #stepCount = 0
  #snapshotCount = 0

  constructor(nodes: readonly number[], inspect: (node: number) => Data) {
    this.#inspect = inspect
    this.#nodes = nodes.map((node) => ({ node, time: [], data: [], last: '' }))
  }

  /** Call this after all the events at a timestamp have been processed. */
  onStep(time: number): void {
    if (this.#nodes.length > 0 && this.#stepCount++ % this.#stepsPerSnapshot === 0) this.snapshot(time)
  }

  snapshot(time: number): void {
    for (const entry of this.#nodes) {
      const data = this.#inspect(entry.node)
      // A scenario can return the same object while nothing changes, which lets us skip the comparison.
      if (data === entry.seen) continue
      entry.seen = data
      const text = JSON.stringify(data)
      if (text === entry.last) continue
      entry.last = text
      // Keep only the last snapshot for each timestamp.
      if (entry.time.at(-1) === time) {
        entry.data[entry.data.length - 1] = data
      } else {
        entry.time.push(time)
        entry.data.push(data)
        this.#snapshotCount++
      }
    }
    if (this.#snapshotCount > maxSnapshots) this.#downsample()
  }

  take(): readonly Inspections[] {
    return this.#nodes.map(({ node, time, data }) => ({ node, time, data }))
  }

  #downsample(): void {
    this.#stepsPerSnapshot *= 2
    this.#snapshotCount = 0
    for (const entry of this.#nodes) {
      const isKept = (_: unknown, i: number): boolean => i % 2 === 0 || i === entry.time.length - 1
      const time = entry.time.filter(isKept)
      const data = entry.data.filter(isKept)
      entry.time = time
      entry.data = data
      this.#snapshotCount += time.length
    }
  }
}
