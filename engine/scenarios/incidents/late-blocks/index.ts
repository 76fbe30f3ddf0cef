import { defineIncident } from '../define-incident.ts'
import { machinePanels } from '../machine-panels.ts'
import { BlockFetcher } from './block-fetcher.ts'
import { blockBytes, buildNetwork, durationMs, wire } from './network.ts'

export const lateBlocks = defineIncident({
  id: 'late-blocks',
  title: 'Incident: blocks arrive late',
  summary:
    "A mining pool's gateways download each new block from their peers. Partway through, blocks start arriving late.",
  durationMs,
  stepMs: 10_000,
  drills: ['drill-1', 'drill-2', 'variant'],
  original: BlockFetcher,
  accepts: wire.has,
  payloadBytes: ({ type }) => (type === 'block' ? blockBytes : type === 'transactions' ? 100_000 : 0),
  messages: [
    { type: 'announce', label: 'announce', tone: 'idle' },
    { type: 'get-block', label: 'get-block', tone: 'special' },
    { type: 'block', label: 'block', tone: 'good' },
    { type: 'transactions', label: 'transactions', tone: 'second' },
  ],
  measures: [
    { name: 'worstDelay', unit: 'ms', label: 'longest block delay' },
    { name: 'meanDelay', unit: 'ms', label: 'mean block delay' },
    { name: 'requests', unit: 'requests', label: 'requests per block' },
  ],
  panels: {
    'block-delay': {
      title: 'Block delay',
      description: 'The time from the mining of a block until a node has imported it, shown at the time of the import.',
      unit: 'ms',
      aggregate: 'max',
      threshold: { value: 5000, label: 'alert' },
    },
    cpu: machinePanels.cpu,
    'traffic-in': machinePanels['traffic-in'],
    'response-time': {
      title: 'Block response time',
      description: 'The time from a request for a block until its response, for each peer that responded.',
      unit: 'ms',
      aggregate: 'max',
    },
    'first-announcements': {
      title: 'First announcements',
      description: 'How often each peer was the first to announce a block to a node.',
      unit: 'count',
      aggregate: 'sum',
    },
    'open-requests': {
      title: 'Open requests',
      description: 'The requests for blocks that each peer has been sent and has not completed.',
      unit: 'count',
      aggregate: 'sum',
    },
    duplicates: {
      title: 'Duplicate blocks',
      description: 'Blocks that a node received although it already had them.',
      unit: 'count',
      aggregate: 'sum',
    },
    'inbox-delay': machinePanels['inbox-delay'],
    memory: machinePanels.memory,
    peers: machinePanels.peers,
    requests: {
      title: 'Block requests',
      description: 'The requests for blocks that each node sends.',
      unit: 'count',
      aggregate: 'sum',
    },
  },
  alert: {
    title: 'Blocks arrive late',
    summary: 'A node has imported two blocks more than 5 s after they were mined.',
    panel: 'block-delay',
    above: 5000,
    steps: 2,
  },
  questions: {
    node: {
      task: 'triage',
      kind: 'node',
      isOwn: true,
      text: 'Which of your nodes is affected?',
      evidence: 'compare the nodes in the "Block delay" panel.',
    },
    firstLateBlock: {
      task: 'triage',
      kind: 'number',
      tolerance: 0,
      text: 'What is the height of the first block that was imported more than 5 s after it was mined?',
      evidence: "each import is in the node's log, and the trouble starts before the alert fires.",
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why are the blocks late?',
      evidence: 'Check that against the affected node, before and after the first late block.',
      options: {
        'bad-deploy': {
          label: 'Since the deploy, each block takes longer to import',
          predicts: 'every node that got the deploy slows down, starting at that moment.',
        },
        'cpu-overload': {
          label: 'Blocks wait for the CPU behind a flood of transactions',
          predicts: 'the CPU is near 100% and messages wait for seconds, for as long as blocks are late.',
        },
        'duplicate-downloads': {
          label: 'The node downloads each block from too many peers at once',
          predicts: 'duplicate blocks and inbound traffic stay high for as long as blocks are late.',
        },
        'invalid-blocks': {
          label: 'The node first asks a peer that sends a corrupt copy',
          predicts: 'every request gets a response, and the node receives and verifies twice as much data.',
        },
        'late-announcements': {
          label: 'The node only hears from peers that announce blocks late',
          predicts: 'the first request for a late block appears in the log long after the block was mined.',
        },
        'slow-download': {
          label: 'The node first asks a peer that sends the block slowly',
          predicts: "one peer's response time is about as long as the block delay.",
        },
        'unanswered-requests': {
          label: 'The node first asks a peer that never sends the block',
          predicts: 'the node requests each late block promptly, and the request stays open.',
        },
      },
    },
    peer: {
      task: 'cause',
      kind: 'node',
      text: 'Which peer triggers the problem?',
      evidence:
        'select the affected node, and find the peer whose behavior changes with the first late block and stays changed.',
    },
  },
  postmortem: {
    title: 'Bitcoin Core, May 2023 (CVE-2024-52922)',
    paragraphs: [
      'Before version 25.1, Bitcoin Core requested a new block only from the peer that announced it first. If ' +
        'that peer stayed silent, the download stalled for as long as 10 minutes, until a timeout dropped the peer. ' +
        'An attacker with several connections could cause one stall after another. Such delays make the network ' +
        'slower to agree on a chain, and mining payouts less fair.',
      "Users reported the timeouts on May 8, 2023, and Greg Sanders's patch was merged on May 24. A node can now " +
        'fetch the same block in parallel from up to three of the peers that push compact blocks to it. One of the ' +
        "three must be an outbound peer, so an attacker can't take them all just by dialing in. The project " +
        'disclosed the vulnerability on November 5, 2024.',
      'This lab is a model. It shortens the timeout to 20 s and the block interval to 10 s, never disconnects a peer, and ' +
        'leaves out compact blocks, to which the real patch applies.',
    ],
    sources: [
      {
        title: 'Disclosure of CVE-2024-52922',
        url: 'https://bitcoincore.org/en/2024/11/05/cb-stall-hindering-propagation/',
      },
      { title: 'The patch, bitcoin/bitcoin#27626', url: 'https://github.com/bitcoin/bitcoin/pull/27626' },
    ],
  },
  build: buildNetwork,
})
