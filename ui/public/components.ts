/**
 * `@peerlab/ui/components`: the Vue components for figures, charts, and views. Unlike the other entry points, this one
 * doesn't load in plain Node, so a file that supplies a demo's props can import only its types.
 */

// Drawings
export { default as BeliefPanel } from '../figures/BeliefPanel.vue'
export { default as CornerLabel } from '../figures/CornerLabel.vue'
export { default as FigureArrow } from '../figures/FigureArrow.vue'
export { default as FigureCallout } from '../figures/FigureCallout.vue'
export { default as FigureNode } from '../figures/FigureNode.vue'
export { default as FigureNodes } from '../figures/FigureNodes.vue'
export { default as FigurePanel } from '../figures/FigurePanel.vue'
export { default as FigurePanels } from '../figures/FigurePanels.vue'
export { default as FigureRow } from '../figures/FigureRow.vue'
export { default as FigureRows } from '../figures/FigureRows.vue'
export { default as Formula } from '../figures/Formula.vue'
export { default as MessageSequence } from '../figures/MessageSequence.vue'
export { default as PeerBust } from '../figures/PeerBust.vue'
export { default as SlideFigure } from '../figures/SlideFigure.vue'

// Interactive figures
export { default as FigureSlider } from '../figures/FigureSlider.vue'
export { default as FigureChoice } from '../figures/live/FigureChoice.vue'
export { default as LiveFigure } from '../figures/live/LiveFigure.vue'
export { default as PacketTrail } from '../figures/live/PacketTrail.vue'
export { default as PictureButton } from '../figures/live/PictureButton.vue'
export { default as PictureIcon } from '../figures/live/PictureIcon.vue'
export { default as SceneWithPanel } from '../figures/live/SceneWithPanel.vue'
export { default as SliderHandle } from '../figures/live/SliderHandle.vue'
export { default as TapTarget } from '../figures/live/TapTarget.vue'

// Charts
export { default as BarChart } from '../charts/BarChart.vue'
export { default as RowChart } from '../charts/RowChart.vue'
export { default as XYChart } from '../charts/XYChart.vue'

// Demos and their views
export { default as Compare } from '../demo/Compare.vue'
export { default as Demo } from '../demo/Demo.vue'
export { default as DemoNetwork } from '../views/network/DemoNetwork.vue'
export { default as NodeTags } from '../views/network/NodeTags.vue'
export { default as ViewArea } from '../views/ViewArea.vue'
export { default as ViewFrame } from '../views/ViewFrame.vue'
export { sketchView } from '../views/sketch/sketch-view.ts'
export { network, world, type View, type Views } from '../views/view.ts'

// Questions
export { default as Poll } from '../votes/Poll.vue'
export { default as Predict } from '../votes/Predict.vue'
export { default as PredictResult } from '../votes/PredictResult.vue'
export { default as Quiz } from '../votes/Quiz.vue'
export type { Prediction } from '../votes/prediction.ts'
export type { QuizQuestion } from '../votes/quiz-question.ts'
