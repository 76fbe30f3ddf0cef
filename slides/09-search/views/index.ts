import { network, type Views } from '@peerlab/ui/components'
import CopiesView from './CopiesView.vue'
import SearchView from './SearchView.vue'

export const views: Views = {
  search: [{ id: 'search', label: 'search', component: SearchView }, network],
  copies: [{ id: 'copies', label: 'replicas', component: CopiesView }, network],
}
