/** The outage that the audience handles together. Each vote decides what the next slide shows. */
import { findScenario, parseMitigation, type Incident } from '@peerlab/engine'
import type { Telemetry } from '@peerlab/engine/measures'
import type { Graph } from './components/incident-graph.ts'
import { telemetryFor } from './components/incident-telemetry.ts'
import { beat } from './on-call-beats.ts'

/** With this seed, peer-05 floods edge-b with old blocks. */
export const seed = 9
export const pagedAtMs = 50_000

export interface Choice {
  readonly label: string
  readonly graph?: Graph
  /** What the graph shows. */
  readonly finding?: string
  readonly command?: string
}

const total: Graph = { panel: 'late-blocks', line: 'edge-b', showsLatest: true }
const cpu: Graph = { panel: 'cpu', title: 'CPU of edge-b, by type of work', of: 'types' }
const received: Graph = { panel: 'blocks-received', title: 'Blocks that edge-b receives', of: 'peers', tone: 'special' }

const graphs: readonly Choice[] = [
  { label: 'CPU, by type of work', graph: cpu, finding: 'Blocks fill the CPU, and queries take little of it.' },
  {
    label: 'Requests, by peer',
    graph: { panel: 'block-requests', title: 'Blocks that edge-b requests', of: 'peers', tone: 'special' },
    finding: 'Most requests now go to one peer.',
  },
  { label: 'Blocks received, by peer', graph: received, finding: 'One peer now sends most of the blocks.' },
  {
    label: 'Write time, by client',
    graph: { panel: 'write-time', title: 'Time that edge-b takes to write a block', of: 'clients', tone: 'good' },
    finding: 'One client is slower than the rest, but it always was.',
  },
]

const actions: readonly Choice[] = [
  { label: 'Restart edge-b', command: 'restart edge-b' },
  { label: 'Roll back the verifier', command: 'rollback verifier' },
  { label: 'Ban peer-02', command: 'ban peer-02' },
  { label: 'Ban peer-05', command: 'ban peer-05' },
  { label: 'Raise the send window', command: 'limit send-window 64' },
  { label: 'Wait' },
]

const rounds = [
  { text: 'Which graph do we open?', choices: graphs, now: pagedAtMs },
  { text: 'Which graph comes next?', choices: graphs, now: pagedAtMs + 5000 },
  { text: 'What do we do?', choices: actions, now: pagedAtMs + 10_000 },
  { text: 'What do we do next?', choices: actions, now: pagedAtMs + 25_000 },
]

/** No other pair of votes leaves fewer late blocks. */
export const bestCommands = ['ban peer-05 at 60', 'restart edge-b at 75']

export const cause = beat(
  'Why?',
  'edge-b had forgotten the blocks that peer-05 replayed, so it verified them again.',
  cpu,
  received,
)

export function replay(commands: readonly string[]): Telemetry {
  const { id, incident } = findScenario('on-call') as Incident
  const parameters = { workshop: true }
  return telemetryFor({ scenario: id, seed, parameters, actions: parseMitigation(incident, commands.join()) })
}

/** Returns the total for both nodes. */
export function lateBlocks({ panels, stepMs, durationMs }: Telemetry, untilMs = durationMs): number {
  const { series } = panels.find(({ id }) => id === total.panel)!
  return series.reduce((sum, { values }) => sum + values[untilMs / stepMs - 1]!, 0)
}

/**
 * Returns the state after a number of votes. A ballot without a winner goes to its first option, so the slides also work
 * without any votes.
 */
export function afterVotes(count: number, winnerOf: (id: string, options: number) => number | undefined) {
  const chosen: Choice[] = []
  const ballotOf = (round: number) => {
    const choices = rounds[round]!.choices.filter((choice) => !chosen.includes(choice))
    // Votes refer to options by position, so a different history needs a different question.
    return { ...rounds[round]!, choices, id: ['on call', ...chosen.map(({ label }) => label)].join(' / ') }
  }
  for (let round = 0; round < count; round++) {
    const { id, choices } = ballotOf(round)
    chosen.push(choices[winnerOf(id, choices.length) ?? 0]!)
  }
  const opened = chosen.flatMap(({ graph }) => graph ?? [])
  const { label = '', finding = '' } = chosen.at(-1) ?? {}
  const beats = [
    beat('What broke?', 'One node falls behind, some time after three rollouts (the dotted lines).', total),
    beat('What changed?', finding, ...opened),
    beat('What else?', finding, ...opened),
    beat('Did it help?', `We chose to ${label.toLowerCase()}. The graphs show what happened next.`, ...opened),
    beat('How did it end?', 'The total keeps rising while the trigger or its backlog remains.', total),
  ]
  return {
    ballot: count < rounds.length ? ballotOf(count) : undefined,
    hasActed: chosen.length > opened.length,
    beat: beats[count]!,
    commands: chosen.flatMap(({ command }, i) =>
      command === undefined ? [] : `${command} at ${rounds[i]!.now / 1000}`,
    ),
  }
}
