import type { Bandwidth } from '../../../core/access-links.ts'
import { constantLatency, type LatencyModel } from '../../../core/latency.ts'
import { assignRegions, regionalLatency, type RegionTable } from '../../../core/regions.ts'
import type { GossipSubOptions } from '../../../protocols/gossipsub/parameters.ts'
import { meshParameters } from '../transport.ts'
import type { Values } from './parameters.ts'

const nodeCounts = [5599, 2894, 1240, 1059, 290, 161, 47, 36]

/** Ethereum's nodes and their one-way latencies, as modeled in https://github.com/ppopth/pubsub-shadow. */
const ethereumRegions: RegionTable = {
  names: [
    'Europe',
    'Eastern North America',
    'Western North America',
    'East Asia',
    'Australia',
    'West Asia',
    'South Africa',
    'South America',
  ],
  shares: nodeCounts.map((count) => count / nodeCounts.reduce((sum, each) => sum + each)),
  latencies: [
    [2, 70, 110, 125, 165, 60, 95, 140],
    [70, 2, 60, 140, 150, 110, 130, 100],
    [110, 60, 2, 100, 110, 150, 160, 100],
    [125, 140, 100, 4, 110, 110, 175, 175],
    [165, 150, 110, 110, 2, 180, 220, 190],
    [60, 110, 150, 110, 180, 5, 110, 145],
    [95, 130, 160, 175, 220, 110, 7, 190],
    [140, 100, 100, 175, 190, 145, 195, 7],
  ],
}

export function latencyOf({ size, regions, latency }: Values, seed: number): LatencyModel {
  if (regions === 'none') return constantLatency(latency)
  const latencies = ethereumRegions.latencies.map((row) => row.map((each) => each + latency))
  const table = { ...ethereumRegions, latencies }
  return regionalLatency({ regions: assignRegions(size, seed, table), table })
}

export function bandwidthOf({ size, fastNodes, fastBandwidth, upload, download }: Values, node: number): Bandwidth {
  const up = node / size < fastNodes ? fastBandwidth : upload
  const down = node / size < fastNodes ? fastBandwidth : download
  return { up: (up * 1e6) / 8, down: (down * 1e6) / 8 }
}

export function gossipOptionsOf(values: Values): GossipSubOptions {
  const { degree, degreeLow, degreeHigh, gossipFactor, floodPublish, idontwant, cancelQueued } = values
  if (degreeLow > degree) throw new RangeError(`degreeLow is ${degreeLow}; it must be at most the degree, ${degree}`)
  if (degreeHigh > 0 && degreeHigh < degree)
    throw new RangeError(`degreeHigh is ${degreeHigh}; it must be at least the degree, ${degree}`)
  return {
    ...meshParameters(degree, degreeLow || undefined, degreeHigh || undefined),
    dLazy: values.degreeLazy,
    heartbeatInterval: values.heartbeat,
    validationDelay: values.validation,
    gossipFactor,
    floodPublish,
    idontwant,
    cancelQueued,
  }
}
