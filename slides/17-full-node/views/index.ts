import { network, type Views } from '@peerlab/ui/components'
import { defineAsyncComponent } from 'vue'

export const views: Views = {
  'chain-sync': [
    { id: 'ranges', label: 'ranges', component: defineAsyncComponent(() => import('./SyncRanges.vue')) },
    { id: 'timeline', label: 'timeline', component: defineAsyncComponent(() => import('./SyncTimeline.vue')) },
    network,
  ],
  'full-node': [
    network,
    { id: 'heads', label: 'heads', component: defineAsyncComponent(() => import('./ChainHeads.vue')) },
  ],
}
