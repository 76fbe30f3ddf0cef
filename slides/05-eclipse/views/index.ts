import { network, type Views } from '@peerlab/ui/components'
import { defineAsyncComponent, h, type Component } from 'vue'

const victimTables: Component = defineAsyncComponent(() => import('./VictimTables.vue'))

/** The view of the victim's tables, with the attacker's addresses revealed. */
const truth: Component = (props: object) => h(victimTables, { ...props, isTruth: true })

const countermeasures: Component = defineAsyncComponent(() => import('./Countermeasures.vue'))
const bill: Component = defineAsyncComponent(() => import('./SybilBill.vue'))

export const views: Views = {
  eclipse: [
    { id: 'victim', label: 'victim’s view', component: victimTables },
    { id: 'truth', label: 'true owners', component: truth },
    // Its switches don't show the countermeasures that a student's code has chosen.
    {
      id: 'countermeasures',
      label: 'countermeasures',
      component: countermeasures,
      leastWidth: 760,
      isBuiltInOnly: true,
    },
    {
      id: 'dials',
      label: 'dials',
      component: defineAsyncComponent(() => import('./InboundDials.vue')),
      isUnlisted: true,
    },
    { id: 'ages', label: 'ages', component: defineAsyncComponent(() => import('./AddressAges.vue')), isUnlisted: true },
    {
      id: 'slots',
      label: 'slots',
      component: defineAsyncComponent(() => import('./SlotOrigins.vue')),
      isUnlisted: true,
    },
  ],
  sybil: [{ id: 'bill', label: 'table', component: bill, leastWidth: 760 }, network],
}
