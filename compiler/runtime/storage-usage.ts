import type { Effect } from '@peerlab/engine/judging'

/** Storage writes in shorter responses are too small to be worth measuring. */
const minMeasuredChars = 500

/** Tracks the large values that each node of a run has stored since it last started. */
export class StorageUsage {
  readonly #charsByNode = new Map<number, Map<string, number>>()
  readonly #lengthOf: (value: unknown) => number

  /** @param lengthOf Returns a value's serialized length. */
  constructor(lengthOf: (value: unknown) => number) {
    this.#lengthOf = lengthOf
  }

  start(node: number): void {
    this.#charsByNode.set(node, new Map())
  }

  /**
   * Returns the serialized length of the values that these untrusted effects replace or delete.
   *
   * @param length The length of the response. The values in it can't count for more than that, however they're encoded.
   */
  add(node: number, effects: readonly Effect[], length: number): number {
    const stored = this.#charsByNode.get(node)
    if (stored === undefined) return 0
    let overwritten = 0
    let remaining = length < minMeasuredChars ? 0 : length
    for (const effect of effects) {
      if ((effect?.do !== 'store' && effect?.do !== 'forget') || typeof effect.key !== 'string') continue
      overwritten += stored.get(effect.key) ?? 0
      const chars = effect.do === 'store' && remaining > 0 ? this.#lengthOf(effect.value ?? null) : 0
      if (chars === 0) stored.delete(effect.key)
      else stored.set(effect.key, Math.min(chars, remaining))
      remaining -= chars
    }
    return overwritten
  }
}
