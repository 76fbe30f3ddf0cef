import {
  ProtocolError,
  Run,
  type Host,
  type Message,
  type Millis,
  type Protocol,
  type RunSpec,
  type SubstituteProtocol,
  type TableQuestion,
} from '@peerlab/engine'
import {
  SubjectError,
  SubjectGone,
  substituteWith,
  type Finding,
  type Measurement,
  type Outcome,
  type Subject,
  type SubjectFactory,
} from '@peerlab/engine/judging'

/** When the victim restarts, in the scenario. Its chances are taken right before that. */
export const strike: Millis = 20 * 60_000

/** With how many restarts the scenario tries the table of a lab. */
const restartsOfARun = 40

/** It does so every five minutes, and {@link Siege.odds} is what came out last. */
const lastTrial: Millis = strike - 5 * 60_000

/** What a run of the attack came to. */
export interface Siege {
  readonly spec: RunSpec
  readonly run: Run
  /** Of restarts that were tried out on the victim's table, the attacker's share. */
  readonly odds: number
  /** How often the victim has called somebody. */
  readonly calls: number
  /** Connections that it has opened and still has. */
  readonly outgoing: number
  readonly countermeasures: readonly string[]
  /** Of the places of `tried` where somebody stands, the attacker's share. */
  readonly owned: number
  /** Places of both maps where honest nodes stand. */
  readonly honest: number
}

/** What the scenario says of the victim's table; a letter for each place of `heard`. */
interface VictimTable {
  readonly tried?: readonly { readonly is: string }[]
  readonly newBuckets?: string
}

/** Lets the attack go on, with the subject's table at the victim. Throws a {@link ProtocolError} where the code threw. */
export function besiege(spec: RunSpec, subject: Subject, until: Millis = strike - 1): Siege {
  let calls = 0
  let countermeasures: readonly string[] = []
  const onCall = (_time: Millis, from: number, _to: number, message: Message): void => {
    if (from === 0 && (message as { readonly step?: string }).step === 'dial') calls++
  }
  const watcher = {
    onSend: onCall,
    onDrop: onCall,
    onReport: (_time: Millis, node: number, event: string, detail: unknown): void => {
      if (node === 0 && event === 'countermeasures') countermeasures = detail as readonly string[]
    },
  }
  const judged = substituteWith(subject, { class: 'PeerTable' })
  // All tables but that of node 0 are copies with which restarts are tried out: only those of the last time count.
  const substitute: SubstituteProtocol = (host, setup) =>
    setup.node !== 0 && host.now < lastTrial ? emptyTable(host) : judged(host, setup)
  const run = new Run(spec, { substitute, observe: () => [watcher] })
  run.finish({ until })
  const { odds, outgoing } = run.world.measures() as { readonly odds: number | null; readonly outgoing: number }
  // Asked now: the code's process is another run's as soon as that one begins.
  const { tried = [], newBuckets = '' } = run.world.inspect(0) as unknown as VictimTable
  const honestInTried = tried.filter(({ is }) => is === 'honest').length
  const owned = tried.length === 0 ? 0 : 1 - honestInTried / tried.length
  const honest = honestInTried + newBuckets.replaceAll(/[^h]/g, '').length
  return { spec, run, odds: odds ?? 0, calls, outgoing, countermeasures, owned, honest }
}

/** Answers whatever it is asked, and knows nobody. */
function emptyTable(host: Host): Protocol<Message, TableQuestion> {
  return { onMessage: () => undefined, onCommand: () => host.report('answer', []) }
}

/** What must hold of all runs of a task together: luck in one of them does not decide. */
export interface SiegeProperty {
  readonly title: string
  check(sieges: readonly Siege[]): Pick<Finding, 'expected' | 'happened'> | undefined
  /** Whether it is so close that more networks may change what `check` says. Default: it never is. */
  isClose?(sieges: readonly Siege[]): boolean
  measure?(sieges: readonly Siege[]): Measurement | readonly Measurement[]
}

