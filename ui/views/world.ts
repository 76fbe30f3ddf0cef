/** The geometry for `WorldMap`: the land outline and the position of each node within its region. */
import { geoNaturalEarth1, geoPath, type GeoProjection } from 'd3-geo'
import { feature } from 'topojson-client'
import type { Topology as Outline } from 'topojson-specification'
import outline from 'world-atlas/land-110m.json' with { type: 'json' }
import { footer, type Places } from './network/places.ts'
import type { RecordingData } from '../../recording/recording.ts'

interface Region {
  /** The longitude and latitude of the center of the region's nodes. */
  readonly at: readonly [number, number]
  /** True to put the label above the nodes rather than below them, depending on where the map has space. */
  readonly isLabelAbove: boolean
}

/**
 * Keyed by the names in the engine's `bitcoinRegions2019`. Japan is too small for its nodes, so they're placed
 * offshore.
 */
const regions: { readonly [name: string]: Region } = {
  'North America': { at: [-100, 42], isLabelAbove: true },
  Europe: { at: [13, 49], isLabelAbove: true },
  'South America': { at: [-59, -12], isLabelAbove: false },
  'Asia-Pacific': { at: [97, 24], isLabelAbove: false },
  Japan: { at: [146, 38], isLabelAbove: false },
  Australia: { at: [134, -25], isLabelAbove: false },
}

/** As a fraction of the view's width. This keeps adjacent regions from overlapping. */
const maxRegionRadius = 0.056

/** Spreads nodes evenly over a disc, like the seeds of a sunflower (Vogel 1979). */
const goldenAngle = Math.PI * (3 - Math.sqrt(5))

const land = feature(outline as unknown as Outline, 'land')

/** Returns true if every node in the recording belongs to a region on the map. */
export function isOnMap({ regions: names }: RecordingData): boolean {
  return names?.every((name) => Object.hasOwn(regions, name)) ?? false
}

/** Returns the number of nodes in each region and the spacing between nodes. */
function regionLayout(names: readonly string[], width: number): { count: Map<string, number>; step: number } {
  const count = new Map<string, number>()
  for (const name of names) count.set(name, (count.get(name) ?? 0) + 1)
  const largestCount = Math.max(...count.values())
  return { count, step: Math.min(0.019 * width, (maxRegionRadius * width) / Math.sqrt(largestCount)) }
}

/** Returns the node positions on a map of the given size. */
export function placeOnMap({ size, regions: names = [] }: RecordingData, width: number, height: number): Places {
  const toMap = projectionFor(width, height)
  const { step } = regionLayout(names, width)
  const x = new Float32Array(size)
  const y = new Float32Array(size)
  const placed = new Map<string, number>()
  for (const [node, name] of names.entries()) {
    const index = placed.get(name) ?? 0
    placed.set(name, index + 1)
    const [centerX, centerY] = toMap([...regions[name]!.at])!
    const distance = step * Math.sqrt(index + 0.5)
    x[node] = centerX + distance * Math.cos(index * goldenAngle)
    y[node] = centerY + distance * Math.sin(index * goldenAngle)
  }
  return { width, height, x, y, radius: Math.max(1.2, 0.6 * step) }
}

/** Returns the land outline as SVG path data. */
export function landOutline(width: number, height: number): string {
  return geoPath(projectionFor(width, height)).digits(1)(land) ?? ''
}

/** Positions each region's label next to its nodes, however many there are. */
export function regionLabels(
  { regions: names = [] }: RecordingData,
  width: number,
  height: number,
): { name: string; x: number; y: number }[] {
  const toMap = projectionFor(width, height)
  const { count, step } = regionLayout(names, width)
  return Object.entries(regions).map(([name, { at, isLabelAbove }]) => {
    const [x, y] = toMap([...at])!
    const radius = step * Math.sqrt(count.get(name) ?? 0)
    return { name, x, y: y + (isLabelAbove ? -radius - 14 : radius + 28) }
  })
}

/** Covers Alaska to New Zealand, and omits Antarctica. */
function projectionFor(width: number, height: number): GeoProjection {
  const corners: [number, number][] = [
    [-168, 0],
    [190, 0],
    [0, 78],
    [0, -53],
  ]
  const projection = geoNaturalEarth1().rotate([-11, 0])
  const bottom = height - footer - 6
  projection.fitExtent(
    [
      [6, 6],
      [width - 6, bottom],
    ],
    { type: 'MultiPoint', coordinates: corners },
  )
  const [, south] = projection([0, -57])!
  return projection.clipExtent([
    [0, 0],
    [width, south],
  ])
}
