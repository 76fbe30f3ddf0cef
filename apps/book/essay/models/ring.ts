/** The network that every figure in the essay shares: a ring of peers around a center. */
import type { Tone } from '@peerlab/engine'
import type { Point } from '../../../../ui/figures/network.ts'

export const peerCount = 20
export const peers: readonly number[] = Array.from({ length: peerCount }, (_, peer) => peer)
/** The node in the middle of the ring. */
export const server = peerCount
export const you = 15
export const bob = 3
export const names: Readonly<Record<number, string>> = { [you]: 'you', [bob]: 'Bob', [server]: 'server' }
export const ringRadius = 150

export type Link = readonly [from: number, to: number]

/** Gives each peer six neighbors. */
export const links: readonly Link[] = peers.flatMap((peer) =>
  [1, 3, 7].map((step): Link => [peer, (peer + step) % peerCount]),
)

/** A packet and the path that it has covered so far. */
export interface Trail {
  readonly from: Point
  readonly to: Point
  readonly tone: Tone
  /** From 0 to 1. A trail without it has arrived. */
  readonly progress?: number
  readonly isDashed?: boolean
}

const round = (value: number): number => Math.round(10 * value) / 10

/** @param turn the fraction of a circle, clockwise from the top */
export function polar(turn: number, radius: number): Point {
  return { x: round(radius * Math.sin(2 * Math.PI * turn)), y: round(-radius * Math.cos(2 * Math.PI * turn)) }
}

export const placeOf = (node: number, radius = ringRadius): Point =>
  polar(node / peerCount, node === server ? 0 : radius)

export const translate = ({ x, y }: Point): string => `translate(${x} ${y})`

export function arc(fromTurn: number, toTurn: number, radius: number): string {
  const from = polar(fromTurn, radius)
  const to = polar(toTurn, radius)
  return `M${from.x} ${from.y}A${radius} ${radius} 0 ${toTurn - fromTurn > 0.5 ? 1 : 0} 1 ${to.x} ${to.y}`
}

/** Returns the first part of a curve that bends toward the center, so that it clears the peers in between. */
export function curve(from: Point, to: Point, progress = 1): { readonly path: string; readonly tip: Point } {
  const mix = (a: Point, b: Point): Point => ({
    x: round(a.x + (b.x - a.x) * progress),
    y: round(a.y + (b.y - a.y) * progress),
  })
  const bend = { x: 0.34 * (from.x + to.x), y: 0.34 * (from.y + to.y) }
  const control = mix(from, bend)
  const tip = mix(control, mix(bend, to))
  return { path: `M${from.x} ${from.y}Q${control.x} ${control.y} ${tip.x} ${tip.y}`, tip }
}
