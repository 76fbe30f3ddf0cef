/** Reconstructs how a rumor spread from a recording of the `gossip` or `gossipsub` scenario. */
import type { State, Tone } from '@peerlab/engine'
import { countUpTo, fates, type RecordingData } from '../../../recording/recording.ts'
import type { DeliveryTree } from '../components/ring-layout.ts'

export interface Spread extends DeliveryTree {
  /** The peers that requested their first copy after an announcement. */
  readonly fetched: ReadonlySet<number>
  /** For each crashed peer, the sender of the first copy that it missed. */
  readonly deadEnds: ReadonlyMap<number, number>
  /** When each peer's first copy was sent, in ms. */
  readonly sentAt: ReadonlyMap<number, number>
  /** For each peer, the times in ms at which duplicates arrived. */
  readonly duplicates: readonly (readonly number[])[]
}

const contentTypes = new Set(['rumor', 'publish'])
const requestTypes = new Set(['want', 'iwant'])

export const hasRumor = (tone: Tone | undefined): boolean => tone === 'good' || tone === 'second' || tone === 'special'

/** Returns when each rumor was published, and by which peer. */
export function publicationsOf({ changes }: RecordingData, states: readonly State[]): [time: number, peer: number][] {
  const publications = new Map<number, number>()
  const tones: Tone[] = []
  let publisher = -1
  for (const [i, peer] of changes.node.entries()) {
    const { tone } = states[changes.state[i]!]!
    const isNewPublisher = tone === 'special' && peer !== publisher
    // States refer to the latest rumor, so when a peer publishes twice in a row, only the others change.
    const isReset = hasRumor(tones[peer]) && !hasRumor(tone) && tone !== 'dead'
    if (isNewPublisher) publisher = peer
    if (isNewPublisher || isReset) publications.set(changes.time[i]!, publisher)
    tones[peer] = tone
  }
  return [...publications]
}

/** @param index which of the run's rumors to follow, until the next one is published */
export function spreadOf(data: RecordingData, states: readonly State[], index: number): Spread {
  const { size, packets, changes, messageTypes } = data
  const publications = publicationsOf(data, states)
  const [start = 0, publisher] = publications[index] ?? []
  const [end = Infinity] = publications[index + 1] ?? []

  const informedAt = new Map<number, number>()
  const crashed = new Set<number>()
  for (const [i, peer] of changes.node.subarray(0, countUpTo(changes.time, end)).entries()) {
    const { tone } = states[changes.state[i]!]!
    if (tone === 'dead') crashed.add(peer)
    if (hasRumor(tone) && changes.time[i]! >= start && !informedAt.has(peer)) informedAt.set(peer, changes.time[i]!)
  }

  const parents = Array.from<number | undefined>({ length: size })
  const duplicates = parents.map((): number[] => [])
  const requests = new Set<string>()
  const fetched = new Set<number>()
  const deadEnds = new Map<number, number>()
  const sentAt = new Map<number, number>()
  for (const [row, to] of packets.to.entries()) {
    if (packets.sent[row]! < start) continue
    const from = packets.from[row]!
    const arrival = packets.arrival[row]!
    const type = messageTypes[packets.type[row]!]!
    if (packets.fate[row] === fates.lost) {
      if (!contentTypes.has(type) || !crashed.has(to) || to === publisher || sentAt.has(to)) continue
      deadEnds.set(to, from)
      sentAt.set(to, packets.sent[row]!)
      continue
    }
    if (requestTypes.has(type)) requests.add(`${from} ${to}`)
    if (!contentTypes.has(type)) continue
    // Lab code doesn't have to report duplicates. With only one rumor, every later copy is one.
    const isLater = data.code !== undefined && publications.length === 1 && arrival > (informedAt.get(to) ?? Infinity)
    if (packets.fate[row] === fates.marked || isLater) duplicates[to]!.push(arrival)
    else if (to !== publisher && arrival === informedAt.get(to)) {
      parents[to] ??= from
      sentAt.set(to, packets.sent[row]!)
      if (requests.has(`${to} ${from}`)) fetched.add(to)
    }
  }
  return { publisher, parents, crashed, fetched, deadEnds, sentAt, duplicates }
}
