import type { Data } from '../../core/data.ts'
import type { EventKind } from '../../core/event-queue.ts'
import type { Observer } from '../../core/observer.ts'
import type { Millis } from '../../core/time.ts'

/** Which pieces of which file are on nodes that are up, from what `PieceStore` reports. */
export class HeldPieces implements Observer {
  /** By node, then by file. */
  readonly #nodes = new Map<number, Map<string, Set<number>>>()
  /** By file, how many nodes have each piece. */
  readonly #files = new Map<string, Map<number, number>>()

  /** How many different pieces of the file are there. */
  left(file: string): number {
    return this.#files.get(file)?.size ?? 0
  }

  /** The pieces of all files at a node. */
  at(node: number): number[] {
    return [...(this.#nodes.get(node)?.values() ?? [])].flatMap((pieces) => [...pieces])
  }

  hasAny(node: number): boolean {
    return this.#nodes.has(node)
  }

  onEvent(_number: number, _time: Millis, kind: EventKind, node: number): void {
    if (kind !== 'crash') return
    for (const [file, pieces] of this.#nodes.get(node) ?? []) {
      const counts = this.#files.get(file)!
      for (const piece of pieces) {
        const left = counts.get(piece)! - 1
        if (left === 0) counts.delete(piece)
        else counts.set(piece, left)
      }
    }
    this.#nodes.delete(node)
  }

  onReport(_time: Millis, node: number, event: string, detail: Data | undefined): void {
    if (event !== 'has') return
    const { file, piece } = detail as { readonly file: string; readonly piece: number }
    const own = this.#nodes.get(node) ?? new Map<string, Set<number>>()
    const pieces = own.get(file) ?? new Set()
    if (pieces.has(piece)) return
    const counts = this.#files.get(file) ?? new Map<number, number>()
    counts.set(piece, (counts.get(piece) ?? 0) + 1)
    this.#files.set(file, counts)
    this.#nodes.set(node, own.set(file, pieces.add(piece)))
  }
}
