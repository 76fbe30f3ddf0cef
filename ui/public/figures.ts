/** `@peerlab/ui/figures`: helpers for drawing in SVG, and the models behind interactive figures. */

// Geometry and layout
export {
  between,
  calloutTo,
  grid,
  packGrid,
  polyline,
  ring,
  shorten,
  spokes,
  type Point,
} from '../figures/figure-points.ts'
export { layOutNetwork, type Network, type NetworkOptions } from '../figures/network.ts'
export { panelWidthKey, panelWidths } from '../figures/panel-widths.ts'
export { shelfOf, type Shelf } from '../views/shelf.ts'

// Colors and shapes
export { toneName } from '../../recording/tones.ts'
export { colorOf } from '../figures/tone-color.ts'
export { failureMark, mark } from '../views/marks.ts'

// Text, including descriptions for screen readers
export { facts, linkedTo, listOf } from '../figures/describe.ts'
export { formatCount } from '../figures/format-count.ts'
export { inUnit } from '../player/strings.ts'

// Interaction
export { LiveNetwork, type LivePacket, type MovingPacket } from '../figures/live/live-network.ts'
export { onSliderKey } from '../figures/live/slider-keys.ts'
export { Tween } from '../figures/live/tween.ts'
export { useDrag } from '../figures/live/use-drag.ts'
export { useLive, type Live, type LiveModel } from '../figures/live/use-live.ts'
export { useKeyHere } from '../page/keys.ts'

// The surrounding slide or page
export { useFigureStep } from '../figures/use-figure-step.ts'
export { useFigureWidth } from '../figures/use-figure-width.ts'
export { useSlide, type Slide } from '../page/host.ts'
export { useSize } from '../page/use-size.ts'
