import { network, type Views } from '@peerlab/ui/components'
import { defineAsyncComponent } from 'vue'

export const views: Views = {
  'ethereum-slot': [
    { id: 'timeline', label: 'timeline', component: defineAsyncComponent(() => import('./SlotTimeline.vue')) },
    { id: 'dashboard', label: 'dashboard', component: defineAsyncComponent(() => import('./SlotDashboard.vue')) },
    { id: 'ready', label: 'ready', component: defineAsyncComponent(() => import('./ReadyCurves.vue')) },
    { id: 'senders', label: 'senders', component: defineAsyncComponent(() => import('./FirstCopies.vue')) },
    { id: 'copies', label: 'copies', component: defineAsyncComponent(() => import('./IncomingCopies.vue')) },
    { id: 'links', label: 'links', component: defineAsyncComponent(() => import('./SlotSignals.vue')) },
    network,
  ],
}
