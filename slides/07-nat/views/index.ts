import type { Views } from '@peerlab/ui/components'
import NatView from './NatView.vue'
import PortsView from './PortsView.vue'
import ProbingPairs from './ProbingPairs.vue'
import StatusView from './StatusView.vue'

export const views: Views = {
  'nat-traversal': [
    { id: 'nat', label: 'NATs', component: NatView, leastWidth: 760 },
    { id: 'status', label: 'status', component: StatusView, leastWidth: 640 },
  ],
  'punching-odds': [
    { id: 'ports', label: 'ports', component: PortsView },
    { id: 'pairs', label: 'pairs', component: ProbingPairs },
  ],
}
