import { act } from '@peerlab/engine/judging'
import type { LabPictures } from '@peerlab/ui/pictures'
import { kademlia } from './kademlia.ts'
import { multiaddr } from './multiaddr.ts'
import { wirePicture } from './wire.ts'

export const pictures: LabPictures = {
  '06a-multiaddr': multiaddr,
  '06b-kademlia': kademlia,
  '06c-wire': wirePicture,
  '06b-kademlia-challenge': {
    seed: kademlia.seed,
    parameters: { size: 24, k: 3, idBytes: 8, lookups: 0, duration: 5000 },
    actions: [act(1000, 'lookup', { node: 0, key: 20, isNode: true })],
    view: 'network',
    caption: () => 'One node looks up another, and the network sends [{messages} packets](good) in all.',
    columns: [{ value: 'messages', label: 'packets' }],
  },
}
