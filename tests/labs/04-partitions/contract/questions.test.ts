import { contract } from '../../../../labs/04-partitions/contract/index.ts'
import { describeAnswers } from '../../describe-answers.ts'
import { at, type Replay } from '../../replay.ts'

/** Every write has a unique value, so the value identifies the write. */
const finalValue = ({ world }: Replay, key: string): string =>
  world.inspect(0).entries.find((entry) => entry.key === key).value

const winningWrite = (run: Replay, key: string) =>
  run.commands('put').find(({ value }) => value === finalValue(run, key))!

const firstArrival = ({ received }: Replay, node: number, value: string) =>
  received().find(({ to, entries }) => to === node && entries?.some((entry) => entry.value === value))

describeAnswers(
  contract,
  { className: 'AntiEntropy', seeds: [1, 2, 3] },
  {
    'whose-write'(run) {
      const { node, value } = winningWrite(run, 'coin 2')
      return { answer: node, because: `coin 2 = "${value}" ` }
    },
    'who-brought-it'(run) {
      const { node: writer, value } = winningWrite(run, 'coin 1')
      const arrivals = run.nodes.filter((node) => node !== writer).map((node) => firstArrival(run, node, value)!)
      const last = arrivals.toSorted((a, b) => a.event - b.event).at(-1)!
      return {
        text: `Node ${last.to} was the last to receive coin 1 = "${value}" `,
        answer: last.from,
        because: `at ${at(last)} node ${last.to} received it in a message of type ${last.type}`,
      }
    },
    // The writes go to two keys, and each key keeps one value.
    gone: (run) => ({ answer: run.commands('put').length - 2 }),
    'why-gone'(run, { text }) {
      const [, lostValue] = /^coin 2 = "(\w+)"/.exec(text)!
      const lost = run.commands('put').find(({ value }) => value === lostValue)!
      const winner = winningWrite(run, 'coin 2')
      const arrival = firstArrival(run, winner.node, lostValue!)
      const knew = arrival !== undefined && arrival.time < winner.time
      return {
        text: `was written at ${at(lost)}, but coin 2 = "${winner.value}" `,
        answer: knew
          ? 'the later writer had seen the other write and replaced it'
          : 'the writes were concurrent, so the higher time or the higher writer won',
        because: `at ${at(winner)} ${knew ? `after receiving the other write at ${at(arrival)}` : 'without having seen'}`,
      }
    },
  },
)
