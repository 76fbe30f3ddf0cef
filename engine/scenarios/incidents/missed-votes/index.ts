import { defineIncident } from '../define-incident.ts'
import { machinePanels } from '../machine-panels.ts'
import { BeaconNode } from './beacon-node.ts'
import { buildNetwork, deadlineMs, durationMs, memoryLimit, wire } from './network.ts'
import { slotMs } from './workload.ts'

export const missedVotes = defineIncident({
  id: 'missed-votes',
  title: 'Incident: validators miss their votes',
  summary:
    "A staking provider's nodes must vote within 4 s of the start of each slot. Partway through, they stop making it.",
  durationMs,
  stepMs: slotMs,
  drills: ['drill-1', 'drill-2'],
  original: BeaconNode,
  accepts: wire.has,
  payloadBytes: ({ type }) => (type === 'block' ? 2000 : 200),
  messages: [
    { type: 'block', label: 'block', tone: 'good' },
    { type: 'vote', label: 'vote', tone: 'special' },
    { type: 'attestation', label: 'attestation', tone: 'second' },
    { type: 'exit', label: 'exit', tone: 'idle' },
  ],
  measures: [
    { name: 'votes', unit: 'share', of: 'votes', label: 'votes on time' },
    { name: 'forwarded', unit: 'share', of: 'attestations that count', label: 'attestations forwarded in time' },
    { name: 'unverified', unit: 'attestations', label: 'forwarded without verification' },
    { name: 'restarts', unit: 'restarts', label: 'restarts' },
  ],
  panels: {
    'missed-votes': {
      title: 'Missed votes',
      description: "1 if a node didn't vote within 4 s of the start of the slot.",
      unit: 'count',
      aggregate: 'sum',
    },
    'vote-delay': {
      title: 'Vote delay',
      description: 'The time from the start of a slot until the vote for it, shown at the time of the vote.',
      unit: 'ms',
      aggregate: 'max',
      threshold: { value: deadlineMs, label: 'deadline' },
    },
    'block-arrival': {
      title: 'Block arrival',
      description: 'The time from the start of a slot until its block reaches the machine.',
      unit: 'ms',
      aggregate: 'max',
    },
    'messages-in': machinePanels['messages-in'],
    cpu: machinePanels.cpu,
    inbox: machinePanels.inbox,
    'inbox-delay': machinePanels['inbox-delay'],
    memory: { ...machinePanels.memory, threshold: { value: memoryLimit, label: 'limit' } },
    'state-loads': {
      title: 'State cache misses',
      description: 'The states that each node has loaded.',
      unit: 'count',
      aggregate: 'sum',
    },
    'target-age': {
      title: 'Attestation target age',
      description: 'The age of the oldest target among the attestations from each peer.',
      unit: 'slots',
      aggregate: 'max',
    },
    peers: machinePanels.peers,
    attestations: {
      title: 'Attestation forwarding',
      description:
        'The attestations that count, by whether they were forwarded within a slot, and any that were forwarded unverified.',
      unit: 'count',
      aggregate: 'sum',
    },
    restarts: {
      title: 'Restarts',
      description: "How often each node's process was killed.",
      unit: 'count',
      aggregate: 'sum',
    },
  },
  alert: {
    title: 'Validators are missing votes',
    summary: 'Votes have missed the 4 s deadline in three slots.',
    panel: 'missed-votes',
    above: 0,
    steps: 3,
  },
  questions: {
    healthyNode: {
      task: 'triage',
      kind: 'node',
      isOwn: true,
      text: 'Which of your nodes is not affected?',
      evidence: 'compare the nodes in the "Missed votes" panel.',
    },
    firstMissedSlot: {
      task: 'triage',
      kind: 'number',
      tolerance: 0,
      text: 'What is the first slot in which any of your nodes missed its vote?',
      evidence: 'the logs have slot numbers, and the trouble starts before the alert fires.',
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why do the nodes miss their votes?',
      evidence: 'Check that by comparing an affected node with the healthy one.',
      options: {
        'bad-deploy': {
          label: 'Since the deploy, the state cache is too small for normal traffic',
          predicts: 'every node that got the deploy loads more states, starting at that moment.',
        },
        'competing-forks': {
          label: 'Votes wait behind valid blocks from a competing fork',
          predicts: 'the affected nodes spend more time on blocks, while every attestation has a recent target.',
        },
        'expensive-messages': {
          label: 'Votes wait behind valid attestations that are slow to verify',
          predicts: 'CPU use rises far more than the message rate does, and most of it is one type of work.',
        },
        'invalid-messages': {
          label: 'Votes wait behind forged attestations that are slow to reject',
          predicts: 'the logs show rejected messages on the affected nodes for as long as votes are missed.',
        },
        'late-blocks': {
          label: 'Votes wait for blocks that a peer delivers too late',
          predicts: 'blocks arrive close to the deadline or after it.',
        },
        'memory-leak': {
          label: 'States that are never freed push the nodes out of memory',
          predicts: 'memory climbs to its limit, and the logs show restarts.',
        },
        'message-flood': {
          label: 'Votes wait behind a flood of valid, cheap attestations',
          predicts: 'the nodes suffer when, and only when, the message rate is at its highest.',
        },
      },
    },
    peer: {
      task: 'cause',
      kind: 'node',
      text: 'Which peer triggers the problem?',
      evidence: 'find the peer whose messages to the affected nodes differ from its messages to the healthy one.',
    },
  },
  postmortem: {
    title: 'Ethereum mainnet, May 11 and 12, 2023',
    paragraphs: [
      'Ethereum stopped finalizing for 4 epochs on May 11 and for 9 epochs the next day, when participation fell to ' +
        '30.7%. The trigger was a wave of attestations for a block that was two epochs old, as some nodes send when ' +
        'their execution client stops answering. The attestations were valid, but checking one meant rebuilding an ' +
        "old state, and several clients struggled with that. Prysm's cache overflowed, so it kept repeating the work " +
        'and had no time for its own validators.',
      'Lighthouse kept running because it discarded those attestations, and the chain recovered by itself both ' +
        'times. Prysm 4.0.4 began to check recent attestations against the state that it already had, and to ignore ' +
        "those whose target couldn't be a checkpoint on any known fork. A similar bug hit Prysm on December 4, " +
        '2025, when 248 of 1,344 slots had no block. That time, the fix was to verify such attestations with the ' +
        'head state, since the specification requires nodes to process them.',
      "This lab is a model. Its epochs have 4 slots instead of 32, its costs are invented, and it can't verify an " +
        'attestation with the head state. One peer stands in for all the lagging validators.',
    ],
    sources: [
      {
        title: "Prysm's mainnet post-mortems",
        url: 'https://github.com/OffchainLabs/prysm-documentation/blob/HEAD/docs/misc/mainnet-postmortems.md',
      },
      { title: 'The patch, OffchainLabs/prysm#12387', url: 'https://github.com/OffchainLabs/prysm/pull/12387' },
    ],
  },
  build: buildNetwork,
})
