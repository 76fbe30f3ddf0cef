import { describeDialFailure } from '@peerlab/engine/protocols'
import { deriveStream, type RunSpec } from '@peerlab/engine'
import { aboutRun, gather, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'

/** The result of inspecting a dialer in the scenario. */
type Dialer = {
  readonly name: string
  readonly dials: readonly Dial[]
}

type Dial = {
  readonly text: string
  readonly parts: readonly { readonly protocol: string }[]
  readonly connected: boolean
  readonly layer: string
  readonly reason: string
}

/** The answer options, keyed by the stage at which a dial failed. */
const reasons = {
  transport: "the transport: the dialer doesn't support it",
  name: "the DNS name: the dialer can't resolve it",
  way: 'the host: the connection attempt timed out',
  peer: 'the peer ID: a different peer responded',
  relay: "the relay: the dialer doesn't support relays, or the relay refused",
} as const

/**
 * Generates questions about the dials that result from the student's plans, in a network where some dials must fail.
 */
export async function multiaddrQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const random = deriveStream(seed, 'questions')
  const parameters = { nat: random.pick(['none', 'port-restricted']), impostor: random.chance(0.5) }
  const spec: RunSpec = { scenario: 'multiaddr', seed, parameters }
  const { run, failure } = gather(spec, await subject(), 'DialPlanner')
  const dialers = [0, 1, 2, 3, 4].map((node) => run.world.inspect(node) as Dialer)
  if (failure !== undefined || !dialers.some(({ dials }) => dials.some(({ connected }) => connected))) return []
  const failedDials = random.shuffle(
    dialers.flatMap(({ name, dials }) => dials.filter(({ layer }) => layer in reasons).map((dial) => ({ name, dial }))),
  )
  // Pick two dials that failed at different stages.
  const [first] = failedDials
  const second = failedDials.find(({ dial }) => dial.layer !== first?.dial.layer)
  return aboutRun(spec, '06a-multiaddr', [
    successCountQuestion(random.pick(dialers)),
    immediateFailuresQuestion(random.pick(dialers)),
    first && failureCauseQuestion('first-death', first.name, first.dial),
    second && failureCauseQuestion('second-death', second.name, second.dial),
  ])
}

function successCountQuestion({ name, dials }: Dialer): Asked {
  const successful = dials.filter(({ connected }) => connected)
  return {
    id: 'how-many-through',
    text: `The dialer "${name}" dialed ${dials.length} addresses. How many of its dials succeeded?`,
    answer: String(successful.length),
    because:
      successful.length === 0
        ? 'all of them failed'
        : `the successful dials were to ${successful.map(({ text }) => text).join(', ')}`,
  }
}

function immediateFailuresQuestion({ name, dials }: Dialer): Asked {
  const failures = dials.filter(({ reason }) => reason.startsWith('this dialer'))
  return {
    id: 'died-without-a-packet',
    text: `The dialer "${name}" skips addresses that it can't use. How many of its dials failed before sending a packet?`,
    answer: String(failures.length),
    because:
      failures.map(({ text, reason }) => `${text}: ${describeDialFailure(reason)}`).join('; ') ||
      'it supports every address',
  }
}

function failureCauseQuestion(id: string, name: string, { text, layer, reason }: Dial): Asked {
  return {
    id,
    text: `The dialer "${name}" couldn't connect to ${text}. Which component caused the failure?`,
    options: Object.values(reasons),
    answer: reasons[layer as keyof typeof reasons],
    because: `the dial failed with "${describeDialFailure(reason)}"`,
  }
}
