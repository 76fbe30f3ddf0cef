import { identify } from '@libp2p/identify'
import { kadDHT, passthroughMapper } from '@libp2p/kad-dht'
import { ping } from '@libp2p/ping'
import { createLibp2p } from 'libp2p'
import { layers } from './node.ts'

const dht = kadDHT({
  protocol: '/workshop/kad/1.0.0',
  clientMode: false, // also answer DHT queries
  // Accept private addresses too.
  peerInfoMapper: passthroughMapper,
})

export function startDhtNode() {
  const services = { identify: identify(), ping: ping(), dht }
  return createLibp2p({ ...layers, services })
}
