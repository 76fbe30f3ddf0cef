import type { Manifest } from '../../../course/labs/manifest.ts'
import { splitTitle } from '../steps/steps.ts'

export interface LabLabel {
  /** The prefix of the lab's ID, such as `6a`. Empty if it has none. */
  readonly number: string
  readonly name: string
  readonly topic: string
}

/** For the built-in labs whose titles are too long for the index. */
const shortLabels: { readonly [lab: string]: Partial<LabLabel> } = {
  '05-eclipse': { name: 'Eclipse' },
  '06a-multiaddr': { name: 'Multiaddrs' },
  '06b-kademlia': { name: 'Kademlia' },
  '06c-wire': { name: 'libp2p', topic: 'Byte streams' },
  '07-nat': { name: 'NAT' },
  '08-dos': { name: 'DoS' },
  '10-swarm': { topic: 'Tit-for-tat' },
  '11-records': { name: 'Records', topic: 'Signatures' },
  '12-onion': { name: 'Onion', topic: 'Private routes' },
  '13-agreement': { topic: 'PBFT' },
  '14-storage': { topic: 'Erasure coding' },
  '15-design': { topic: 'Six problems' },
  '17-full-node': { name: 'Full node', topic: 'Capstone' },
}

export function labLabel({ id, title }: Pick<Manifest, 'id' | 'title'>): LabLabel {
  const { name, goal } = splitTitle(title)
  return { number: /^0?(\d+[a-z]?)-/.exec(id)?.[1] ?? '', name, topic: goal, ...shortLabels[id] }
}
