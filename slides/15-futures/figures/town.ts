/** The twelve phones that the chapter's figures share. The first three are hubs, and each serves three others. */
import type { Point } from '@peerlab/ui/figures'

export type Link = readonly [number, number]

export const names = 'ABCDEFGHIJKL'.split('')
export const phones = [...names.keys()]
const hubs = phones.slice(0, 3)
const outskirts = phones.slice(hubs.length)
const neighborLinks = outskirts.map((phone, i): Link => [phone, outskirts[(i + 1) % outskirts.length]!])

export const townLinks: readonly Link[] = [
  ...hubs.map((hub): Link => [hub, (hub + 1) % hubs.length]),
  ...outskirts.map((phone, i): Link => [Math.floor(i / 3), phone]),
  neighborLinks[5]!,
]
/** The links between next-door neighbors that the town could add. */
export const spareLinks = neighborLinks.filter((link) => !townLinks.includes(link))

/** The town is 300 units high. */
export function positionOf(phone: number, width: number): Point {
  const [turns, radius] = hubs.includes(phone) ? [phone / 3, 0.42] : [(phone - 4) / 9, 1]
  return {
    x: Math.round(width / 2 + radius * Math.min(250, width / 2 - 28) * Math.sin(2 * Math.PI * turns)),
    y: Math.round(152 - radius * 124 * Math.cos(2 * Math.PI * turns)),
  }
}

export function neighborsOf(phone: number, links: readonly Link[]): number[] {
  return links.filter((link) => link.includes(phone)).map(([a, b]) => (a === phone ? b : a))
}

/** Returns the number of hops that a flood takes to each phone that it reaches. */
export function flood(
  sources: readonly number[],
  links: readonly Link[],
  removed: readonly number[] = [],
): Map<number, number> {
  const hops = new Map(sources.map((phone) => [phone, 0]))
  for (const [phone, count] of hops) {
    for (const next of neighborsOf(phone, links))
      if (!hops.has(next) && !removed.includes(next)) hops.set(next, count + 1)
  }
  return hops
}

export interface Takedown {
  readonly removed: readonly number[]
  /** A flood through the largest group that's still connected. */
  readonly hops: ReadonlyMap<number, number>
  readonly cutOff: readonly number[]
}

export function takeDown(removed: readonly number[], links: readonly Link[]): Takedown {
  const survivors = phones.filter((phone) => !removed.includes(phone))
  const hops = survivors
    .map((phone) => flood([phone], links, removed))
    .reduce((best, each) => (each.size > best.size ? each : best))
  return { removed, hops, cutOff: survivors.filter((phone) => !hops.has(phone)) }
}

/** Returns the most damage that removing one phone can do. */
export function worstTakedown(links: readonly Link[]): Takedown {
  return phones
    .map((phone) => takeDown([phone], links))
    .reduce((worst, each) => (each.cutOff.length > worst.cutOff.length ? each : worst))
}

export const listNames = (list: readonly number[]): string =>
  new Intl.ListFormat('en-US').format(list.map((phone) => names[phone]!))
