import { describeDialFailure } from '@peerlab/engine/protocols'
import type { Question } from '@peerlab/engine/judging'
import { contract } from '../../../../labs/06a-multiaddr/contract/index.ts'
import { describeAnswers } from '../../describe-answers.ts'
import { type Entry, type Replay } from '../../replay.ts'

/** Maps the error that a dialer reports to the option that a student should choose. */
const causes = [
  [/has no/, "the transport: the dialer doesn't support it"],
  [/name/, "the DNS name: the dialer can't resolve it"],
  [/relay/, "the relay: the dialer doesn't support relays, or the relay refused"],
  [/^no answer/, 'the host: the connection attempt timed out'],
  [/somebody else/, 'the peer ID: a different peer responded'],
] as const

function dialsOf({ nodes, world, commands, reports }: Replay, { text }: Question): Entry[] {
  const dialer = nodes.find((node) => text.startsWith(`The dialer "${world.inspect(node).name}" `))
  return commands('dial')
    .filter(({ node }) => node === dialer)
    .map((dial) => ({ ...dial, ...reports('dialed').find(({ node, id }) => node === dialer && id === dial.id) }))
}

function failedDial(run: Replay, question: Question) {
  const { reason } = dialsOf(run, question).find(({ address }) => question.text.includes(` ${address}. `))!
  return { answer: causes.find(([pattern]) => pattern.test(reason))![1], because: describeDialFailure(reason) }
}

describeAnswers(
  contract,
  { className: 'DialPlanner', seeds: [1, 3, 7] },
  {
    'how-many-through'(run, question) {
      const dials = dialsOf(run, question)
      const connected = dials.filter((dial) => dial.connected).map(({ address }) => address)
      return { text: `dialed ${dials.length} addresses`, answer: connected.length, because: connected.join(', ') }
    },
    'died-without-a-packet'(run, question) {
      const dials = dialsOf(run, question)
      const failsImmediately = ({ cause }: Entry) => run.commands('dial').some(({ event }) => cause === event)
      return { answer: dials.filter(failsImmediately).length }
    },
    'first-death': failedDial,
    'second-death': failedDial,
  },
)
