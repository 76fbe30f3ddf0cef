import { network, sketchView, world, type View, type Views } from '@peerlab/ui/components'
import CoverageCurves from './CoverageCurves.vue'
import FloodedPhones from './FloodedPhones.vue'
import FoundBlocks from './FoundBlocks.vue'
import GossipNetwork from './GossipNetwork.vue'
import RumorRings from './RumorRings.vue'
import { drawCrossing } from './across-partition.ts'
import { drawHops } from './hop-columns.ts'
import { drawBlock } from './one-block.ts'
import { drawForward } from './one-forward.ts'
import { drawRepair } from './one-repair.ts'
import { drawRound, drawRounds } from './rounds.ts'

const rings: View = { id: 'hops', label: 'hops', component: RumorRings, showsTags: true }
const oneRepair = sketchView('one-repair', drawRepair)

export const views: Views = {
  gossip: [
    { ...network, component: GossipNetwork },
    rings,
    { id: 'coverage', label: 'coverage', component: CoverageCurves },
    { id: 'phones', label: 'phones', component: FloodedPhones },
    sketchView('hop-columns', drawHops),
    sketchView('one-forward', drawForward),
    sketchView('one-round', drawRound),
    sketchView('rounds', drawRounds),
    sketchView('across-partition', drawCrossing),
    oneRepair,
  ],
  gossipsub: [network, rings, oneRepair],
  'block-propagation': [
    world,
    { id: 'blocks', label: 'blocks', component: FoundBlocks },
    network,
    sketchView('one-block', drawBlock),
  ],
}