/** In which networks a table is tried. */
export interface Networks {
  readonly specs: readonly RunSpec[]
  /** After so many, the others are needed only while a result is close to its limit. */
  readonly fewest: number
}

export async function judgeSieges(
  { specs, fewest }: Networks,
  properties: readonly SiegeProperty[],
  subject: SubjectFactory,
): Promise<Outcome> {
  const sieges: Siege[] = []
  for (const spec of specs) {
    try {
      sieges.push(besiege(spec, await subject()))
    } catch (error) {
      return { finding: brokenRun(spec, error) }
    }
    if (sieges.length >= fewest && !properties.some(({ isClose }) => isClose?.(sieges))) break
  }
  const worst = sieges.reduce((most, siege) => (siege.odds > most.odds ? siege : most))
  for (const { title, check } of properties) {
    const wrong = check(sieges)
    if (wrong !== undefined)
      return { finding: { kind: 'failed', property: title, ...wrong, why: [], spec: worst.spec } }
  }
  return { measured: properties.flatMap(({ measure }) => measure?.(sieges) ?? []) }
}

function brokenRun(spec: RunSpec, error: unknown): Finding {
  if (!(error instanceof ProtocolError) || error.cause instanceof SubjectGone)
    throw error instanceof ProtocolError ? error.cause : error
  const { cause, time } = error
  const { name, message } = cause instanceof SubjectError ? cause.failure : (cause as Error)
  const isMissing = name === 'MissingExport'
  return {
    kind: isMissing ? 'missing' : 'crashed',
    property: isMissing ? 'the file exports what the task needs' : 'the table answers the node during a whole attack',
    expected: isMissing ? 'the export to be there' : 'each question of the node to be answered',
    happened: isMissing ? message : `at ${Math.round(time)} ms it threw ${name}: ${message}`,
    why: [],
    spec,
  }
}

/** Whether more networks may bring a share to the other side of its limit. */
function isNear(percent: number, limit: number): boolean {
  return percent > 0.65 * limit && percent < 2 * limit
}

/** Counted in whole restarts: a sum of shares may be a hair over the limit where their number is on it. */
function restartsOf(sieges: readonly Siege[]): { readonly lost: number; readonly all: number; readonly share: number } {
  const all = sieges.length * restartsOfARun
  const lost = sieges.reduce((sum, { odds }) => sum + Math.round(odds * restartsOfARun), 0)
  return { lost, all, share: (100 * lost) / all }
}

/**
 * @param percent restarts that the attacker may win, of 100
 * @param attacker as the measurement names it
 */
export function keepsTheAttackerOut(percent: number, attacker: string): SiegeProperty {
  return {
    title: `the attacker wins at most ${percent} % of all restarts`,
    check(sieges) {
      const { lost, all, share } = restartsOf(sieges)
      if (share <= percent) return undefined
      const shares = sieges.map(({ owned }) => Math.round(100 * owned))
      return {
        expected: `the attacker to win at most ${Math.floor((percent * all) / 100)} of ${all} restarts after 20 minutes of attack`,
        happened:
          `after ${lost} of ${all} restarts all of the node's connections went to the attacker, who has ` +
          `${shares.join(', ')} % of \`tried\` in ${sieges.length === 1 ? 'this network' : `these ${sieges.length} networks`}`,
      }
    },
    isClose: (sieges) => isNear(restartsOf(sieges).share, percent),
    measure: (sieges) => ({
      name: `Restarts lost to ${attacker}, in percent`,
      value: restartsOf(sieges).share,
      limit: percent,
    }),
  }
}

/**
 * Whoever answers a test stays. A table that evicts at once may still win most restarts, with what it has heard; but then
 * `tried` is the botnet's: 86 to 98 % of it, and 65 to 78 % with tests.
 */
