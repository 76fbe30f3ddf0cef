import type { Address } from '../../core/address.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { star } from '../../core/topologies.ts'
import { adaptiveReplication, quorumError } from '../../measures/quorum-odds.ts'
import { collatz, collatz32 } from '../../protocols/volunteers/collatz.ts'
import { ProjectServer } from '../../protocols/volunteers/project-server.ts'
import { Volunteer } from '../../protocols/volunteers/volunteer.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 2, max: 1001, default: 61, label: 'size: volunteers plus the server', unit: 'nodes' },
  units: { type: 'integer', min: 1, max: 100_000, default: 240, label: 'work units', unit: 'units' },
  quorum: {
    type: 'integer',
    min: 1,
    max: 10,
    default: 2,
    label: 'quorum',
    description: 'How many results have to match before a work unit is accepted.',
    unit: 'answers',
  },
  adaptive: { type: 'boolean', default: false, label: 'adaptive replication' },
  faulty: { type: 'number', min: 0, max: 1, default: 0.2, label: 'shared bug' },
  errors: { type: 'number', min: 0, max: 1, default: 0.05, label: 'random errors' },
  work: { type: 'number', min: 0.001, max: 36_000_000, default: 1000, label: 'mean time per unit', unit: 'ms' },
  deadline: {
    type: 'number',
    min: 1,
    max: 360_000_000,
    default: 5000,
    label: 'deadline',
    description: 'How long a volunteer has before its work unit can be reassigned.',
    unit: 'ms',
  },
  latency: { type: 'number', min: 0, max: 900, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 360_000_000, default: 60_000, label: 'maximum duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

export const volunteers = defineScenario({
  id: 'volunteers',
  title: 'Volunteer computing',
  summary:
    "A project sends work to untrusted volunteers and can't verify their results. If two results match, are they correct?",
  parameters,
  actions: {
    swap: {
      label: 'switch between the correct and the buggy program',
      parameters: { node: nodeParameter('volunteer', { default: 1 }) },
    },
    ...nodeActions,
  },
  states: [
    { id: 'server', label: 'project server', tone: 'second' },
    { id: 'right', label: 'correct program', tone: 'good' },
    { id: 'faulty', label: 'buggy program', tone: 'bad' },
    { id: 'down', label: 'offline', tone: 'dead' },
  ],
  measures: [
    { name: 'wrong', unit: 'share', of: 'accepted units', label: 'wrong results accepted' },
    { name: 'expected', unit: 'share', of: 'accepted units', label: 'expected', expects: 'wrong' },
    { name: 'computed', unit: 'times', label: 'computations per unit' },
    { name: 'checked', unit: 'share', of: 'answers', label: 'results cross-checked' },
    { name: 'accepted', unit: 'units', label: 'units accepted' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['expected', 'computed', 'accepted'],
    controls: ['quorum', 'faulty', 'errors'],
    messages: [
      { type: 'ask', label: 'work request', tone: 'idle' },
      { type: 'work', label: 'work unit', tone: 'second' },
      { type: 'result', label: 'result', tone: 'good' },
      { type: 'no-work', label: 'no work available', tone: 'idle' },
    ],
    marks: [
      { report: 'unwanted', label: 'late result', tone: 'idle' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: volunteersWorld,
})

const server = 0
/** The maximum number of work units that fit in the view. */
const shownUnits = 400

interface Unit {
  /** One letter per result, in arrival order: `r` (correct), `s` (the shared bug), or `w` (a random error). */
  answers: string
  /** Empty until a result is accepted, then `+` if it's correct or `-` if it's wrong. */
  verdict: '' | '+' | '-'
}

interface Answer {
  readonly unit: number
  readonly answer: number
}

/** The network-wide state shown in the overview. */
export type VolunteersOverview = {
  /** The result letters and verdict for each of the first 400 units, such as `rs+`. */
  readonly units: readonly string[]
}

function volunteersWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, latency, work, errors, quorum, adaptive, deadline } = values
  const volunteers = Array.from({ length: size - 1 }, (_, i) => i + 1)
  const faulty = new Set(deriveStream(seed, 'faulty').sample(volunteers, Math.round(values.faulty * (size - 1))))
  const speeds = deriveStream(seed, 'speeds')
  const durations = Array.from({ length: size }, () => work * (0.5 + speeds.next()))
  const simulation = simulate({
    topology: star(size),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node) {
      if (node === server)
        return new ProjectServer(host, { units: values.units, quorum, isAdaptive: adaptive, deadline })
      const program = faulty.has(node) ? collatz32 : collatz
      return new Volunteer(host, { server: server as Address, program, errors, duration: durations[node]! })
    },
  })

  const units: Unit[] = []
  const unitOf = (id: number): Unit => (units[id] ??= { answers: '', verdict: '' })
  const count = { answers: 0, accepted: 0, wrong: 0, compared: 0 }

  const resultsPerVolunteer = Math.min(Math.ceil(values.units / (size - 1)), 1000)
  const adaptiveError = adaptive ? adaptiveReplication(errors, resultsPerVolunteer).wrong : 0
  function expected(): number | null {
    // With a shared bug, the verification rate depends on how often the bug has been caught, which has no simple
    // formula.
    if (adaptive) return faulty.size === 0 ? adaptiveError : null
    const share = faulty.size / (size - 1)
    if (quorum === 1) return 1 - (1 - share) * (1 - errors)
    // Random errors never match each other, so they can't form a quorum.
    return errors === 1 ? null : quorumError(share, quorum, size - 1)
  }

  return worldOf(simulation, 'wrong results accepted', {
    hasOwnStates: true,
    actions: {
      swap({ node }) {
        if (node === server)
          throw new RangeError('Can\'t run "swap" on node 0, which is the server. Choose a volunteer instead.')
        if (!faulty.delete(node!)) faulty.add(node!)
        if (simulation.crash(node!)) simulation.restart(node!)
      },
    },
    on: {
      answer(_node, { unit, answer }: Answer) {
        count.answers++
        unitOf(unit).answers += answer === collatz(unit) ? 'r' : answer === collatz32(unit) ? 's' : 'w'
      },
      accepted(_node, { unit: id, answer }: Answer) {
        const unit = unitOf(id)
        unit.verdict = answer === collatz(id) ? '+' : '-'
        count.accepted++
        if (unit.verdict === '-') count.wrong++
        if (unit.answers.length > 1) count.compared += unit.answers.length
      },
    },
    measures: {
      wrong: () => ratio(count.wrong, count.accepted),
      expected,
      computed: () => ratio(count.answers, count.accepted),
      checked: () => ratio(count.compared, count.answers),
      accepted: () => count.accepted,
    },
    state: (node) => (node === server ? 'server' : faulty.has(node) ? 'faulty' : 'right'),
    overview: (): VolunteersOverview => ({
      units: units.slice(0, shownUnits).map(({ answers, verdict }) => answers + verdict),
    }),
    isOver: () => count.accepted === values.units,
  })
}
