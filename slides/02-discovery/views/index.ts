import { network, sketchView, type View, type Views } from '@peerlab/ui/components'
import BeliefView from './BeliefView.vue'
import ConnectionsView from './ConnectionsView.vue'
import ListView from './ListView.vue'
import MeshView from './MeshView.vue'
import NetworksView from './NetworksView.vue'
import { drawAttackerDials } from './attacker-dials.ts'
import { drawMemory } from './bootnode-memory.ts'
import { drawNode } from './one-node.ts'

const beliefs: View = { id: 'beliefs', label: 'address books', component: BeliefView }
const list: View = { id: 'list', label: 'bootnode', component: ListView }
const parts: View = { id: 'parts', label: 'components', component: NetworksView, showsTags: true }
const oneNode = sketchView('one-node', drawNode)

export const views: Views = {
  bootstrap: [
    network,
    parts,
    { id: 'tree', label: 'mesh', component: MeshView, showsTags: true },
    beliefs,
    list,
    { id: 'connections', label: 'connections', component: ConnectionsView },
    oneNode,
    sketchView('memory', drawMemory),
  ],
  liars: [beliefs, network, oneNode, sketchView('attacker-dials', drawAttackerDials)],
}