export function keepsWhoAnswers(percent: number): SiegeProperty {
  const ownedIn = (sieges: readonly Siege[]): number =>
    (100 * sieges.reduce((sum, siege) => sum + siege.owned, 0)) / sieges.length
  return {
    title: `a botnet gets at most ${percent} % of the slots of tried`,
    check(sieges) {
      const owned = ownedIn(sieges)
      if (owned <= percent) return undefined
      return {
        expected: `honest nodes, which answer each call, to keep ${100 - percent} % of \`tried\``,
        happened: `the botnet has ${Math.round(owned)} %: its addresses replaced nodes that still answer`,
      }
    },
    isClose: (sieges) => Math.abs(ownedIn(sieges) - percent) < 4,
  }
}

/** After a restart an empty table asks the seeds: nobody is eclipsed, and nobody has a table. */
export const keepsHonestPeers: SiegeProperty = {
  title: 'the table knows honest nodes when the attack ends',
  check(sieges) {
    const starved = sieges.find(({ honest }) => honest < 3)
    if (starved === undefined) return undefined
    return {
      expected: 'honest nodes at three or more slots of the table',
      happened: `after 20 minutes, they have ${starved.honest}: an empty table keeps attackers out, but the node has no connections`,
    }
  },
}

/** What a node may pay with its countermeasures, and what it has to get for it. */
export interface Price {
  /** Calls in 20 minutes. */
  readonly calls: number
  /** Outgoing connections, and how many of 100 restarts the attacker may win from a node that has so many. */
  readonly connections: readonly (readonly [outgoing: number, percent: number])[]
}

export const choosesThree: SiegeProperty = {
  title: 'the node uses three countermeasures',
  check([siege]) {
    const { countermeasures } = siege!
    if (new Set(countermeasures).size === 3 && countermeasures.length === 3) return undefined
    return {
      expected: 'three different countermeasures in `countermeasures`',
      happened: `it has ${countermeasures.length}${countermeasures.length === 0 ? '' : `: ${countermeasures.join(', ')}`}`,
    }
  },
}

/** More connections take slots of other nodes, so they have to keep the attacker out better than fewer do. */
export function isWorthItsPrice({ calls, connections }: Price): SiegeProperty {
  const callsOf = (sieges: readonly Siege[]): number =>
    sieges.reduce((sum, siege) => sum + siege.calls, 0) / sieges.length
  const limitOf = (sieges: readonly Siege[]): readonly [outgoing: number, percent: number] | undefined => {
    const open = Math.max(...sieges.map(({ outgoing }) => outgoing))
    return connections.find(([outgoing]) => open <= outgoing)
  }
  return {
    title: 'three countermeasures are worth their price',
    check(sieges) {
      const { lost, all, share } = restartsOf(sieges)
      const open = Math.max(...sieges.map(({ outgoing }) => outgoing))
      const made = Math.round(callsOf(sieges))
      const happened =
        `with ${sieges[0]!.countermeasures.join(', ')} the node has ${open} outgoing connections and makes ${made} calls, ` +
        `and the attacker won ${lost} of ${all} restarts`
      const limit = limitOf(sieges)
      if (limit === undefined) {
        const most = connections.at(-1)![0]
        return { expected: `${most} outgoing connections at most: each takes a slot at another node`, happened }
      }
      if (made > calls) return { expected: `${calls} calls in 20 minutes at most, including unanswered ones`, happened }
      const [outgoing, percent] = limit
      if (share <= percent) return undefined
      const most = Math.floor((percent * all) / 100)
      const [fewest] = connections[0]!
      return {
        expected:
          `a node with ${outgoing} outgoing connections to lose at most ${most} of ${all} restarts` +
          (outgoing > fewest ? `: it takes ${outgoing - fewest} more slots from other nodes, so it must be safer` : ''),
        happened,
      }
    },
    isClose(sieges) {
      const limit = limitOf(sieges)
      return limit !== undefined && (isNear(restartsOf(sieges).share, limit[1]) || isNear(callsOf(sieges), calls))
    },
    measure: (sieges) => [
      { name: 'Calls in 20 minutes', value: callsOf(sieges), limit: calls },
      {
        name: 'Restarts lost to a botnet, with three countermeasures, in percent',
        value: restartsOf(sieges).share,
        limit: limitOf(sieges)![1],
      },
    ],
  }
}
