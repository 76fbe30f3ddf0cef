import type { Data } from '../core/data.ts'
import type { Simulation } from '../core/simulation.ts'
import type { Millis } from '../core/time.ts'
import type { Parameters, ValuesOf } from './parameters.ts'
import { nodeActions } from './node-actions.ts'
import { simulate, type Context, type SimulateOptions } from './simulate.ts'

/**
 * A color of the theme, named for what it means:
 *
 * - `good` (blue): has the message, working, or honest
 * - `bad` (orange): an attack, a duplicate, or a loss
 * - `second` (green): a second group, or healed
 * - `special` (magenta): a node with a special role, or a third group
 * - `idle` and `dead`: a gray ring and a gray cross
 *
 * The letters `a` to `d` are aliases of the first four.
 */
export type Tone = 'good' | 'bad' | 'second' | 'special' | 'idle' | 'dead' | 'a' | 'b' | 'c' | 'd'

export interface State {
  readonly id: string
  readonly label: string
  readonly tone: Tone
}

export interface Measure {
  readonly name: string
  /** The metric's unit, such as `ms` or `messages`. Use `share` for a fraction from 0 to 1. */
  readonly unit: string
  /**
   * The denominator of a `share`, if it isn't the number of nodes. Setting this hides the node count next to the value.
   */
  readonly of?: string
  readonly label: string
  /**
   * If this metric is a formula's prediction, the name of the measured metric. A test compares the prediction with the
   * measured mean over many runs.
   */
  readonly expects?: string
  /** Parameter values under which the formula's assumptions hold. The label should also state those assumptions. */
  readonly assumes?: { readonly [parameter: string]: Data }
}

/** The legend label and color for one message type. */
export interface MessageKind {
  readonly type: string
  readonly label: string
  readonly tone: Tone
}

/** The demo's default layout. A slide can override any of it. */
export interface Presentation {
  /** The main metric, which is shown as a large number above its chart. */
  readonly headline: string
  /** Two or three secondary metrics that show the cost. */
  readonly costs: readonly string[]
  /** The two most important parameters, which get controls. */
  readonly controls: readonly string[]
  /**
   * The action to perform when a user clicks a node. Like the `doubleClick` action, it must take a `node` parameter.
   * An empty string means no action.
   */
  readonly click: string
  readonly doubleClick: string
  readonly messages: readonly MessageKind[]
  /** Reports that highlight the packet that triggered them, such as a duplicate or an attack. */
  readonly marks: readonly { readonly report: string; readonly label: string; readonly tone: Tone }[]
}

/** An action that a user can perform during a run. */
export interface Action {
  readonly label: string
  readonly parameters: Parameters
}

/** A recorded action and its arguments. */
export interface ActionInput {
  readonly action: string
  readonly with: { readonly [name: string]: Data }
}

/** How a slide fits a user's action into a run, so that the picture shows that action and not the scenario's script. */
export interface WhatIf<Values> {
  /** When the action takes place, in ms. Default: when the user requested it. */
  readonly time?: Millis
  /** Parameter values that cancel scheduled events, such as the scenario's own publication. */
  readonly set?: Partial<Values>
  /** True if the action replaces the run's other actions of the same name. */
  readonly isExclusive?: boolean
}

/** One series of a chart, where x is simulated time in milliseconds. */
export interface Curve {
  readonly label: string
  readonly points: readonly (readonly [x: number, y: number])[]
}

/** The context passed to a scenario's `create` function. */
export interface ScenarioContext<Values> extends Context<Values> {
  /**
   * Creates the simulation with the context's seed, checks, and observers, so a scenario only has to add its own
   * observers.
   */
  simulate(options: SimulateOptions): Simulation
}

/** A node's peers as node indexes, with -1 for an address that belongs to no node. */
export interface PeersOfNode {
  readonly connected: readonly number[]
  /** The nodes whose addresses this node knows, whether or not it's connected to them. */
  readonly known?: readonly number[]
}

