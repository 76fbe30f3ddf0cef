import type { Syllabus } from './topic.ts'
import { discovery } from './topics/discovery.ts'
import { dos } from './topics/dos.ts'
import { download } from './topics/download.ts'
import { eclipse } from './topics/eclipse.ts'
import { gossip } from './topics/gossip.ts'
import { kademlia } from './topics/kademlia.ts'
import { multiaddr } from './topics/multiaddr.ts'
import { nat } from './topics/nat.ts'
import { partitions } from './topics/partitions.ts'

/** The labs that have handwritten topics, by lab ID. */
export const syllabuses: ReadonlyMap<string, Syllabus> = new Map([
  ['01-download', download],
  ['02-discovery', discovery],
  ['03-gossip', gossip],
  ['04-partitions', partitions],
  ['05-eclipse', eclipse],
  ['06a-multiaddr', multiaddr],
  ['06b-kademlia', kademlia],
  ['07-nat', nat],
  ['08-dos', dos],
])
