/** Nine relays on an ellipse with you and a site, which leaves the middle free for links. */
import type { Random } from '@peerlab/engine'
import { between, type Point } from '@peerlab/ui/figures'

export const relays = [...'ABCDEFGHI']

/** In degrees, clockwise from you. The letters alternate between the top and the bottom. */
const angles: Readonly<Record<string, number>> = {
  you: 0,
  A: 38,
  B: -45,
  C: 66,
  D: -76,
  E: 90,
  F: -104,
  G: 114,
  H: -135,
  I: 142,
  site: 180,
}
export const middleY = 150
const radiusY = 110
const sideMargin = 28
/** A link starts and ends this far from the middle of an icon. */
const iconRadius = 25
/** How far a link's control point lies from the straight line toward the middle, from 0 to 1. */
const bend = 0.75
const linkSteps = 60

export function positionOf(name: string, width: number): Point {
  const angle = (angles[name]! * Math.PI) / 180
  return { x: width / 2 - (width / 2 - sideMargin) * Math.cos(angle), y: middleY - radiusY * Math.sin(angle) }
}

/** Returns the points of a link, which bends toward the middle so that it clears every other relay. */
export function linkPoints(from: string, to: string, width: number): Point[] {
  const start = positionOf(from, width)
  const end = positionOf(to, width)
  const control = between(between(start, end, 0.5), { x: width / 2, y: middleY }, bend)
  const curve = Array.from({ length: linkSteps }, (_, step) => {
    const share = step / linkSteps
    return between(between(start, control, share), between(control, end, share), share)
  })
  return curve.filter(({ x, y }) => [start, end].every((icon) => Math.hypot(x - icon.x, y - icon.y) > iconRadius))
}

export function ownsBothEnds(malicious: readonly string[], circuit: readonly string[]): boolean {
  return malicious.includes(circuit[0]!) && malicious.includes(circuit.at(-1)!)
}

/** Draws circuits of three distinct relays. Without a guard, each gets a random entry. */
export function drawCircuits(count: number, random: Random, guard?: string): string[][] {
  return Array.from({ length: count }, () => {
    const entry = guard ?? random.pick(relays)
    const others = relays.filter((relay) => relay !== entry)
    return [entry, ...random.sample(others, 2)]
  })
}
