import type { LinkNotes, Run, Trace } from '@peerlab/engine'
import { nameNodes, nodeAt } from '@peerlab/engine/judging'
import { explainRumor, stepsAround, type Step } from '@peerlab/engine/measures'
import { printable } from '../../grading/printable.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatMillis } from '../../shared/format.ts'

/** The argument of `--why`, which asks why a node did or didn't receive a rumor. */
export interface WhyQuestion {
  readonly node: number
  /** Defaults to the last rumor published. */
  readonly rumor: string | undefined
}

/** Parses `14` or `14:m0`. */
export function readWhy(text: string | undefined): WhyQuestion | undefined {
  if (text === undefined) return undefined
  const [, node, rumor] = /^(\d+)(?::(.+))?$/.exec(text.trim()) ?? []
  if (node !== undefined) return { node: Number(node), rumor }
  throw new UsageError(
    `Invalid value "${text}" for --why.`,
    'Use a node number with an optional message ID, such as --why 14 or --why 14:m0.',
  )
}

/** Uses the trace to print the rumor's path to the node, or the drop or peer selection that kept it from arriving. */
export function printWhy({ out }: Context, run: Run, trace: Trace, { node, rumor }: WhyQuestion): void {
  const { simulation } = run.session
  if (node >= simulation.size) {
    throw new UsageError(
      `Invalid node ${node} for --why.`,
      `The nodes in this network are numbered 0 to ${simulation.size - 1}.`,
    )
  }
  const id = rumor ?? lastPublished(trace)
  out.line()
  if (id === undefined) {
    out.line('--why has nothing to explain, because no message was published in this run.')
    return
  }
  const { answer, steps } = explainRumor(trace, simulation.topology, node, id)
  out.line(out.bold(`Why? ${answer.charAt(0).toUpperCase()}${answer.slice(1)}.`))
  printSteps(out, run, steps)
}

/** Prints the failure that a link records, if any, and the events around the link's timestamp. */
export function printLinkedEvents(
  { out }: Context,
  run: Run,
  trace: Trace,
  { playhead, node, failure }: LinkNotes,
): void {
  if (failure !== undefined) {
    out.line()
    out.line(`${out.bold('The check failed:')} ${printable(failure)}`)
    if (playhead === undefined)
      out.line('The check names no event. To step through the run, use "open" instead of "run".')
  }
  if (playhead === undefined) return
  const failingNode = failure === undefined ? undefined : node
  const subject = failingNode === undefined ? 'Events' : `Node ${failingNode}'s events`
  const moment = failure === undefined ? "the link's timestamp" : 'the failure'
  out.line()
  out.line(out.bold(`${subject} around ${moment} (${formatMillis(playhead)}):`))
  printSteps(out, run, stepsAround(trace, playhead, stepsPerSide, failingNode))
}

const stepsPerSide = 6

function printSteps(out: Context['out'], run: Run, steps: readonly Step[]): void {
  for (const { time, node, text } of steps) {
    const named = printable(nameNodes(text, (address) => nodeAt({ run }, address)))
    out.line(`  ${formatMillis(time).padStart(12)}  ${node < 0 ? '' : `node ${node} `}${named}`)
  }
}

/** Lists the nodes that are still in the scenario's initial state, unless the network is very large. */
export function printUnreachedNodes({ out }: Context, { scenario, world, session }: Run): void {
  const [initialState] = scenario.states
  const { size } = session.simulation
  // --why only explains rumors, so skip scenarios that don't publish any.
  if (initialState === undefined || size > 10_000 || !Object.hasOwn(scenario.actions, 'publish')) return
  const unreached = Array.from({ length: size }, (_, node) => node).filter(
    (node) => world.state(node) === initialState.id,
  )
  if (unreached.length === 0 || unreached.length === size) return
  const listed = unreached.slice(0, 12).join(', ')
  const more = unreached.length > 12 ? ` and ${unreached.length - 12} more` : ''
  const nodes = `${unreached.length === 1 ? 'node' : 'nodes'} ${listed}${more}`
  out.line(
    `Still in state "${initialState.label}": ${nodes}. To explain node ${unreached[0]}, add --why ${unreached[0]}`,
  )
}

function lastPublished(trace: Trace): string | undefined {
  let id: string | undefined
  for (const { kind, subject } of trace.events()) {
    const command = (kind === 'command' ? subject : {}) as { readonly type?: string; readonly id?: string }
    if (command.type === 'publish') id = command.id
  }
  return id
}
