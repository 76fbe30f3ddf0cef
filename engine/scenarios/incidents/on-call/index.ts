import { defineIncident } from '../define-incident.ts'
import { buildNetwork } from './network.ts'
import { EdgeNode } from './node/edge-node.ts'
import { mitigations } from './operations.ts'
import { txPerBlock } from './readings.ts'
import { blockBytes, clients, components, durationMs, peers, stepMs, wire } from './wire.ts'

const suspect = (name: string, predicts: string) => [name, { label: name, predicts }] as const

export const onCall = defineIncident({
  id: 'on-call',
  title: 'Incident: you are on call',
  summary: 'Two edge nodes push new blocks to their clients, until one falls behind. The seed decides why.',
  durationMs,
  stepMs,
  drills: ['drill-1', 'drill-2'],
  parameters: { workshop: { type: 'boolean', default: false, label: 'extra graphs (seeds below 1000)' } },
  mitigations,
  original: EdgeNode,
  accepts: wire.has,
  payloadBytes: ({ type }) => (type === 'block' || type === 'push' ? blockBytes : 0),
  messages: [
    { type: 'announce', label: 'announce', tone: 'idle' },
    { type: 'get-block', label: 'get-block', tone: 'special' },
    { type: 'block', label: 'block', tone: 'good' },
    { type: 'push', label: 'push', tone: 'second' },
    { type: 'query', label: 'query', tone: 'bad' },
    { type: 'ping', label: 'ping', tone: 'idle' },
  ],
  measures: [
    { name: 'lateBlocks', unit: 'blocks', label: 'late blocks' },
    { name: 'failedQueries', unit: 'queries', label: 'failed queries' },
    { name: 'requests', unit: 'requests', label: 'requests per new block' },
    { name: 'openWrites', unit: 'writes', label: 'most unfinished writes to one client' },
  ],
  // Only black-box metrics belong here. CPU, memory, traffic, and latency would each give away a cause.
  panels: {
    'on-time': {
      title: 'Blocks on time',
      description: 'The share of blocks that reached every healthy client within 3 s, shown at their deadline.',
      unit: 'ratio',
      aggregate: 'mean',
      legend: 'min',
      threshold: { value: 0.5, label: 'alert' },
    },
    'late-blocks': {
      title: 'Late blocks so far',
      description: 'The running total of blocks that missed their deadline.',
      unit: 'count',
      aggregate: 'max',
    },
    produced: {
      title: 'New blocks',
      description: 'The blocks that the chain produces, shown at their deadline.',
      unit: 'blocks/s',
      aggregate: 'rate',
    },
    connections: {
      title: 'Connections',
      description: 'The peers and clients that are connected to each node.',
      unit: 'count',
      aggregate: 'max',
      legend: 'min',
    },
  },
  alert: {
    title: 'Clients get blocks late',
    summary: 'A node has delivered fewer than half of its blocks on time for 10 s.',
    panel: 'on-time',
    below: 0.5,
    steps: 2,
  },
  questions: {
    node: {
      task: 'triage',
      kind: 'node',
      isOwn: true,
      text: 'Which of your nodes is affected?',
      evidence: 'compare the nodes in the "Blocks on time" panel.',
    },
    startedAt: {
      task: 'triage',
      kind: 'number',
      tolerance: 5,
      unit: 's',
      text: 'When did the trouble start, in seconds?',
      evidence: 'a block only counts as late 3 s after it was produced, and the trigger comes before that.',
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why are the blocks late?',
      evidence: 'Add a metric that would show that, and rerun the incident with your code.',
      options: {
        'bad-deploy': {
          label: 'A deploy made one step slow for every block',
          predicts: 'one step takes longer for every peer or client alike, although the load is the same.',
        },
        'cheap-query-flood': {
          label: 'A client sends so many cheap queries that they fill the CPU',
          predicts: 'lookups are quick, but together they take most of every second.',
        },
        'expensive-queries': {
          label: "Blocks wait behind a client's expensive queries",
          predicts: "jobs wait for seconds, and one client's slow lookups take most of the CPU.",
        },
        'slow-download': {
          label: 'The node downloads from a peer that sends blocks slowly',
          predicts: "one peer's responses arrive, but take seconds, while the others' are quick.",
        },
        'slow-reader': {
          label: 'A client that reads slowly holds up the others',
          predicts: 'blocks are verified on time, and the writes to one client take seconds.',
        },
        'stale-blocks': {
          label: 'A peer keeps the node busy with old blocks',
          predicts: 'the node verifies more blocks than the chain produces.',
        },
        'withheld-blocks': {
          label: 'A peer announces blocks, but never sends them',
          predicts: 'one peer gets many requests, and they time out.',
        },
      },
    },
    culprit: {
      task: 'cause',
      kind: 'choice',
      text: 'Which peer, client, or deploy triggers the problem?',
      evidence: 'Pass a peer or client as the last argument of your metric to get a line for each.',
      options: Object.fromEntries([
        ...[...peers, ...clients].map((name) => suspect(name, 'its line leaves the others when the trouble starts.')),
        ...components.map((name) => suspect(name, 'the step that it handles slows down for everyone.')),
      ]),
    },
    delayMs: {
      task: 'cause',
      kind: 'number',
      tolerance: 200,
      isMeasured: true,
      unit: 'ms',
      text: "What was the slow step's longest delay up to the alert, in ms?",
      evidence:
        "graph a block's age on arrival, a job's wait in the queue, or a write's duration, whichever your cause slows down.",
    },
    lastTx: {
      task: 'cause',
      kind: 'number',
      // This forgives reading the graph one step early or late.
      tolerance: 6 * txPerBlock,
      isMeasured: true,
      text: 'Which transaction had the node reached at the alert?',
      evidence: 'graph the lastTx field of the "done" messages.',
    },
  },
  postmortem: {
    title: 'It depends on your seed',
    paragraphs: [
      "Each cause in this lab models a different real outage. To read about yours, and to compare your timeline with the run's, " +
        'open Debrief in the dashboard’s More menu, or run: npx peerlab lab postmortem 16g-on-call',
    ],
    sources: [],
  },
  build: buildNetwork,
})
