import { defineAsyncComponent, type Component } from 'vue'
import DemoNetwork from './network/DemoNetwork.vue'
import { strings } from '../player/strings.ts'

/**
 * A visualization of a run. Its component receives `player` and `active` props, and draws `player.recording` at
 * `player.playhead` (for animation) or `player.readout` (for text). It emits `why` when the user inspects a node.
 */
export interface View {
  /** The value that selects this view in a demo's `view` prop. */
  readonly id: string
  /** The label of the view's button. */
  readonly label: string
  readonly component: Component
  /** The minimum width in pixels at which the view's text fits. Omit it if the view fits on a phone. */
  readonly leastWidth?: number
  /** True for a view that needs a slide's `viewProps`, and so has a button only in a beat that selects it. */
  readonly isUnlisted?: boolean
  /** True for a view that would misdescribe a student's code, and so is hidden in a run of a lab. */
  readonly isBuiltInOnly?: boolean
  /** True for a view that tags the participants' nodes, as `DemoNetwork` does. Only such a view can invite them. */
  readonly showsTags?: boolean
}

/** Maps each scenario to its views. The first is the default. */
export interface Views {
  readonly [scenario: string]: readonly View[]
}

export const network: View = { id: 'network', label: strings.views.network, component: DemoNetwork, showsTags: true }

/**
 * The world map view, for scenarios whose `inspect` returns each node's region. The view is loaded lazily because it
 * includes the map data.
 */
export const world: View = {
  id: 'world',
  label: strings.views.world,
  component: defineAsyncComponent(() => import('./WorldMap.vue')),
  showsTags: true,
}
