/** Decides which lines get a label, and gives each name one color across all of a board's graphs. */
import type { TelemetrySeries } from '@peerlab/engine/measures'
import { standouts } from './plot.ts'

/** A graph with more lines than this labels only those that stand out. */
export const maxPlainLines = 3

/** The special tone is reserved for the name that the user has highlighted. */
const palette = ['tone-good', 'tone-second', 'tone-bad', 'series-violet', 'series-gold', 'ink'].map(
  (name) => `var(--${name})`,
)

/**
 * Returns the names to label in each graph. The most unusual line of one graph is also labeled in the others, so that
 * the user can follow it. All of this depends only on the data, so decoys get the same treatment.
 */
export function chooseLabels(graphs: readonly (readonly TelemetrySeries[])[], maxLabels: number): string[][] {
  const unusual = graphs.map((series) => (series.length > maxPlainLines ? standouts(series) : []))
  const leaders = unusual.flatMap((series) => series.slice(0, 1))
  return graphs.map((series, i) => {
    const names = series.map(({ name }) => name)
    if (names.length <= maxPlainLines) return names
    const candidates = new Set([...unusual[i]!.slice(0, maxPlainLines), ...leaders].map(({ name }) => name))
    return [...candidates].filter((name) => names.includes(name)).slice(0, maxLabels)
  })
}

/**
 * Returns a CSS color for each label, until the palette runs out.
 *
 * @param actors the names that never share a color with each other, such as peers. Other names, such as `p50`, only
 * have to differ within a graph.
 * @param previous the last result, so that a line keeps its color while the run plays
 */
export function assignColors(
  labels: readonly (readonly string[])[],
  actors: ReadonlySet<string>,
  previous: ReadonlyMap<string, string> = new Map(),
): Map<string, string> {
  const shareGraph = (a: string, b: string): boolean => labels.some((graph) => graph.includes(a) && graph.includes(b))
  const names = labels.flat()
  const colors = new Map<string, string>()
  const unusedBy = (isRival: (name: string) => boolean): string[] =>
    palette.filter((color) => ![...colors].some(([name, used]) => used === color && isRival(name)))
  for (const name of new Set([...names.filter((each) => previous.has(each)), ...names])) {
    const isActor = actors.has(name)
    const preferred = unusedBy((other) => isActor || actors.has(other) || shareGraph(name, other))
    const fallback = unusedBy((other) => (isActor && actors.has(other)) || shareGraph(name, other))
    const free = preferred.length > 0 ? preferred : fallback
    const color = free.find((each) => each === previous.get(name)) ?? free[0]
    if (color !== undefined) colors.set(name, color)
  }
  return colors
}
