/** The terms that this module defines. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'flash crowd',
    meaning: 'A sudden surge of peers that all want the same content at the same time.',
  },
  {
    term: 'torrent piece',
    meaning:
      'A fixed-size part of a file that has its own hash, so a peer can verify and share it before the download is complete.',
    also: ['piece', 'chunk'],
  },
  {
    term: 'seed',
    meaning: 'A peer that has the complete file and only uploads.',
    also: ['seeder'],
  },
  {
    term: 'leecher',
    meaning:
      'A peer that is still downloading a file. Unlike a free rider, it normally uploads the pieces that it already has.',
  },
  {
    term: 'bitfield',
    meaning: 'A bitmap with one bit per piece, which a BitTorrent peer sends to announce the pieces that it has.',
  },
  {
    term: 'rarest first',
    meaning:
      'A piece selection policy that requests the piece held by the fewest neighbors, so that scarce pieces are replicated first.',
  },
  {
    term: 'missing piece syndrome',
    meaning:
      'An unstable state in which almost every peer lacks the same piece, because each peer leaves as soon as it receives that piece.',
  },
  {
    term: 'tit-for-tat',
    meaning: 'BitTorrent’s incentive strategy, in which a peer uploads to the neighbors that upload to it fastest.',
    also: ['tit for tat'],
  },
  {
    term: 'choking',
    meaning: 'Temporarily refusing to upload to a neighbor. Unchoking the neighbor lets it request pieces again.',
    also: ['choke'],
  },
  {
    term: 'upload slot',
    meaning: 'Permission for one neighbor to download from a peer. The BitTorrent specification gives each peer four.',
  },
  {
    term: 'optimistic unchoke',
    meaning:
      'An upload slot that rotates among neighbors regardless of their upload rate. It discovers faster partners and gives newcomers their first pieces.',
  },
  {
    term: 'large view exploit',
    meaning: 'A free-riding strategy that connects to as many peers as possible to collect their optimistic unchokes.',
  },
  {
    term: 'bufferbloat',
    meaning: 'High latency caused by bulk transfers filling an oversized queue, typically in a home router.',
  },
  {
    term: 'uTP',
    meaning:
      'BitTorrent’s UDP-based transport. Its delay-based congestion control backs off when queues build up, so it yields to other traffic.',
  },
  {
    term: 'overlay multicast',
    meaning:
      'Delivering one stream to many receivers by having the receivers forward it to each other, without router support.',
  },
  {
    term: 'stripe',
    meaning: 'One of several substreams of a live stream, each of which is delivered through its own multicast tree.',
  },
  {
    term: 'mesh-pull streaming',
    meaning:
      'Live streaming in which viewers request missing chunks from any neighbor that has them. It tolerates failures better than a tree but adds latency.',
  },
  {
    term: 'buffer map',
    meaning: 'A bitmap of the recent chunks that a viewer has, which it sends to its neighbors periodically.',
  },
  {
    term: 'CDN',
    meaning:
      'A content delivery network, which caches content on servers in many locations and serves each user from a nearby one.',
    also: ['content delivery network'],
  },
  {
    term: 'CDN offload',
    meaning: 'The fraction of traffic that peers serve instead of the CDN.',
  },
  {
    term: 'host migration',
    meaning: 'Transferring the server role in a multiplayer game to another player when the current host leaves.',
  },
]
