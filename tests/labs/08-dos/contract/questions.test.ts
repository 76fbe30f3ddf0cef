import { readLink } from '@peerlab/engine'
import type { Question } from '@peerlab/engine/judging'
import { contract } from '../../../../labs/08-dos/contract/index.ts'
import { describeAnswers } from '../../describe-answers.ts'
import { type Replay } from '../../replay.ts'

/** Follows the question's instructions: runs the last command in its text, and reads the "rejected" metric. */
function rejectedInCommand({ rerun }: Replay, { text }: Question): number {
  const [, link, until] = /peerlab run "([^"]+)"(?: --until (\d+))?$/.exec(text)!
  return rerun(readLink(link!).spec, until === undefined ? undefined : Number(until)).world.measures().refused
}

describeAnswers(
  contract,
  { className: 'GuardedServer', seeds: [1, 2] },
  {
    'turned-away'(run, question) {
      const start = run.commands('flood')[0]!.time
      const requests = run.received('request').filter(({ time }) => time > start && time <= start + 1000)
      const { burst, allowedPerPeer } = run.parameters
      return {
        text: `starts at ${start} ms`,
        answer: rejectedInCommand(run, question),
        because: `${requests.length} requests arrived in that second, and each flooder started with up to ${burst} tokens and gained ${allowedPerPeer} more`,
      }
    },
    'worth-of-memory'(run, question) {
      const withGraylist = run.reports('refused').length
      const without = rejectedInCommand(run, question)
      return {
        text: 'graylist=0',
        answer: withGraylist - without,
        because: `it rejected ${withGraylist} with the graylist and ${without} without`,
      }
    },
    'honest-refused'({ nodes, world }) {
      const honest = nodes.filter((node) => node !== 0 && world.state(node) !== 'flooder')
      return {
        text: `Nodes ${honest[0]} to ${honest.at(-1)} are honest`,
        answer: world.measures().served === 1 ? 'no' : 'yes',
      }
    },
  },
)
