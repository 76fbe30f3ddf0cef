/** The geometry of `NatPlayground`. Packets travel sideways on a wide screen, and up and down on a narrow one. */
import type { Point } from '@peerlab/ui/figures'
import { houseOutline, type Picture, type Wall } from '../components/nat-picture.ts'
import { publicIps, type Datagram, type Move, type Name, type NatNetwork } from './nat-network.ts'

export const tones = { Alice: 'good', Bob: 'special', server: 'second' } as const
const plateHeight = 22
export const cellHeight = 44
export type WallLayout = ReturnType<typeof layOutWall>

const point = (x: number, y: number): Point => ({ x, y })
const mix = (a: Point, b: Point, share: number): Point => point(a.x + share * (b.x - a.x), a.y + share * (b.y - a.y))

export function layOutNetwork(network: NatNetwork, moves: readonly Move[], isNarrow: boolean) {
  const walls = (Object.keys(network.types) as Name[]).map((owner) => layOutWall(network, owner, isNarrow))
  const hasBob = moves.some(({ from }) => from === 'Bob')
  const homes = placeHosts(walls.length, hasBob, isNarrow)
  const [width, height] = isNarrow ? [350, walls.length > 1 ? 540 : 440] : [740, hasBob ? 340 : 250]

  const buttons = moves.map((move) => {
    const { x, y } = homes[move.from]
    const rank = moves.filter(({ from }) => from === move.from).indexOf(move)
    const text = move.relayTo ? 'via relay' : move.fromPort ? `from ${move.fromPort}` : `to ${move.to}`
    if (move.fromPort)
      return { move, text, ...(isNarrow ? point(178 + 112 * rank, 330) : point(560, y - 14 + 56 * rank)) }
    return { move, text, ...(isNarrow ? point(178 + 112 * rank, y + 4) : point(x, y + 88 + 52 * rank)) }
  })

  /** Returns where packets between `name` and a remote endpoint meet the internet. */
  function gate(name: Name, port: number, remote: Name | undefined, remotePort: number): Point {
    const wall = walls.find(({ owner }) => owner === name)
    if (wall) return wall.gate(port, remote, remotePort)
    const socket = buttons.find(({ move }) => move.from === name && move.fromPort === port)
    const { x, y } = socket ?? homes[name]
    if (isNarrow) return point(x, y + (socket ? -24 : remote === 'Bob' ? 38 : -38))
    return point(x + (socket ? -54 : remote === 'Bob' ? 36 : -36), y)
  }

  function endsOf({ from, fromPort, to, toPort, leg }: Datagram, isDropped = false): [Point, Point] {
    const exit = gate(from, fromPort, to, toPort)
    const entry = gate(to, toPort, isDropped ? undefined : from, fromPort)
    if (leg === 'entering') return [entry, homes[to]]
    if (leg === 'leaving') return [homes[from], walls.find(({ owner }) => owner === from)!.exitTo(to, toPort)]
    // The two directions run next to each other.
    const offset = from < to ? -7 : 7
    const shift = ({ x, y }: Point): Point => (isNarrow ? point(x + offset, y) : point(x, y + offset))
    return [shift(exit), shift(entry)]
  }

  const trails = [...network.trails.values()].map((trail) => {
    const [from, to] = endsOf(trail, trail.drop !== undefined)
    const outward = trail.to === 'Alice' ? 1 : -1
    const label = isNarrow ? point(to.x + 58, to.y + 5 + 16 * outward) : point(to.x + 52 * outward, to.y + 32)
    const isFaint = hasBob && [trail.from, trail.to].includes('server') && !trail.relayTo && !trail.author
    return {
      from,
      to,
      label,
      isFaint,
      drop: trail.drop,
      isDropped: trail.drop !== undefined,
      tone: tones[trail.author ?? trail.from],
    }
  })
  /** Packets that hit the same spot share a label. */
  const drops = new Map(trails.filter(({ drop }) => drop).map((trail) => [`${trail.to.x} ${trail.to.y}`, trail]))

  // A tag that traveled with its packet would cover the labels along the way, so it stays on open ground.
  const tagAt = isNarrow ? point(238, 250) : point(370, height - 38)
  const packets = network.packets.map(({ message, progress }) => {
    const packet = message as Datagram
    const { from, fromPort, to, toPort, leg } = packet
    const [start, end] = endsOf(packet)
    const at = mix(start, end, progress)
    const local = network.localEndpointOf(from)
    const source = `from ${leg === 'leaving' ? local.ip : publicIps[from]}:${fromPort}`
    return {
      at,
      start: leg === 'crossing' ? start : undefined,
      tone: tones[packet.author ?? from],
      ...tagAt,
      leader: `M${tagAt.x} ${tagAt.y}L${at.x} ${at.y}`,
      text: packet.isEcho ? `you’re ${publicIps[to]}:${toPort}` : source,
      replaced: leg === 'crossing' && from in network.types ? `from ${local.ip}:${local.port}` : undefined,
    }
  })

  const peers: Name[] = hasBob ? ['Alice', 'Bob'] : ['Alice']
  const picture: Picture = {
    width,
    height,
    // A phone has no room for roofs.
    outlines: isNarrow
      ? []
      : walls.map(({ owner, start, thickness }) =>
          owner === 'Alice' ? houseOutline(4, start, height) : houseOutline(width - 4, start + thickness, height),
        ),
    walls: walls.map(({ start, thickness, holes }): Wall => ({
      x: start,
      width: thickness,
      holes,
      ...(isNarrow ? { y: 0, height: width, isHorizontal: true } : { y: 44, height: height - 44 }),
    })),
    people: peers.map((name) => ({ name, ...homes[name], tone: tones[name] })),
    hosts: [{ name: 'server', ...homes.server, width: 68, height: 72, hasRack: true }],
    trails: [
      ...trails,
      ...packets.flatMap(({ start, at, tone }) => (start ? { from: start, to: at, tone, isDropped: false } : [])),
    ],
    envelopes: packets.map(({ at, tone }) => ({ ...at, tone })),
  }
  const addresses = peers.map((name) => ({ ...homes[name], ip: network.localEndpointOf(name).ip }))
  return { picture, walls, addresses, buttons, drops: [...drops.values()], tag: packets.at(-1) }
}

