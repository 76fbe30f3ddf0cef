import type { Point } from '@peerlab/ui/figures'
import { DataSet, Network } from 'vis-network/standalone'
import { onScopeDispose, shallowRef, watch, type Ref } from 'vue'
import type { MapLink } from './chain-map.ts'

type Positions = { readonly [id: number]: Point | undefined }

const iterationsPerChange = 40
/** Connections change every second, and nobody can find a name that keeps moving. */
const relayoutIntervalMs = 6000

/**
 * Lays out a changing graph with vis-network's physics, continuing from the previous positions after each change. Its
 * canvas stays detached, because it would shrink the names to fit and let them overlap.
 */
export function usePhysics(
  graph: () => { ids: readonly number[]; links: readonly MapLink[] },
): Readonly<Ref<Positions>> {
  const positions = shallowRef<Positions>({})
  const nodes = new DataSet<{ id: number | string }>()
  const edges = new DataSet<{ id: number | string }>()
  const network = new Network(
    document.createElement('div'),
    { nodes, edges },
    {
      autoResize: false,
      layout: { randomSeed: 1, improvedLayout: false },
      edges: { smooth: false },
      physics: { solver: 'forceAtlas2Based', stabilization: { fit: false } },
    },
  )
  network.on('stabilizationIterationsDone', () => {
    positions.value = network.getPositions()
    // vis-network resumes its animation right after this event.
    queueMicrotask(() => network.stopSimulation())
  })

  let laidOutLinks = ''
  function update(): void {
    const { ids, links } = graph()
    laidOutLinks = links.join()
    replaceItems(
      nodes,
      ids.map((id) => ({ id })),
    )
    replaceItems(
      edges,
      links.map(([from, to]) => ({ id: `${from}-${to}`, from, to })),
    )
    network.stabilize(iterationsPerChange)
  }

  watch(() => graph().ids.join(), update, { immediate: true })
  const timer = setInterval(() => graph().links.join() !== laidOutLinks && update(), relayoutIntervalMs)
  onScopeDispose(() => {
    clearInterval(timer)
    network.destroy()
  })
  return positions
}

function replaceItems(set: DataSet<{ id: number | string }>, items: readonly { id: number | string }[]): void {
  const ids = new Set(items.map(({ id }) => id))
  set.remove(set.getIds().filter((id) => !ids.has(id)))
  set.add(items.filter(({ id }) => set.get(id) === null))
}
