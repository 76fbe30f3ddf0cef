import { network, type Views } from '@peerlab/ui/components'
import CodingView from './CodingView.vue'
import LearningView from './LearningView.vue'
import ProvidersView from './ProvidersView.vue'
import RepairView from './RepairView.vue'
import UnitsView from './UnitsView.vue'

export const views: Views = {
  coding: [{ id: 'loss', label: 'files', component: CodingView }, network],
  repair: [{ id: 'pieces', label: 'pieces', component: RepairView }, network],
  providers: [{ id: 'providers', label: 'providers', component: ProvidersView }, network],
  volunteers: [{ id: 'units', label: 'work units', component: UnitsView }, network],
  'federated-learning': [{ id: 'models', label: 'models', component: LearningView }, network],
}
