import { network, type Views } from '@peerlab/ui/components'
import AirView from './AirView.vue'
import HandshakeView from './HandshakeView.vue'
import IslandsView from './IslandsView.vue'
import TakedownView from './TakedownView.vue'

export const views: Views = {
  takedown: [
    network,
    { id: 'stems', label: 'node degrees', component: TakedownView, leastWidth: 640 },
    { id: 'islands', label: 'survivors', component: IslandsView },
  ],
  radio: [{ id: 'air', label: 'channels', component: AirView, leastWidth: 760 }, network],
  handshake: [{ id: 'flights', label: 'flights', component: HandshakeView, leastWidth: 760 }, network],
}
