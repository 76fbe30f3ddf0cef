import { network, type Views } from '@peerlab/ui/components'
import ChainRace from './ChainRace.vue'
import ChannelsView from './ChannelsView.vue'
import ForksView from './ForksView.vue'
import MeltingStake from './MeltingStake.vue'
import QuorumView from './QuorumView.vue'
import RewardsView from './RewardsView.vue'
import SamplesView from './SamplesView.vue'

const race = { id: 'chains', label: 'chains', component: ChainRace, leastWidth: 640 }

export const views: Views = {
  'double-spend': [race, network],
  'selfish-mining': [race, { id: 'rewards', label: 'rewards', component: RewardsView, leastWidth: 520 }, network],
  byzantine: [{ id: 'quorums', label: 'quorums', component: QuorumView, leastWidth: 600 }, network],
  finality: [
    { id: 'stake', label: 'stake', component: MeltingStake, leastWidth: 520 },
    { id: 'forks', label: 'forks', component: ForksView, leastWidth: 520 },
    network,
  ],
  sampling: [{ id: 'samples', label: 'samples', component: SamplesView, leastWidth: 640 }, network],
  'payment-channels': [{ id: 'channels', label: 'channels', component: ChannelsView, leastWidth: 760 }, network],
}
