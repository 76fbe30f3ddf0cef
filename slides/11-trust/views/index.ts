import { network, type Views } from '@peerlab/ui/components'
import DecoyShelf from './DecoyShelf.vue'
import FriendsAndSybils from './FriendsAndSybils.vue'
import ImpostorView from './ImpostorView.vue'
import NameCheck from './NameCheck.vue'
import RecordsView from './RecordsView.vue'
import SaleOutcomes from './SaleOutcomes.vue'
import TrustPools from './TrustPools.vue'

export const views: Views = {
  reputation: [{ id: 'trust', label: 'trust', component: TrustPools }, network],
  'social-sybils': [{ id: 'friends', label: 'friends', component: FriendsAndSybils }, network],
  pollution: [{ id: 'copies', label: 'copies', component: DecoyShelf }, network],
  escrow: [{ id: 'sales', label: 'sales', component: SaleOutcomes }, network],
  records: [{ id: 'versions', label: 'versions', component: RecordsView }, network],
  impostor: [
    { id: 'conversation', label: 'conversation', component: ImpostorView },
    network,
    { id: 'names', label: 'names', component: NameCheck },
  ],
}
