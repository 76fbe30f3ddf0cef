/** Two ways to connect 30 nodes with about the same number of links. */
import { hubLinks, hubNodes, largestComponent, type HubNode } from '../../../../15-futures/components/hubs.ts'

export interface Target {
  readonly name: string
  readonly nodes: readonly HubNode[]
  readonly links: typeof hubLinks
}

const ringSize = 15
const ring = Array.from({ length: ringSize }, (_, i) => i)

export const withHubs: Target = { name: 'Four hubs', nodes: hubNodes, links: hubLinks }

/** A generalized Petersen graph: an outer ring, spokes, and an inner star. */
export const withoutHubs: Target = {
  name: 'Three links each',
  nodes: [1, 0.7].flatMap((radius) =>
    ring.map((i) => {
      const angle = (2 * Math.PI * i) / ringSize
      return { x: radius * Math.cos(angle), y: radius * Math.sin(angle), isHub: false }
    }),
  ),
  links: ring.flatMap((i): Target['links'] => [
    [i, (i + 1) % ringSize],
    [i, ringSize + i],
    [ringSize + i, ringSize + ((i + 4) % ringSize)],
  ]),
}

/** Returns the survivors that are alone or outside the largest component. */
export function cutOffNodes({ nodes, links }: Target, removed: ReadonlySet<number>): number[] {
  const connected = largestComponent(removed, links)
  return [...nodes.keys()].filter((node) => !removed.has(node) && (connected.size === 1 || !connected.has(node)))
}
