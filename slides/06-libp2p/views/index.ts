import { network, world, type Views } from '@peerlab/ui/components'
import { defineAsyncComponent } from 'vue'
import DialRoutes from './DialRoutes.vue'
import DialTable from './DialTable.vue'
import LookupBits from './LookupBits.vue'
import OneDial from './OneDial.vue'
import StreamLanes from './StreamLanes.vue'
import UpgradeSequence from './UpgradeSequence.vue'
import WireTap from './WireTap.vue'
import XorTree from './XorTree.vue'

export const views: Views = {
  'connection-upgrade': [
    { id: 'sequence', label: 'sequence', component: UpgradeSequence },
    { id: 'wiretap', label: 'wiretap', component: WireTap, leastWidth: 760 },
    network,
  ],
  multiplexing: [
    { id: 'streams', label: 'streams', component: StreamLanes },
    {
      id: 'queues',
      label: 'queues',
      component: defineAsyncComponent(() => import('./ReceiveQueues.vue')),
      isUnlisted: true,
    },
    network,
  ],
  kademlia: [
    { id: 'tree', label: 'ID tree', component: XorTree },
    { id: 'bits', label: 'bits', component: LookupBits, isUnlisted: true },
    { ...world, component: defineAsyncComponent(() => import('./LookupMap.vue')), showsTags: false },
    network,
  ],
  multiaddr: [
    { id: 'addresses', label: 'addresses', component: DialTable, leastWidth: 640 },
    { id: 'dial', label: 'one dial', component: OneDial, leastWidth: 760 },
    { id: 'routes', label: 'routes', component: DialRoutes, leastWidth: 640 },
  ],
}
