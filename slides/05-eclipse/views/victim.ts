import type { EclipseInspection } from '@peerlab/engine/scenarios'
import type { Recording } from '../../../recording/recording.ts'
import type { Buckets, Owner } from '../components/buckets.ts'

/** The victim's node index in the `eclipse` and `sybil` scenarios. */
export const victim = 0

export type Victim = Pick<EclipseInspection, 'links' | 'tried' | 'triedBuckets' | 'new' | 'newBuckets'>

export function victimAt(recording: Recording | undefined, time: number): Victim {
  return (recording?.inspectionAt(victim, time) as Victim | undefined) ?? { links: [] }
}

export const owners = { honest: 'good', attacker: 'bad', nobody: 'dead' } as const
const ownerOrder: readonly Owner[] = ['good', 'bad', 'dead']
const ownersByLetter: { readonly [letter: string]: Owner } = { h: 'good', a: 'bad', n: 'dead' }

/** Returns the props of `VictimPicture`. Without `isTruth`, they show only what the victim can know. */
export function pictureOf(
  { links, tried = [], triedBuckets = 64, newBuckets = '' }: Victim,
  isTruth: boolean,
): { newTable: Buckets; tried: Buckets; peers: Owner[]; anchors: number } {
  const ownerOf = ({ is }: Pick<EclipseInspection, 'is'>): Owner => (isTruth ? owners[is] : 'good')
  // Sorting puts honest peers on the honest network's side, so that the connections don't cross.
  const peersOf = (kind: string): Owner[] =>
    links
      .filter((link) => link.kind === kind)
      .map(ownerOf)
      .sort((first, second) => ownerOrder.indexOf(first) - ownerOrder.indexOf(second))
  const anchors = peersOf('block-only')
  const buckets = Array.from({ length: triedBuckets }, (): Owner[] => [])
  for (const entry of tried) buckets[entry.bucket % triedBuckets]?.push(ownerOf(entry))
  return {
    newTable: Array.from(newBuckets, (letter) => (letter === '-' ? [] : [isTruth ? ownersByLetter[letter]! : 'idle'])),
    tried: buckets,
    peers: [...anchors, ...peersOf('full-relay')],
    anchors: anchors.length,
  }
}

/** Describes the attacker's part of a list, as in "1 of 8". */
export function capturedOf(all: readonly Owner[]): string {
  return `${all.filter((owner) => owner === 'bad').length} of ${all.length}`
}
