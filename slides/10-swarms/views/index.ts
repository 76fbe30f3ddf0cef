import { network, type Views } from '@peerlab/ui/components'
import FinishTimes from './FinishTimes.vue'
import GameTracks from './GameTracks.vue'
import HelperTimes from './HelperTimes.vue'
import MissingPieceView from './MissingPieceView.vue'
import ScreenWall from './ScreenWall.vue'

export const views: Views = {
  choking: [{ id: 'fill', label: 'progress', component: FinishTimes }, network],
  'missing-piece': [{ id: 'pieces', label: 'pieces', component: MissingPieceView }, network],
  'live-stream': [{ id: 'screens', label: 'screens', component: ScreenWall }, network],
  offload: [{ id: 'helpers', label: 'helpers', component: HelperTimes }, network],
  'game-host': [{ id: 'race', label: 'race', component: GameTracks }, network],
}