function placeHosts(wallCount: number, hasBob: boolean, isNarrow: boolean): Record<Name, Point> {
  if (isNarrow && wallCount > 1) return { Alice: point(54, 24), Bob: point(54, 476), server: point(54, 254) }
  if (isNarrow) return { Alice: point(54, 24), Bob: point(234, 380), server: point(54, hasBob ? 330 : 370) }
  if (wallCount > 1) return { Alice: point(66, 110), Bob: point(674, 110), server: point(370, 38) }
  return { Alice: point(66, 110), Bob: point(676, 230), server: hasBob ? point(560, 60) : point(660, 110) }
}

/** Each mapping is a plate with its port, a cell for each accepted source, and a closed cell for all other sources. */
function layOutWall(network: NatNetwork, owner: Name, isNarrow: boolean) {
  const isFirst = owner === 'Alice'
  const thickness = isNarrow ? plateHeight + cellHeight : 98
  const start = isNarrow ? (isFirst ? 96 : 366) : isFirst ? 128 : 514
  const face = start + (isFirst ? thickness : 0)
  const type = network.types[owner]!
  const cornerOf = (mapping: number, cell: number): Point =>
    isNarrow
      ? point(6 + 180 * mapping + 94 * cell, start + (isFirst ? plateHeight : 0))
      : point(start, 90 + 136 * mapping + cellHeight * cell)

  const mappings = network.mappingsOf(owner).map((mapping, i) => {
    const cells = [...mapping.guests, ...(type === 'full cone' ? [] : [undefined])].map((guest, j) => ({
      guest,
      ...cornerOf(i, j),
      width: isNarrow ? (guest ? 94 : 62) : thickness,
    }))
    return { ...mapping, cells }
  })

  const holes = mappings.map(({ port, guests, cells }, i) => {
    const { x, y } = cornerOf(i, 0)
    const width = isNarrow ? cells.reduce((sum, cell) => sum + cell.width, 0) : thickness
    const plate = { x, y: y + (isNarrow && !isFirst ? cellHeight : -plateHeight), width, height: plateHeight }
    const axis = isNarrow ? 'x' : 'y'
    return { top: cornerOf(i, 0)[axis], bottom: cornerOf(i, guests.length)[axis], port: `port ${port}`, plate }
  })

  /** Returns the outer edge of the cell that handles this source, or bare wall if the port has no mapping. */
  function gate(port: number | undefined, remote: Name | undefined, remotePort: number): Point {
    const { cells = [] } = mappings.find((each) => each.port === port) ?? {}
    // A wide picture may have no room below its mappings, so the packet hits the wall above them.
    if (!isNarrow && port !== undefined && cells.length === 0 && mappings.length > 0) return point(face, 54)
    const { x, y, width } = cells.find(
      ({ guest }) => !guest || ((guest.name ?? remote) === remote && (guest.port ?? remotePort) === remotePort),
    ) ?? { ...cornerOf(mappings.length, 0), width: 94 }
    return isNarrow ? point(x + width / 2, face) : point(face, y + cellHeight / 2)
  }

  /** Returns where an outbound packet will emerge, even if its mapping doesn't exist yet. */
  function exitTo(remote: Name, remotePort: number): Point {
    const mapping = mappings.find(({ guests }) => type !== 'symmetric' || guests[0]!.name === remote)
    return gate(mapping?.port, remote, remotePort)
  }

  const label = isNarrow ? point(230, isFirst ? start - 9 : start + thickness + 18) : point(start + thickness / 2, 16)
  return { owner, type, start, thickness, label, mappings, holes, gate, exitTo }
}
