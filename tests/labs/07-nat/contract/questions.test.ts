import { contract } from '../../../../labs/07-nat/contract/index.ts'
import { describeAnswers } from '../../describe-answers.ts'
import { at, type Replay } from '../../replay.ts'

const alice = 1
const bob = 2

const firstProbe = ({ sent }: Replay, node: number) => sent('probe').find(({ from }) => from === node)!

describeAnswers(
  contract,
  { className: 'HolePunch', seeds: [1, 17, 49] },
  {
    // The message and its answer each cross two links, because they go through the relay.
    'round-trip': ({ parameters }) => ({ answer: 4 * parameters.latency }),
    'door-for-alice'(run) {
      // Inspecting a node shows only its latest packets, so stop right after the first probe.
      const { packets } = run.rerun(run.spec, firstProbe(run, bob).time + 1).world.inspect(bob)
      const sourceOf = (type: string): string =>
        packets.findLast((packet) => packet.from === bob && packet.type === type).source
      return {
        text: `The relay sees Bob at ${sourceOf('circuit-data')}.`,
        answer: sourceOf('probe').split(':')[1]!,
        because: `at ${at(firstProbe(run, bob))} `,
      }
    },
    // No probe gets through, and the network itself loses nothing.
    refused({ sent, dropped, parameters }) {
      const arrivedInTime = sent('probe').filter(({ time }) => time + parameters.latency <= 4000)
      const first = dropped()[0]!
      return {
        text: 'by 4000 ms',
        answer: arrivedInTime.length,
        because: `at ${at(first)}: a probe from node ${first.from} (`,
      }
    },
    // Both peers start probing at the same time, so neither probe is early. Alice only knows Bob's port for the relay.
    'why-refused'(run, { text }) {
      const [sender, receiver, answer] = text.includes('from Bob')
        ? [bob, alice, 'it came from a different port than the one that the receiver is probing']
        : [alice, bob, "it went to a port that the receiver's NAT uses only for the relay"]
      return {
        text: `At ${at({ time: firstProbe(run, sender).time + run.parameters.latency })} `,
        answer,
        because: `started probing at ${at(firstProbe(run, receiver))}`,
      }
    },
  },
)
