import { defineIncident } from '../define-incident.ts'
import { machinePanels } from '../machine-panels.ts'
import { buildNetwork, durationMs, shredBytes, wire } from './network.ts'
import { ShredRelay } from './shred-relay.ts'

export const slowConfirmations = defineIncident({
  id: 'slow-confirmations',
  title: 'Incident: confirmations slow down',
  summary:
    'Validators relay the pieces of each block down a tree. Partway through, blocks take ever longer to confirm.',
  durationMs,
  stepMs: 2000,
  drills: ['drill-1', 'drill-2'],
  original: ShredRelay,
  accepts: wire.has,
  payloadBytes: () => shredBytes,
  messages: [{ type: 'shred', label: 'shred', tone: 'good' }],
  measures: [
    { name: 'recentDelay', unit: 'ms', label: 'slowest of the last 15 confirmations' },
    { name: 'meanDelay', unit: 'ms', label: 'mean confirmation time' },
    { name: 'delivered', unit: 'share', of: 'blocks', label: 'blocks delivered everywhere' },
    { name: 'repeats', unit: 'messages', label: 'duplicate shreds sent' },
  ],
  panels: {
    'block-time': {
      title: 'Time to complete a block',
      description:
        "The time from a block's production until a validator has all of it, shown at the time of completion.",
      unit: 'ms',
      aggregate: 'max',
      threshold: { value: 4000, label: 'alert' },
    },
    cpu: machinePanels.cpu,
    'send-queue': machinePanels['send-queue'],
    'traffic-out': machinePanels['traffic-out'],
    'new-shreds': {
      title: 'New shreds',
      description: 'The shreds that the root sees for the first time, by the leader that signed them.',
      unit: 'count',
      aggregate: 'sum',
    },
    duplicates: {
      title: 'Duplicates received',
      description: 'The shreds that a validator has received before, by the peer that sent the copy.',
      unit: 'shreds/s',
      aggregate: 'rate',
    },
    retransmissions: {
      title: 'Shreds queued',
      description: 'The shreds that validators queue for their peers, by recipient.',
      unit: 'shreds/s',
      aggregate: 'rate',
    },
    'shred-age': {
      title: 'Shred age',
      description: "The time from a shred's production until a validator queues it for a peer.",
      unit: 'ms',
      aggregate: 'percentiles',
    },
    'inbox-delay': machinePanels['inbox-delay'],
    'traffic-in': machinePanels['traffic-in'],
    memory: machinePanels.memory,
    peers: machinePanels.peers,
    delivered: {
      title: 'Blocks delivered',
      description: 'The share of all blocks so far that have reached every validator and service.',
      unit: 'ratio',
      legend: 'min',
      aggregate: 'mean',
    },
  },
  alert: {
    title: 'Confirmations are slow',
    summary: 'Blocks have taken more than 4 s to reach a validator, for 6 s.',
    panel: 'block-time',
    above: 4000,
    steps: 3,
  },
  questions: {
    slot: {
      task: 'triage',
      kind: 'number',
      tolerance: 0,
      text: 'In which slot does the trouble start?',
      evidence:
        "find the first panel that changes, and read the root's log around that time. The alert fires much later.",
    },
    leader: {
      task: 'triage',
      kind: 'node',
      text: "Which node is that slot's leader?",
      evidence: "the root's debug lines say who sent the first shred of each slot.",
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why do confirmations stay slow?',
      evidence: 'Check that against the last 20 s of the run, long after the trouble started.',
      options: {
        'bad-deploy': {
          label: "The deploy left a backlog that the rollback didn't clear",
          predicts: 'the send queue starts to grow at the deploy, and stops growing at the rollback.',
        },
        'cpu-overload': {
          label: "Filtering out a peer's duplicate shreds uses up the CPU",
          predicts: 'the CPU is near 100%, and messages wait for seconds before they are processed.',
        },
        'leader-flood': {
          label: 'A leader keeps producing blocks with too many shreds',
          predicts: "that leader's count of new shreds stays high for as long as confirmations are slow.",
        },
        recirculation: {
          label: 'Validators keep relaying old shreds that come back to them',
          predicts: 'new shreds arrive at the usual rate, while the shreds being queued get older.',
        },
        'repair-storm': {
          label: 'Validators keep requesting shreds that are only delayed',
          predicts: 'the traffic that the root receives from the other validators grows with the delay.',
        },
        'slow-reader': {
          label: 'Validators keep waiting for a peer that reads shreds slowly',
          predicts: "the root's outbound traffic falls while its send queue grows.",
        },
        'stale-fork': {
          label: 'Validators keep relaying new shreds from an abandoned fork',
          predicts: 'the shreds being queued are old, and the count of new shreds stays high.',
        },
      },
    },
    peer: {
      task: 'cause',
      kind: 'node',
      text: 'Which peer outside your fleet keeps the trouble going?',
      evidence: 'select the root, and compare what each of its peers sends at the end of the run.',
    },
  },
  postmortem: {
    title: 'Solana, February 25, 2023',
    paragraphs: [
      'Finalization on Solana slowed down at about 05:46 UTC, after a faulty validator sent out a huge block that ' +
        'built on a very old parent. Validators could tell that its data shreds were obsolete, but recovery shreds ' +
        "didn't name their parent, so those got through and filled the duplicate filters. Shred forwarding services, " +
        'whose own filters also failed, then fed them back into Turbine, the tree that distributes blocks. There they ' +
        'passed for new shreds, and went around again.',
      "Operators suspected a recent upgrade, but rolling it back on the running cluster didn't help. It took a " +
        'coordinated restart to restore service, at about 01:28 UTC the next day. Versions 1.13.7 and 1.14.17 ' +
        'replaced the LRU cache with much larger Bloom filters. An overloaded LRU cache lets duplicates through, ' +
        'which feeds the loop, whereas a crowded Bloom filter errs the other way and drops some new shreds.',
      'This lab is a model. It has one fixed tree instead of a new one for each shred, and tiny blocks and caches. It ' +
        'leaves out erasure coding and the repair protocol, and its forwarding service does no deduplication at all.',
    ],
    sources: [
      { title: 'The outage report', url: 'https://solana.com/news/02-25-23-solana-mainnet-beta-outage-report' },
      { title: 'The patch, solana-labs/solana#30758', url: 'https://github.com/solana-labs/solana/pull/30758' },
    ],
  },
  build: buildNetwork,
})
