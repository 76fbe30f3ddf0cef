import { strings } from '../../../ui/player/strings.ts'
import { sketchView } from '../../../ui/views/sketch/sketch-view.ts'
import { network, world, type Views } from '../../../ui/views/view.ts'
import FileSwarm from './FileSwarm.vue'
import OneRoute from './OneRoute.vue'
import PieceMachines from './PieceMachines.vue'
import RegionIslands from './RegionIslands.vue'
import SearchLoad from './SearchLoad.vue'
import { drawSearch } from './one-search.ts'

export const views: Views = {
  architectures: [
    { id: 'load', label: strings.views.load, component: SearchLoad },
    sketchView('one-search', drawSearch),
  ],
  'file-distribution': [
    { id: 'swarm', label: strings.views.swarm, component: FileSwarm },
    { id: 'pieces', label: 'pieces', component: PieceMachines },
    network,
  ],
  overlay: [
    world,
    { id: 'regions', label: 'regions', component: RegionIslands },
    network,
    { id: 'route', label: 'one route', component: OneRoute },
  ],
}
