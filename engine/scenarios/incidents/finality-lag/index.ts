import { defineIncident } from '../define-incident.ts'
import { machinePanels } from '../machine-panels.ts'
import { ApprovalVoter } from './approval-voter.ts'
import { blockIntervalMs, buildNetwork, durationMs, parachains, wire } from './network.ts'

export const finalityLag = defineIncident({
  id: 'finality-lag',
  title: 'Incident: finality falls behind',
  summary: 'Validators check each block and exchange votes to finalize it. Partway through, finality falls behind.',
  durationMs,
  stepMs: blockIntervalMs,
  drills: ['drill-1', 'drill-2', 'variant'],
  original: ApprovalVoter,
  accepts: wire.has,
  payloadBytes: ({ type }) => (type === 'block' ? 200_000 : 40_000),
  messages: [
    { type: 'block', label: 'block', tone: 'good' },
    { type: 'vote', label: 'vote', tone: 'second' },
  ],
  measures: [
    { name: 'recentLag', unit: 'blocks', label: 'largest finality lag in the last 20 s' },
    { name: 'worstLag', unit: 'blocks', label: 'largest finality lag' },
    { name: 'votes', unit: 'messages', label: 'votes sent per block' },
  ],
  panels: {
    'finality-lag': {
      title: 'Finality lag',
      description: "The distance from the newest block to each validator's highest finalized block.",
      unit: 'blocks',
      aggregate: 'max',
      threshold: { value: 6, label: 'alert' },
    },
    cpu: machinePanels.cpu,
    inbox: machinePanels.inbox,
    'block-cost': {
      title: 'Cost of new blocks',
      description:
        "The CPU time that it takes to check each parachain's part of a block, shown when the block is produced.",
      unit: 'ms',
      aggregate: 'max',
    },
    'votes-processed': {
      title: 'Votes processed',
      description: 'The votes that validators verify, by sender.',
      unit: 'votes/s',
      aggregate: 'rate',
    },
    'votes-sent': {
      title: 'Votes sent',
      description: 'The votes that validators send, by recipient.',
      unit: 'votes/s',
      aggregate: 'rate',
    },
    'inbox-delay': machinePanels['inbox-delay'],
    'messages-in': machinePanels['messages-in'],
    'traffic-out': machinePanels['traffic-out'],
    'send-queue': machinePanels['send-queue'],
    memory: machinePanels.memory,
    peers: machinePanels.peers,
  },
  alert: {
    title: 'Finality is lagging',
    summary: 'A validator has been more than 6 blocks behind for 4 s.',
    panel: 'finality-lag',
    above: 6,
    steps: 2,
  },
  questions: {
    firstBlock: {
      task: 'triage',
      kind: 'number',
      tolerance: 0,
      text: 'What is the height of the block with which the trouble starts?',
      evidence: 'the log has the time that each block took. An earlier rise in the lag that goes away does not count.',
    },
    parachain: {
      task: 'cause',
      kind: 'choice',
      text: 'Which parachain starts the trouble?',
      evidence: 'Compare the parachains at the time when the lag starts to rise for good.',
      options: Object.fromEntries(
        parachains.map((name) => [name, { label: name, predicts: 'its load alone is enough to saturate a CPU.' }]),
      ),
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why does finality not catch up?',
      evidence: 'Check that against the last 30 s of the run, long after the trouble started.',
      options: {
        'bad-deploy': {
          label: 'Since the deploy, each vote takes longer to verify',
          predicts: 'CPU use rises at the deploy, while the number of votes stays the same.',
        },
        'dropped-votes': {
          label: 'Full inboxes drop the votes that a quorum needs',
          predicts: 'the inbox depth levels off at a limit, while the lag keeps growing.',
        },
        'heavy-blocks': {
          label: 'One parachain keeps filling blocks with costly work',
          predicts: 'each new block still costs about 2 s of CPU or more.',
        },
        'lost-votes': {
          label: 'Votes that were lost in a disconnect are never sent again',
          predicts:
            'the validators stop finalizing blocks after a lost connection, although their CPUs have time to spare.',
        },
        'refetch-storm': {
          label: 'Lagging validators fetch and check old blocks again',
          predicts: 'the messages from the relay chain rise with the lag.',
        },
        'resend-storm': {
          label: 'Lagging validators are sent the same votes again',
          predicts: 'the number of votes sent rises with the lag, although blocks come at the same rate.',
        },
        'send-backlog': {
          label: 'Votes for a lagging validator hold up those for the others',
          predicts: 'the send queues grow with the lag, while the inboxes stay short.',
        },
      },
    },
    work: {
      task: 'cause',
      kind: 'choice',
      text: 'Which type of message uses the most CPU time in the last 30 s?',
      evidence: 'Select a validator to split its CPU time by type.',
      options: {
        block: { label: 'Blocks', predicts: 'the block line is the higher one at the end.' },
        vote: { label: 'Votes', predicts: 'the vote line is the higher one at the end.' },
      },
    },
  },
  postmortem: {
    title: 'Kusama, November 25, 2024',
    paragraphs: [
      'During a load test that filled parachain blocks with transactions, validators fell behind in checking ' +
        'those blocks, and finality began to lag. Backpressure should have let them catch up, but the lag triggered ' +
        'a mechanism called aggression, which trades bandwidth for liveness. Once the lag passed 16 blocks, and ' +
        'again at 28, validators sent their messages to more peers. They also resent messages every 8 blocks.',
      'Nodes were overloaded with messages, and some of them restarted. The author of the patch blamed ' +
        'aggression, but kept it because it helps when the network is split. The patch starts the second level ' +
        'later, and limits resending to one unfinalized block. (The post-mortem is dated 2025, which must be a ' +
        'typo, since the patch was opened on November 28, 2024.)',
      'This lab is a model. It has four fully connected validators instead of a grid, a simple quorum instead ' +
        'of approval checking, and one level of resending.',
    ],
    sources: [
      {
        title: 'The post-mortem on the Polkadot forum',
        url: 'https://forum.polkadot.network/t/2025-11-25-kusama-parachains-spammening-aftermath/11108',
      },
      { title: 'The patch, paritytech/polkadot-sdk#6696', url: 'https://github.com/paritytech/polkadot-sdk/pull/6696' },
      {
        title: "The patch's release note",
        url: 'https://github.com/paritytech/polkadot-sdk/blob/fbecc864f821f703d7d5f6221daff8e567bce1ab/prdoc/pr_6696.prdoc',
      },
    ],
  },
  build: buildNetwork,
})
