import type { Address } from '../core/address.ts'
import { uniformLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { star } from '../core/topologies.ts'
import { adaptiveReplication, quorumError } from '../measures/quorum-odds.ts'
import { collatz, collatz32 } from '../protocols/volunteers/collatz.ts'
import { ProjectServer } from '../protocols/volunteers/project-server.ts'
import { Volunteer } from '../protocols/volunteers/volunteer.ts'
import { defineScenario, type ScenarioContext, type World } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { nodeActions, nodeParameter } from './shared/node-actions.ts'
import { ratio } from './shared/ratio.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 2, max: 1001, default: 61, label: 'size: volunteers, plus 1', unit: 'nodes' },
  units: { type: 'integer', min: 1, max: 100_000, default: 240, label: 'units of work', unit: 'units' },
  quorum: { type: 'integer', min: 1, max: 10, default: 2, label: 'quorum', unit: 'answers' },
  adaptive: { type: 'boolean', default: false, label: 'trust volunteers with many right answers' },
  faulty: { type: 'number', min: 0, max: 1, default: 0.2, label: 'same fault' },
  errors: { type: 'number', min: 0, max: 1, default: 0.05, label: 'random errors' },
  work: { type: 'number', min: 0.001, max: 36_000_000, default: 1000, label: 'mean time for a unit', unit: 'ms' },
  deadline: { type: 'number', min: 1, max: 360_000_000, default: 5000, label: 'deadline', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 900, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 360_000_000, default: 60_000, label: 'ends at the latest at', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

export const volunteers = defineScenario({
  id: 'volunteers',
  title: 'Volunteers',
  summary: 'Strangers compute for a project that cannot check them. Two answers agree: are they right?',
  parameters,
  actions: {
    swap: {
      label: 'this volunteer gets the faulty program, or the right one',
      parameters: { node: nodeParameter('volunteer', { default: 1 }) },
    },
    ...nodeActions,
  },
  states: [
    { id: 'server', label: 'the project’s server', tone: 'c' },
    { id: 'right', label: 'has the right program', tone: 'a' },
    { id: 'faulty', label: 'has the faulty program', tone: 'b' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'wrong', unit: 'share', of: 'accepted units', label: 'wrong answers accepted' },
    { name: 'expected', unit: 'share', of: 'accepted units', label: 'expected', expects: 'wrong' },
    { name: 'computed', unit: 'times', label: 'computations per unit' },
    { name: 'checked', unit: 'share', of: 'answers', label: 'answers compared' },
    { name: 'accepted', unit: 'units', label: 'units accepted' },
  ],
  watched: ['overview'],
  presentation: {
    costs: ['expected', 'computed', 'accepted'],
    controls: ['quorum', 'faulty', 'errors'],
    messages: [
      { type: 'ask', label: 'I have time', tone: 'idle' },
      { type: 'work', label: 'compute this', tone: 'c' },
      { type: 'result', label: 'my answer', tone: 'a' },
      { type: 'no-work', label: 'nothing to do', tone: 'idle' },
    ],
    marks: [
      { report: 'unwanted', label: 'too late', tone: 'idle' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create: volunteersWorld,
})

const server = 0
/** A picture has room for so many units. */
const shownUnits = 400

interface Unit {
  /** A letter for each answer, as they came: r right, s wrong as the faulty program is, w wrong by chance. */
  answers: string
  /** Empty until an answer is accepted: then + if it is right, and - if it is wrong. */
  verdict: '' | '+' | '-'
}

interface Answer {
  readonly unit: number
  readonly answer: number
}

/** What the whole network shows. */
export type VolunteersOverview = {
  /** For the first 400 units, the letters of its answers and then its verdict, as in `rs+`. */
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

  const answersOfEach = Math.min(Math.ceil(values.units / (size - 1)), 1000)
  const adaptiveError = adaptive ? adaptiveReplication(errors, answersOfEach).wrong : 0
  function expected(): number | null {
    // Who is checked depends on how often the same fault was found: there is no simple formula for that.
    if (adaptive) return faulty.size === 0 ? adaptiveError : null
    const share = faulty.size / (size - 1)
    if (quorum === 1) return 1 - (1 - share) * (1 - errors)
    // Answers that are wrong by chance agree with no other one, and so settle nothing.
    return errors === 1 ? null : quorumError(share, quorum, size - 1)
  }

  return worldOf(simulation, 'wrong answers accepted', {
    hasOwnStates: true,
    actions: {
      swap({ node }) {
        if (node === server) throw new RangeError('swap: node 0 is the server; choose a volunteer')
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
