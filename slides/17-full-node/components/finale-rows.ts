/** Turns a snapshot into the rows and sentences of the finale's boards. */
import { median } from '@peerlab/engine/measures'
import type { NetworkSnapshot, Racer, RoundSnapshot } from '../../../network/host/network.ts'
import { countRecovered, listed, type Contestant, type Defense, type Recovery } from '../../../network/host/recovery.ts'
import { stateOf } from './finale.ts'

export interface Lane extends Contestant {
  /** The height that the node last announced. */
  readonly height: number
  readonly state: 'back' | 'moving' | 'eclipsed' | 'forked' | 'idle'
  readonly label: string
}

export const rowsPerColumn = 10
const pageMs = 7000

/** Pages turn with the network's time, so that every window shows the same one. */
export function pageOf<Row>(rows: readonly Row[], size: number, time: number): { rows: Row[]; label: string } {
  const count = Math.max(1, Math.ceil(rows.length / size))
  const index = Math.floor(time / pageMs) % count
  const evenSize = Math.ceil(rows.length / count)
  return {
    rows: rows.slice(index * evenSize, (index + 1) * evenSize),
    label: count > 1 ? `page ${index + 1} of ${count}` : '',
  }
}

export function participantsOf({ nodes }: NetworkSnapshot): NetworkSnapshot['nodes'] {
  return nodes.filter(({ role }) => role === 'participant')
}

export function attackLanes(snapshot: NetworkSnapshot, round: RoundSnapshot): Lane[] {
  return listed(round.racers).map((racer) => ({ ...racer, ...progressOf(racer, snapshot, round) }))
}

function progressOf(
  { address, seconds, answeredBy }: Racer,
  { nodes, head }: NetworkSnapshot,
  round: RoundSnapshot,
): Omit<Lane, keyof Contestant> {
  const node = nodes.find((each) => each.address === address)
  // A height counts only if the validators know the block, because a node can announce anything.
  const height = node?.isOnBestChain ? node.head!.height : 0
  if (seconds !== null) return { height: head.height, state: 'back', label: `back in ${seconds} s` }
  if (!node?.isOnline) return { height, state: 'idle', label: 'offline' }
  if (answeredBy === 'attackers') return { height, state: 'eclipsed', label: 'only attackers answer' }
  if (answeredBy === 'nobody') return { height, state: 'idle', label: 'no answers' }
  const hasMoved = node.isOnBestChain && Math.abs(height - round.cutOffHeight) > 1
  return { height, state: 'moving', label: hasMoved ? `${head.height - height} to go` : 'found an honest peer' }
}

export function healingLanes(snapshot: NetworkSnapshot, side: number): Lane[] {
  const { head, finale } = snapshot
  return listed(participantsOf(snapshot))
    .filter((node) => node.side === side)
    .map((node): Lane => {
      const seconds = finale.recoveries.find(({ address }) => address === node.address)?.partition
      const lane = { ...node, height: node.head?.height ?? 0 }
      const state = stateOf(node, head)
      if (state === 'down') return { ...lane, state: 'idle', label: 'offline' }
      if (state === 'forked') return { ...lane, state, label: 'on a fork' }
      if (state === 'behind')
        return { ...lane, state: 'idle', label: node.head ? `${head.height - lane.height} to go` : 'no head yet' }
      return {
        ...lane,
        height: head.height,
        state: 'back',
        label: typeof seconds === 'number' ? `${seconds} s` : 'in sync',
      }
    })
}

/** The recovery times, in seconds, of the nodes with this defense. */
export function timesWith(rows: readonly Recovery[], defense: Defense): number[] {
  return rows.flatMap((row) => (row.defense === defense && typeof row.attack === 'number' ? row.attack : []))
}

/** Nodes announce their heads about this often, so a smaller difference means nothing. */
const resolutionSeconds = 2

export function resultTitle(rows: readonly Recovery[]): string {
  const anchors = timesWith(rows, 'anchors')
  const feelers = timesWith(rows, 'feelers')
  const lead = anchors.length > 0 && feelers.length > 0 ? median(feelers) - median(anchors) : 0
  if (Math.abs(lead) <= resolutionSeconds) return countRecovered(rows)
  return `${countRecovered(rows)}, fastest with ${lead > 0 ? 'anchors' : 'feelers'}`
}
