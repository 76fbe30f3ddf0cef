import type { RunSpec } from '@peerlab/engine'
import { measuredHops } from '../../slides/06-libp2p/components/hops.ts'
import { describeChapter } from '../support/chapter-numbers.ts'
import { measureOf, seconds } from '../support/deck-numbers.ts'

type Parameters = NonNullable<RunSpec['parameters']>

const spec = (scenario: string, parameters: Parameters = {}, seed = 7): RunSpec => ({ scenario, seed, parameters })
const lookup = (seed: number): RunSpec => spec('kademlia', { size: 128, k: 2, alpha: 1, lookups: 1 }, seed)
const meanTime = (parameters: Parameters = {}): string =>
  seconds(measureOf(spec('kademlia', { size: 128, lookups: 40, ...parameters }), 'time'))

describeChapter('06-libp2p', [() => `all ${measureOf(spec('multiplexing'), 'tcpStalled')} streams stall`])

describeChapter('06-kademlia', [
  () => {
    const sizes = Array.from({ length: 20 }, (_, bucket) => Math.min(20, 10_000 / 2 ** (bucket + 1)))
    return `about ${10 * Math.round(sizes.reduce((sum, size) => sum + size) / 10)} contacts`
  },
  () => {
    const [few, more, most] = measuredHops.map(({ hops }) => hops.toFixed(1))
    return `take ${few}, ${more}, and ${most} hops`
  },
  () => {
    const time = measureOf(lookup(21), 'time')
    const stretch = measureOf(lookup(21), 'stretch')
    return `takes ${time} ms to find a peer that's ${time / stretch} ms away`
  },
  () => `from ${meanTime()} to ${meanTime({ dead: 0.3 })}`,
])
