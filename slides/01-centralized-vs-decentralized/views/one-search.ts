/** A close-up of every query that a single search causes, for two architectures side by side. */
import { kademliaContacts, type ArchitecturesOverview } from '@peerlab/engine/scenarios'
import { formatCount, ring, type Point } from '@peerlab/ui/figures'
import { packetsOf, point, type BeatRun, type Packet, type Sketch } from '@peerlab/ui/player'
import { overviewNode } from '../../../recording/inspections.ts'

const rules: { readonly [architecture: string]: string } = {
  directory: 'Central index: ask the server',
  supernodes: 'Supernodes: ask your supernode',
  flat: 'Flooding: every peer asks its neighbors',
  structured: 'DHT: ask known peers near the key',
}

/** Follows the search that starts at `at` ms. */
export function drawSearch(sketch: Sketch, runs: readonly BeatRun[], { at }: { at: number }): void {
  for (const [panel, run] of runs.entries()) {
    const packets = searchAt(run, at).filter(({ type }) => type === 'query' || type === 'get-providers')
    const searcher = packets[0]?.from
    if (searcher === undefined) continue
    const center = point(290 + 580 * panel, 278)
    const { size } = run.recording.data
    const hubs = Number(run.parameter('architecture') === 'directory')
    const places = [...(hubs ? [center] : []), ...ring(size - hubs, center, 192, hubs - searcher)]
    const queries = packets.filter(({ arrival }) => arrival <= run.time)
    const asked = new Set(queries.map(({ to }) => to).filter((node) => node !== searcher))

    sketch.label(center.x, 18, rules[String(run.parameter('architecture'))]!, { font: 'big' })
    sketch.label(center.x, 56, 'searching user', { tone: 'second' })
    for (const packet of packets)
      sketch.packet(
        packet,
        run.time,
        [places[packet.from]!, places[packet.to]!],
        'bad',
        hubs ? 30 : 11,
        packets.length > size ? 0.7 : 1.5,
      )
    for (const [node, place] of places.entries()) {
      if (node < hubs) sketch.node(place, 'special', 22)
      else sketch.node(place, node === searcher ? 'second' : asked.has(node) ? 'good' : 'idle', 10)
    }
    if (hubs) sketch.label(center.x, center.y + 52, 'knows who has what', { tone: 'special' })
    drawKey(sketch, run, at, center, places, asked)
    const count = `${queries.length} ${queries.length === 1 ? 'query' : 'queries'}`
    sketch.label(center.x, 510, `${count} to ${formatCount(asked.size, 'node')}`, { tone: 'bad', font: 'big' })
  }
}

/** In a DHT, the ring is in ID order, so the peers near a key cluster. Keys and IDs are shortened to their first byte. */
function drawKey(
  sketch: Sketch,
  run: BeatRun,
  at: number,
  center: Point,
  places: readonly Point[],
  asked: Set<number>,
): void {
  const { keyPrefix, contacts, recordHolders } = run.recording.inspectionAt(overviewNode, at) as ArchitecturesOverview
  if (keyPrefix === null) return
  const ids = kademliaContacts(Number(run.spec.seed), places.length, 1).map(({ id }) => id[0]!)
  const markContact = (place: Point): void => sketch.node(place, 'second', 5)
  const markHolder = ({ x, y }: Point): void => sketch.box(x - 15, y - 15, 30, 30, 'special', 0.45)
  for (const [node, { x, y }] of places.entries()) {
    if (contacts.includes(node)) markContact(point(center.x + 0.89 * (x - center.x), center.y + 0.89 * (y - center.y)))
    if (recordHolders.includes(node)) markHolder(point(x, y))
    const isBesideRing = Math.abs(x - center.x) > 125
    if (!isBesideRing || !(asked.has(node) || node % Math.ceil(places.length / 40) === 0)) continue
    const tone = asked.has(node) ? 'good' : 'idle'
    sketch.label(x + 50 * Math.sign(x - center.x), center.y + 1.1 * (y - center.y), String(ids[node]), { tone })
  }
  sketch.label(center.x + 45, 232, 'the item hashes to')
  sketch.label(center.x + 45, 268, `key ${keyPrefix}`, { tone: 'good', font: 'big' })
  markContact(point(center.x - 70, 320))
  sketch.label(center.x - 48, 320, `user knows ${contacts.length}`, { tone: 'second', anchor: 'start' })
  markHolder(point(center.x - 70, 356))
  sketch.label(center.x - 48, 356, `${recordHolders.length} store the key`, { tone: 'special', anchor: 'start' })
  sketch.label(center.x + 200, 92, 'peer IDs', { tone: 'idle' })
}

/** Searches overlap in time, so a packet counts only if its sender had just received another one of this search. */
function searchAt(run: BeatRun, at: number): Packet[] {
  const arrivals = new Set<string>()
  const packets: Packet[] = []
  for (const packet of packetsOf(run)) {
    if (packet.sent !== at && !arrivals.has(`${packet.from} ${packet.sent}`)) continue
    arrivals.add(`${packet.to} ${packet.arrival}`)
    packets.push(packet)
  }
  return packets
}
