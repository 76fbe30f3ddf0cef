import { network, sketchView, world, type Views } from '@peerlab/ui/components'
import FileSwarm from './FileSwarm.vue'
import OneRoute from './OneRoute.vue'
import PieceMachines from './PieceMachines.vue'
import RegionIslands from './RegionIslands.vue'
import SearchLoad from './SearchLoad.vue'
import { drawSearch } from './one-search.ts'

export const views: Views = {
  architectures: [
    { id: 'load', label: 'load', component: SearchLoad, showsTags: true },
    sketchView('one-search', drawSearch),
  ],
  'file-distribution': [
    { id: 'swarm', label: 'time', component: FileSwarm },
    { id: 'pieces', label: 'pieces', component: PieceMachines },
    network,
  ],
  overlay: [
    world,
    { id: 'regions', label: 'regions', component: RegionIslands, showsTags: true },
    network,
    { id: 'route', label: 'one route', component: OneRoute },
  ],
}
