/** Places users on a ring, around the servers or supernodes that they depend on. */
import { ring } from '@peerlab/ui/figures'
import type { Places } from '../../../ui/views/network/places.ts'

export type Link = readonly [number, number]

export interface RingNetwork {
  readonly size: number
  /** The number of servers or supernodes, which are the first nodes. */
  readonly hubs: number
  readonly links: readonly Link[]
  /** The user in the middle of a ring that has no hubs. */
  readonly center?: number
  /** The users that have a fixed place on the ring, in turns clockwise from the top. */
  readonly seats?: ReadonlyMap<number, number>
}

export type UserRingLayout = RingNetwork & Required<Places>

/** Users of the same hub sit next to each other, so that their links don't cross. */
export function layOutUsers(network: RingNetwork, width: number, height: number): UserRingLayout {
  const { size, hubs, links, center, seats = [] } = network
  const hubOf = new Map(links.map((link) => [Math.max(...link), Math.min(hubs, ...link)]))
  const users = Array.from({ length: size - hubs }, (_, i) => hubs + i).filter((user) => user !== center)
  if (hubs > 1) users.sort((a, b) => hubOf.get(a)! - hubOf.get(b)!)
  for (const [user, turns] of seats) {
    const seat = Math.floor(turns * users.length)
    users[users.indexOf(user)] = users[seat]!
    users[seat] = user
  }
  const radius = Math.min(13, width / 22, (0.95 * Math.min(width, height)) / users.length)
  const ry = Math.min(width, height) / 2 - radius - 10
  const rx = Math.min(width / 2 - radius - 10, 1.15 * ry)
  const x = new Float32Array(size)
  const y = new Float32Array(size)
  const place = (node: number, turns: number, distance: number): void => {
    const [point] = ring(1, { x: 0, y: 0 }, distance, turns)
    x[node] = width / 2 + rx * point!.x
    y[node] = height / 2 + ry * point!.y
  }
  for (const [seat, user] of users.entries()) place(user, (seat + 0.5) / users.length, 1)
  if (center !== undefined) place(center, 0, 0)
  let seated = 0
  for (let hub = 0; hub < hubs; hub++) {
    const count = users.filter((user) => hubOf.get(user) === hub).length
    place(hub, (seated + count / 2) / users.length, hubs === 1 ? 0 : 0.5)
    seated += count
  }
  const hubRadius = Math.min(width, height) / (hubs === 1 || center !== undefined ? 14 : 18 + hubs)
  const radiusOf = (node: number): number => (node < hubs || node === center ? hubRadius : radius)
  return { ...network, width, height, x, y, radius, radiusOf }
}
