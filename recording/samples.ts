import type { Scenario, World } from '@peerlab/engine'
import { float64 } from './columns.ts'
import type { RecordingData } from './recording.ts'

/**
 * The minimum number of samples, given enough events. It's lower for huge networks, whose metrics are slow to compute.
 */
const targetCount = (size: number): number => Math.min(600, Math.max(60, 20_000_000 / size))

/** However few events there are, we read the metrics again after this fraction of the time so far. */
const maxGap = 1 / 50

/** Samples a run's metrics for the player's charts. */
export class SampleLog {
  readonly #world: World
  readonly #times = float64()
  readonly #columns: ReadonlyMap<string, ReturnType<typeof float64>>
  #latest: ReturnType<World['measures']> = {}
  #readAt = 0
  #stepsPerSample = 1
  #stepsSinceSample = 0

  constructor(world: World, measures: Scenario['measures']) {
    this.#world = world
    this.#columns = new Map(measures.map(({ name }) => [name, float64()]))
  }

  /** @param hasAction whether the step may have included an action, after which we always sample */
  onStep(time: number, hasAction: boolean): void {
    // Rates interpolate between samples, so repeat the old values to keep an action's effect from appearing early.
    if (hasAction && this.#times.length > 0) this.#push(time)
    else if (++this.#stepsSinceSample < this.#stepsPerSample) return
    this.sample(time)
    // Sample less often as the run gets longer, which still preserves the curve's shape.
    const limit = targetCount(this.#world.simulation.size) * (1 + Math.log2(this.#stepsPerSample))
    if (this.#times.length >= limit) this.#stepsPerSample *= 2
  }

  /** Counting steps alone would miss a quiet stretch after a busy one, and a metric that depends on the clock. */
  beforeClockMoves(time: number): void {
    const { now } = this.#world.simulation
    if (now === this.#readAt || time - this.#readAt <= Math.max(1, time * maxGap)) return
    const previous = this.#latest
    this.#read(now)
    if ([...this.#columns.keys()].some((name) => this.#latest[name] !== previous[name])) this.#push(now)
  }

  sample(time: number): void {
    this.#stepsSinceSample = 0
    this.#read(time)
    this.#push(time)
  }

  /** @param end the time to which any later samples are moved back */
  take(end: number): RecordingData['samples'] {
    return {
      time: this.#times.take().map((time) => Math.min(time, end)),
      values: Object.fromEntries([...this.#columns].map(([name, column]) => [name, column.take()])),
    }
  }

  #read(time: number): void {
    this.#readAt = time
    this.#latest = this.#world.measures()
  }

  #push(time: number): void {
    this.#times.push(time)
    for (const [name, column] of this.#columns) column.push(this.#latest[name] ?? NaN)
  }
}
