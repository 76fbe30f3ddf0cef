import type { RunSpec } from '@peerlab/engine'
import { expectedProbes, allocateReplicas, Zipf, type ReplicationStrategy } from '@peerlab/engine/measures'
import { walkerCosts } from '../../slides/09-search/components/scale.ts'
import { tradeoffs } from '../../slides/09-search/components/trade.ts'
import { meanProbes } from '../../slides/09-search/figures/two-songs.ts'
import { describeChapter } from '../support/chapter-numbers.ts'
import { measureOf, percent, seconds, thousands } from '../support/deck-numbers.ts'

type Parameters = NonNullable<RunSpec['parameters']>

const search = (seed: number, parameters: Parameters): RunSpec => ({ scenario: 'search', seed, parameters })
const among60 = (way: string, set: Parameters = {}): RunSpec => search(5, { way, ...set })
const among200 = (way: string, set: Parameters): RunSpec => search(7, { way, size: 200, searches: 10, ...set })
const copies = (rule: string): RunSpec => ({
  scenario: 'copies',
  seed: 7,
  parameters: { rule, size: 400, searches: 1000, interval: 10 },
})

const messages = (spec: RunSpec): string => `${Math.round(measureOf(spec, 'perSearch'))} messages`
const found = (spec: RunSpec): string => percent(measureOf(spec, 'found'))
const busiest = (way: string): string => percent(measureOf(among60(way), 'busiest'))
const time = (spec: RunSpec, digits = 2): string => seconds(measureOf(spec, 'time'), digits)
const duplicates = (degree: number): number => measureOf(among60('flooding', { degree }), 'duplicates')
const probes = (rule: string, digits = 0): string => measureOf(copies(rule), 'expected').toFixed(digits)

/** The probes per search with 100,000 nodes and 1,000 songs, to the nearest ten. */
function probesAtScale(rule: ReplicationStrategy): string {
  const demand = new Zipf(1000, 1).shares()
  return thousands(10 * Math.round(expectedProbes(demand, allocateReplicas(rule, demand, 100_000), 100_000) / 10))
}

const ttl3 = among200('flooding', { ttl: 3 })
const ttl5 = among200('flooding', { ttl: 5 })
const ring = among200('expanding-ring', { ttl: 5 })
const fullFlood = among200('flooding', { interval: 1000 })
const walk = (walkers: number): RunSpec => among200('walkers', { walkers, interval: 1000 })
describeChapter('09-search', [
  () => `one node handles ${busiest('index')} of the queries`,
  () => `${59 + duplicates(4)} queries, of which ${duplicates(4)} are duplicates`,
  () => `costs ${messages(ttl3)} per search but finds only ${found(ttl3)}`,
  () => `finds ${found(ttl5) === '100%' ? 'them all' : '?'}, and costs ${messages(ttl5)}`,
  () => `finds ${found(ring) === '100%' ? 'every' : '?'} song with ${messages(ring)}`,
  () => `takes ${time(ring)} instead of ${time(ttl5)}`,
  () => `The flood takes ${messages(fullFlood)} and ${time(fullFlood)}`,
  () => `the walkers take ${messages(walk(16))} and ${time(walk(16))}`,
  () => `${walkerCosts[0]!.messages} messages with 100 nodes and ${walkerCosts[2]!.messages} with 10,000`,
  () => `takes ${messages(among60('supernodes'))}, and the busiest handles ${busiest('supernodes')}`,
  () => `The DHT sent ${thousands(measureOf(among60('dht'), 'upkeep'))} messages`,
  ...tradeoffs.map(
    (row) => () => `${row.name.replace(/^./, (first) => first.toUpperCase())} ${row.messages} ${row.busiest}%`,
  ),
  () => {
    const top = Array.from(new Zipf(1_000_000, 1).shares().slice(0, 10_000))
    return `the top 1% would get ${percent(top.reduce((sum, share) => sum + share))}`
  },
  () => `An even split costs ${meanProbes(20).toFixed(2)} probes`,
  () => `${meanProbes(36).toFixed(2) === '2.00' ? 'so does' : '?'} a split of 36 to 4`,
  () => `The minimum is ${Math.min(...Array.from({ length: 39 }, (_, i) => meanProbes(i + 1))).toFixed(2)}`,
  () => `rules cost ${probesAtScale('demand')} probes, and the square root costs ${probesAtScale('root')}`,
  () => `${measureOf(copies('path'), 'expected', 1)} probes at first and ${probes('path', 1)} at the end`,
  () => `the optimum of ${measureOf(copies('path'), 'best').toFixed(1)}`,
])
