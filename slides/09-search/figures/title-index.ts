/** A DHT with 16-bit keys and evenly spaced nodes, which indexes a few song titles. */
import { sha256 } from '@peerlab/engine'
import { nodes as overlayNodes } from './overlay.ts'

export interface TitleRecord {
  readonly term: string
  readonly title: string
}

export const nodeCount = overlayNodes.length
export const keyCount = 2 ** 16
export const wantedTitle = 'yellow submarine live'
const otherSongs = ['help', 'something', 'yesterday', 'get back', 'rain', 'hey jude', 'michelle']
const titles = [wantedTitle, ...otherSongs.map((song) => `${song} live`)]

export function keyOf(term: string): number {
  const [high, low] = sha256(new TextEncoder().encode(term))
  return 256 * high! + low!
}

export const nodeOf = (term: string): number => Math.floor((nodeCount * keyOf(term)) / keyCount)

/** Returns the records that each node stores. */
export function publish(indexesWords: boolean): TitleRecord[][] {
  const records = titles.flatMap((title) =>
    [title, ...(indexesWords ? title.split(' ') : [])].map((term) => ({ term, title })),
  )
  return Array.from({ length: nodeCount }, (_, node) => records.filter(({ term }) => nodeOf(term) === node))
}

export function lookUp(nodes: readonly (readonly TitleRecord[])[], query: string): TitleRecord[] {
  return nodes[nodeOf(query)]!.filter(({ term }) => term === query)
}
