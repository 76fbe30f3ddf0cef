import type { Scenario } from '@peerlab/engine'

/** The range of a chart's y-axis. */
export interface Axis {
  readonly bottom: number
  readonly top: number
}

/**
 * Returns an axis range that covers 0 and every value. For a fraction, the range also includes 1. Ignores NaN, which
 * means no data.
 */
export function computeAxis(curves: readonly ArrayLike<number>[], isShare: boolean): Axis {
  let bottom = 0
  let top = isShare ? 1 : 1e-9
  for (const curve of curves) {
    for (let i = 0; i < curve.length; i++) {
      if (curve[i]! < bottom) bottom = curve[i]!
      if (curve[i]! > top) top = curve[i]!
    }
  }
  return { bottom, top }
}

/** Returns a value's position on the axis, from 0 at the bottom to 1 at the top. */
export function heightAt(value: number, { bottom, top }: Axis): number {
  return Math.min((value - bottom) / (top - bottom), 1)
}

/** Counts the nodes that haven't crashed, given each node's state index. */
export function countOnlineNodes(nodes: Iterable<number>, states: Scenario['states']): number {
  let count = 0
  for (const state of nodes) if (states[state]?.tone !== 'dead') count++
  return count
}
