/** What the slides show of each incident. The evidence rules out the vote's wrong options without naming the cause. */
import type { Annotation } from '@peerlab/engine/measures'
import type { Graph } from './components/incident-graph.ts'

/** The labs reject seeds below 1000, so the slides don't give away a student's details. */
export const seed = 7

interface Beat {
  readonly lead: string
  readonly caption: string
  readonly graphs: readonly Graph[]
}

interface Story {
  /** The label under the number that measures the damage. */
  readonly symptom: string
  /** The start of the step in which the cause appears. */
  readonly onset: Annotation
  readonly evidence: readonly Beat[]
  readonly cause: Beat
}

export const beat = (lead: string, caption: string, ...graphs: Graph[]): Beat => ({ lead, caption, graphs })

const memory: Graph = { panel: 'memory', ticks: [180e6, 220e6, 260e6] }

export const stories: { readonly [incident: string]: Story } = {
  'missed-votes': {
    symptom: 'votes missed',
    onset: { time: 144_000, text: 'old attestations arrive' },
    evidence: [
      beat('What broke?', 'Two nodes start voting long after the deadline.', { panel: 'vote-delay' }),
      beat('Are the blocks late?', 'They reach every node as early as before.', {
        panel: 'block-arrival',
        ticks: [0, 2000, 4000],
        title: 'Time until the block arrives',
        tone: 'good',
      }),
      beat(
        'What changed?',
        'A burst of messages comes and goes, but two CPUs stay full.',
        { panel: 'messages-in', title: 'Messages per second, by peer', of: 'peers', tone: 'good' },
        { panel: 'cpu' },
      ),
    ],
    cause: beat(
      'Why?',
      'Verifying an old attestation means loading an old state.',
      { panel: 'cpu', node: 'beacon-a', title: 'CPU of beacon-a, by type of work', of: 'types' },
      { panel: 'target-age', title: 'Attestation age, by peer', of: 'peers', tone: 'special' },
    ),
  },
  'node-restarts': {
    symptom: 'crashes',
    onset: { time: 35_000, text: 'peer-08 slows down' },
    evidence: [
      beat('What broke?', 'One node runs out of memory, restarts, and fills up again.', memory),
      beat(
        'Is it overworked?',
        'Its CPU has time to spare, even while one peer is noisy.',
        {
          panel: 'messages-in',
          node: 'gateway-c',
          title: 'Messages per second to gateway-c, by peer',
          of: 'peers',
          tone: 'good',
        },
        { panel: 'cpu', line: 'gateway-c', tone: 'good' },
      ),
      beat(
        'Does it get more data?',
        'Every node gets the same bursts, but only one fills up.',
        { panel: 'traffic-in', line: 'gateway-c', tone: 'good' },
        memory,
      ),
    ],
    cause: beat('Why?', 'The queue for peer-08 has no limit, and memory grows with it.', memory, {
      panel: 'send-queue',
      node: 'gateway-c',
      title: 'Messages waiting to be sent, by peer',
      of: 'peers',
      tone: 'special',
    }),
  },
  'slow-confirmations': {
    symptom: 'for the slowest block',
    onset: { time: 30_000, text: 'the loop starts' },
    evidence: [
      beat('What broke?', 'Blocks take longer and longer to get down the tree.', { panel: 'block-time' }),
      beat('Where do they wait?', 'The queue grows at the root of the tree.', {
        panel: 'send-queue',
        title: 'Shreds waiting to be sent',
      }),
      beat(
        'What changed?',
        'New shreds spike once, but the root’s traffic stays high.',
        { panel: 'new-shreds', title: 'New shreds, by leader', of: 'leaders', tone: 'good' },
        { panel: 'traffic-out', node: 'validator-1', title: 'Traffic from the root, by recipient' },
      ),
    ],
    cause: beat(
      'Why?',
      'One service echoes every shred, and the root has forgotten it by then.',
      { panel: 'shred-age', line: 'p99', hidesOthers: true, title: 'Age of the shreds being relayed' },
      {
        panel: 'duplicates',
        node: 'validator-1',
        title: 'Duplicates per second at the root, by sender',
        of: 'senders',
        tone: 'special',
      },
    ),
  },
  'finality-lag': {
    symptom: 'behind',
    onset: { time: 62_000, text: 'resending starts' },
    evidence: [
      beat('What broke?', 'Every validator falls behind, and none catches up.', { panel: 'finality-lag' }),
      beat('Are they waiting or working?', 'Every CPU is full.', { panel: 'cpu' }),
      beat(
        'What changed?',
        'A few costly blocks come and go, but the CPUs stay full.',
        { panel: 'block-cost', title: 'Time to check a new block, by parachain', of: 'parachains', tone: 'good' },
        { panel: 'cpu' },
      ),
    ],
    cause: beat(
      'Why?',
      'More lag means more resent votes, and verifying them adds to the lag.',
      {
        panel: 'cpu',
        node: 'validator-1',
        line: 'vote',
        showsLatest: true,
        hidesOthers: true,
        title: 'CPU that validator-1 spends on votes',
      },
      { panel: 'votes-sent', title: 'Votes per second to each validator', tone: 'special' },
    ),
  },
  'slow-lookups': {
    symptom: 'for a slow lookup',
    onset: { time: 48_000, text: 'version-b stops answering' },
    evidence: [
      beat('What broke?', 'Lookups start taking seconds.', {
        panel: 'lookup-time',
        line: 'p99',
        hidesOthers: true,
        title: 'Lookup time',
      }),
      beat('Did servers crash?', 'One did early on, and it came back.', {
        panel: 'peers',
        title: 'Peers online',
        showsLatest: true,
        tone: 'good',
      }),
      beat(
        'What changed?',
        'Responses are still fast, but lookups take more queries.',
        { panel: 'response-time', line: 'p99', hidesOthers: true, title: 'Response time', tone: 'good' },
        { panel: 'queries' },
      ),
    ],
    cause: beat(
      'Why?',
      'Servers of one version pass the health check, so the gateways keep asking them.',
      { panel: 'answered', showsLatest: true },
      { panel: 'timeouts-by-version', tone: 'special' },
    ),
  },
  'late-blocks': {
    symptom: 'for the slowest block',
    onset: { time: 190_000, text: 'peer-09 starts withholding' },
    evidence: [
      beat('What broke?', 'One node starts importing every block late.', { panel: 'block-delay' }),
      beat(
        'Is it overworked?',
        'A burst of traffic passes, and its CPU stays nearly idle.',
        { panel: 'traffic-in', line: 'pool-c', tone: 'good' },
        { panel: 'cpu', line: 'pool-c', tone: 'good' },
      ),
      beat(
        'Are downloads slow?',
        'Even the slowest response is far shorter than the delay.',
        {
          panel: 'response-time',
          node: 'pool-c',
          title: 'Response time, by peer of pool-c',
          of: 'peers',
          tone: 'good',
        },
        { panel: 'block-delay' },
      ),
    ],
    cause: beat(
      'Why?',
      'The node asks only the first peer to announce a block, and waits for a timeout.',
      { panel: 'block-delay' },
      { panel: 'open-requests', node: 'pool-c', title: 'Unanswered requests, by peer', of: 'peers', tone: 'special' },
    ),
  },
}
