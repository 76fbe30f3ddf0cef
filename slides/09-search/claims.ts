/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'A DHT supports keyword search.',
    verdict: 'only under a condition',
    instead:
      'A DHT only does exact-match lookups. eMule supports keywords by storing each word of a file name as a separate key.',
    sources: ['amule'],
    slide: 'exact-match',
    says: 'stores a file under the hash of each word',
    passage: 'a DHT offers only exact-match lookup',
  },
  {
    claim: 'A file’s replica count should be proportional to its popularity.',
    verdict: 'wrong',
    instead:
      'Proportional replication needs as many probes as uniform replication. Square-root replication needs the fewest.',
    sources: ['cohen-2002'],
    slide: 'proportional-replication',
    says: 'Proportional replication: 20 probes predicted',
    passage: 'proportional to the square root of its demand',
  },
  {
    claim: 'Demand in file sharing follows Zipf’s law.',
    verdict: 'only under a condition',
    instead:
      'Only approximately. In Kazaa, the top songs were less popular than Zipf’s law predicts, because people download a song only once.',
    sources: ['gummadi-2003'],
    slide: 'zipf',
    says: 'people download a song only once',
    passage: 'real demand is often flatter',
  },
  {
    claim: 'Gnutella floods every query to all nodes within seven hops.',
    verdict: 'outdated',
    instead:
      'Since 2003, ultrapeers have used dynamic querying: they query one neighbor at a time and stop when they have enough results.',
    sources: ['gnutella-dynamic-query'],
    slide: 'content-routing',
    says: 'stops at 150 results',
    passage: 'Gnutella itself gave up on full floods',
  },
  {
    claim: 'You can search BitTorrent’s DHT by title.',
    verdict: 'wrong',
    instead: 'Its keys are infohashes. Third-party indexers crawl them and provide keyword search.',
    sources: ['bep-5', 'bep-51'],
    slide: 'content-routing',
    says: 'an indexer collects infohashes from the DHT',
    passage: 'BitTorrent leaves keyword search out',
  },
]