/** A running scenario: the simulation, plus the functions that observe and control it. */
export interface World {
  readonly simulation: Simulation
  /** Performs an action immediately. The arguments have already been validated. */
  perform(action: string, values: { readonly [name: string]: unknown }): void
  /** Returns the current metrics, with null for a metric that has no value yet. */
  measures(): { readonly [name: string]: number | null }
  /** Returns the ID of the node's current state. */
  state(node: number): string
  /**
   * Set this if a node's state changes only through its own events, commands, and controls. The recorder can then skip
   * polling every node, which is most of the cost of recording a large network.
   */
  readonly hasOwnStates?: boolean
  /** Returns the data to show when a user inspects the node. */
  inspect(node: number): Data
  /** Returns a global snapshot that no single node could see, for views that need more than per-node state. */
  overview?(): Data
  /** Returns a timeline for views that show more than one point in time. Called once, at the end of the run. */
  history?(): Data
  /**
   * Returns the node's own view of its peers, for scenarios where connections form at run time. These links are drawn
   * instead of the topology. They must change only during the node's own events, or the drawing will be stale.
   */
  peers?(node: number): PeersOfNode
  /** Returns the measured and predicted curves, with at most `points` points each. */
  curves(points: number): { readonly measured: Curve; readonly formula: Curve | null }
  /**
   * Returns true to end the run even though events are still queued. It's called before every event, so keep it cheap.
   */
  isOver(): boolean
}

export interface Scenario<P extends Parameters = Parameters> {
  /** A unique kebab-case ID. It appears in links, so it must not change. */
  readonly id: string
  readonly title: string
  /** One sentence that describes what the scenario demonstrates. */
  readonly summary: string
  readonly parameters: P
  /**
   * Parameter values to use when lab code replaces the built-in protocol. If omitted, the scenario can't run lab code.
   */
  readonly substituteParameters?: { readonly [name: string]: Data }
  /** The number of nodes, which bounds the node indexes in actions. Default: the `size` parameter. */
  nodeCount?(parameters: ValuesOf<P>): number
  readonly actions: { readonly [name: string]: Action }
  /**
   * Define this if the scenario schedules events that would hide a user's action on a slide.
   *
   * @param time when the user requested the action, in ms
   */
  whatIf?(action: string, time: Millis, parameters: ValuesOf<P>): WhatIf<ValuesOf<P>> | undefined
  readonly states: readonly State[]
  readonly measures: readonly Measure[]
  /**
   * The data that a recording samples over time, so that a view can show it at any point in the run. Each entry is a
   * node index for {@link World.inspect} or `'overview'` for {@link World.overview}. Out-of-range indexes are ignored.
   * Default: none.
   */
  readonly watched?: readonly (number | 'overview')[]
  readonly presentation: Presentation
  create(context: Context<ValuesOf<P>>): World
}

/** The input to {@link defineScenario}, where the fields that have defaults are optional. */
export interface ScenarioDefinition<P extends Parameters> extends Omit<Scenario<P>, 'actions' | 'presentation'> {
  /** Default: crash, restart, and inject. */
  readonly actions?: Scenario['actions']
  /**
   * By default, the first metric is the headline, the next three are the costs, and the first two parameters get
   * controls. A click performs the first action that takes a `node`.
   */
  readonly presentation?: Partial<Presentation>
  create(context: ScenarioContext<ValuesOf<P>>): World
}

/** Defines a scenario. Infers the parameter types, applies the defaults, and passes a `simulate` helper to `create`. */
export function defineScenario<const P extends Parameters>(definition: ScenarioDefinition<P>): Scenario<P> {
  const { id, substituteParameters, measures, parameters } = definition
  const actions: Scenario['actions'] = definition.actions ?? nodeActions
  const [first = ''] = Object.keys(actions).filter((name) => actions[name]?.parameters?.['node'] !== undefined)
  const click = definition.presentation?.click ?? first
  const doubleClick = click === 'crash' ? 'restart' : 'crash'
  const [headline, ...costs] = measures.map(({ name }) => name)
  return {
    ...definition,
    actions,
    presentation: {
      headline: headline!,
      costs: costs.slice(0, 3),
      controls: Object.keys(parameters).slice(0, 2),
      click,
      doubleClick: Object.hasOwn(actions, doubleClick) ? doubleClick : '',
      messages: [],
      marks: [{ report: 'malformed', label: 'malformed', tone: 'bad' }],
      ...definition.presentation,
    },
    create: (context) =>
      definition.create({
        ...context,
        simulate(options) {
          if (context.substitute !== undefined && substituteParameters === undefined)
            throw new RangeError(`${id} can't run lab code, because it has no matching lab`)
          return simulate(context, options)
        },
      }),
  }
}
