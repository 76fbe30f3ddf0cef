/** `@peerlab/ui/charts`: the data that the chart components take, and helpers for drawing a chart of your own. */
export {
  createScale,
  spreadLabels,
  type Axis,
  type Bar,
  type Mark,
  type Point,
  type Scale,
  type Series,
} from '../charts/chart.ts'
