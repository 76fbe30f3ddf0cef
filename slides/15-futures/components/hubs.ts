/** A hand-placed network with a few hubs in the center and the other nodes around them. */

interface HubNode {
  readonly x: number
  readonly y: number
  readonly isHub: boolean
}

/** Coordinates are relative to the figure's radius. */
const hubs = [
  [-0.16, -0.3],
  [0.3, -0.12],
  [0.12, 0.34],
  [-0.34, 0.16],
] as const

const leafCount = 26

export const hubNodes: readonly HubNode[] = [
  ...hubs.map(([x, y]) => ({ x, y, isHub: true })),
  ...Array.from({ length: leafCount }, (_, i) => {
    const angle = (2 * Math.PI * i) / leafCount
    const radius = i % 2 === 0 ? 1 : 0.74
    return { x: radius * Math.cos(angle), y: radius * Math.sin(angle), isHub: false }
  }),
]

function nearestHubs({ x, y }: HubNode): readonly number[] {
  const distance = (hub: number): number => Math.hypot(hubNodes[hub]!.x - x, hubNodes[hub]!.y - y)
  return hubs.map((_, hub) => hub).sort((a, b) => distance(a) - distance(b))
}

/** The hubs are fully connected, and every other node links to one or two of them. */
export const hubLinks: readonly (readonly [number, number])[] = [
  ...hubs.flatMap((_, hub) => hubs.flatMap((_, other) => (other < hub ? [[other, hub] as const] : []))),
  ...hubNodes.flatMap((node, i) =>
    node.isHub
      ? []
      : nearestHubs(node)
          .slice(0, i % 3 === 0 ? 2 : 1)
          .map((hub) => [hub, i] as const),
  ),
]

/** Returns the largest connected component after removing the given nodes. */
export function largestComponent(gone: ReadonlySet<number>, links = hubLinks): ReadonlySet<number> {
  let largest = new Set<number>()
  for (const start of hubNodes.keys()) {
    if (gone.has(start)) continue
    const component = new Set([start])
    for (const node of component) {
      for (const [a, b] of links) {
        const next = a === node ? b : b === node ? a : undefined
        if (next !== undefined && !gone.has(next)) component.add(next)
      }
    }
    if (component.size > largest.size) largest = component
  }
  return largest
}
