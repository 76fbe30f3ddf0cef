import type { Data } from '../core/data.ts'
import type { Simulation } from '../core/simulation.ts'
import type { Millis } from '../core/time.ts'
import { History } from '../measures/history.ts'
import type { Curve, World } from './define-scenario.ts'
import { linkActionHandlers } from './link-actions.ts'
import { performNodeAction } from './node-actions.ts'

type Values = Readonly<Record<string, number>>
type Measures = Readonly<Record<string, number | null>>

/**
 * The time between two samples, as a fraction of the time so far. That's one column of the terminal's chart, and we
 * sample no more often by default, because a metric may visit every node.
 */
const chartResolution = 1 / 60

/** The scenario-specific parts of a {@link World}. `worldOf` supplies the rest. */
export interface WorldParts extends Pick<World, 'hasOwnStates' | 'overview' | 'history' | 'peers'> {
  /** Handlers for the scenario's own actions. Those of `nodeActions` and `linkActions` are built in. */
  readonly actions?: { readonly [action: string]: (values: Values) => void }
  /** Report handlers, keyed by event name. */
  readonly on?: { readonly [report: string]: (node: number, detail: never, time: Millis) => void }
  readonly onCrash?: (node: number) => void
  /**
   * The metrics. The first is the headline metric, whose history is charted. Pass a single function if the metrics
   * share intermediate results.
   */
  readonly measures: { readonly [name: string]: () => number | null } | (() => Measures)
  /** Returns a custom curve of at most `points` points, to chart instead of the headline metric's history. */
  measured?(points: number): Curve['points']
  /** Returns the state of a running node. */
  state(node: number): string
  /**
   * Returns the state of a node that isn't running, for example because it has left or hasn't joined yet. Default:
   * `down`.
   */
  stateWhenDown?(node: number): string
  /** Whether inspecting a node shows its restart count. Default: true. */
  readonly showsRestarts?: boolean
  inspect?(node: number): { readonly [field: string]: Data }
  /**
   * The predicted curve. Pass a function that returns at most `points` points, or a label to draw the `expected` metric
   * as a flat line.
   */
  readonly formula?: string | ((points: number) => Curve | null)
  isOver?(): boolean
}

/**
 * Builds a {@link World} from a scenario's parts, adding the node and link actions, the headline metric's
 * curve, and each node's restart count.
 */
export function worldOf(simulation: Simulation, label: string, parts: WorldParts): World {
  const { on = {}, measures, onCrash, formula = 'expected' } = parts
  const actions: NonNullable<WorldParts['actions']> = { ...linkActionHandlers(simulation), ...parts.actions }
  const isCombined = typeof measures === 'function'
  const allMetrics = isCombined
    ? measures
    : (): Measures => Object.fromEntries(Object.entries(measures).map(([name, value]) => [name, value()]))
  const headline = isCombined ? () => Object.values(measures())[0] : Object.values(measures)[0]
  simulation.observe({
    onEvent(_number, _time, kind, node) {
      if (kind === 'crash') onCrash?.(node)
    },
    onReport(time, node, event, detail) {
      if (Object.hasOwn(on, event)) on[event]!(node, detail as never, time)
    },
  })
  const measured = parts.measured ?? chartOf(simulation, () => headline?.(), on)
  const state = (node: number): string =>
    simulation.isUp(node) ? parts.state(node) : (parts.stateWhenDown?.(node) ?? 'down')
  return {
    ...parts,
    simulation,
    state,
    perform(action, values) {
      if (Object.hasOwn(actions, action)) actions[action]!(values as Values)
      else performNodeAction(simulation, action, values)
    },
    measures: allMetrics,
    inspect: (node) => ({
      state: state(node),
      ...(parts.showsRestarts !== false && { restarts: simulation.incarnation(node) }),
      ...parts.inspect?.(node),
    }),
    curves: (points) => ({
      measured: { label, points: measured(points) },
      formula:
        typeof formula === 'string'
          ? flatCurve(formula, allMetrics()['expected'] ?? null, simulation.now)
          : formula(points),
    }),
    isOver: () => parts.isOver?.() ?? false,
  }
}

/**
 * Samples a metric as the clock moves, so it doesn't matter what changes the metric. A report that the scenario handles
 * makes a sample due at once, because the change may be too brief for the regular ones.
 */
function chartOf(
  simulation: Simulation,
  read: () => number | null | undefined,
  handlers: object,
): (points: number) => Curve['points'] {
  const history = new History()
  let due = 0
  simulation.observe({
    onReport(_time, _node, event) {
      if (Object.hasOwn(handlers, event)) due = 0
    },
    beforeClockMoves(time) {
      if (time <= due) return
      due = time + Math.max(1, time * chartResolution)
      const value = read()
      if (typeof value === 'number') history.note(simulation.now, value)
    },
  })
  return (points) => history.points(points, simulation.now, read())
}

function flatCurve(label: string, value: number | null, now: Millis): Curve | null {
  return value === null ? null : { label, points: [0, Math.max(now, 1)].map((time) => [time, value]) }
}
