import { network, type Views } from '@peerlab/ui/components'
import GuardsView from './GuardsView.vue'
import OnionView from './OnionView.vue'
import RouteRing from './RouteRing.vue'
import ShareTable from './ShareTable.vue'
import SpyTarget from './SpyTarget.vue'
import TimingView from './TimingView.vue'

export const views: Views = {
  'first-spy': [{ id: 'target', label: 'guesses', component: SpyTarget }, network],
  onion: [
    { id: 'knowledge', label: 'circuits', component: OnionView, leastWidth: 640 },
    { id: 'timing', label: 'timing', component: TimingView },
    network,
  ],
  guards: [{ id: 'caught', label: 'compromised clients', component: GuardsView, leastWidth: 640 }, network],
  'small-keys': [{ id: 'routes', label: 'routes', component: RouteRing, showsTags: true }, network],
  'secret-sum': [{ id: 'shares', label: 'shares', component: ShareTable, leastWidth: 640 }, network],
}
