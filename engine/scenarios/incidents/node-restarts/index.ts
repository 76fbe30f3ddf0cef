import { defineIncident } from '../define-incident.ts'
import { machinePanels } from '../machine-panels.ts'
import { GossipRouter } from './gossip-router.ts'
import { buildNetwork, bytesPerCharacter, durationMs, memoryLimit, stepMs, wire } from './network.ts'

export const nodeRestarts = defineIncident({
  id: 'node-restarts',
  title: 'Incident: a node keeps restarting',
  summary: 'Three gateways forward gossip and publish blocks. Partway through, one of them starts getting killed.',
  durationMs,
  stepMs,
  drills: ['drill-1', 'drill-2', 'variant'],
  original: GossipRouter,
  accepts: wire.has,
  payloadBytes: (message) =>
    wire.has(message) && message.type !== 'subscribe' ? message.data.length * bytesPerCharacter : 0,
  messages: [
    { type: 'gossip', label: 'gossip', tone: 'second' },
    { type: 'block', label: 'block', tone: 'good' },
    { type: 'subscribe', label: 'subscribe', tone: 'idle' },
  ],
  measures: [
    { name: 'restarts', unit: 'restarts', label: 'restarts' },
    { name: 'forwarded', unit: 'share', of: 'copies due', label: 'gossip forwarded in time' },
    { name: 'meanDelay', unit: 'ms', label: 'mean gossip delay' },
    { name: 'blockDelay', unit: 'ms', label: 'longest block delay' },
  ],
  panels: {
    restarts: {
      title: 'Restarts',
      description: "How often each node's process was killed.",
      unit: 'count',
      aggregate: 'sum',
    },
    memory: { ...machinePanels.memory, threshold: { value: memoryLimit, label: 'limit' } },
    cpu: machinePanels.cpu,
    'messages-in': machinePanels['messages-in'],
    'traffic-in': machinePanels['traffic-in'],
    'traffic-out': machinePanels['traffic-out'],
    inbox: machinePanels.inbox,
    'send-queue': machinePanels['send-queue'],
    'forwarding-delay': {
      title: 'Forwarding latency',
      description: "The time from a message's origin until a node has written it to a peer.",
      unit: 'ms',
      aggregate: 'percentiles',
    },
    peers: machinePanels.peers,
    'block-delay': {
      title: 'Block delay',
      description:
        'The time until a node has written its own block to a peer. An unwritten block counts with its age so far.',
      unit: 'ms',
      aggregate: 'max',
    },
    forwarded: {
      title: 'Gossip forwarded in time',
      description:
        'The share of gossip that each node wrote within 5 s, leaving out copies that no node could deliver in time.',
      unit: 'ratio',
      legend: 'min',
      aggregate: 'mean',
    },
  },
  alert: {
    title: 'A node was killed',
    summary: "A node's process has exited unexpectedly.",
    panel: 'restarts',
    above: 0,
  },
  questions: {
    node: {
      task: 'triage',
      kind: 'node',
      isOwn: true,
      text: 'Which of your nodes is affected?',
      evidence: 'compare the nodes in the "Restarts" panel.',
    },
    firstKilledAt: {
      task: 'triage',
      kind: 'number',
      tolerance: 1.5,
      unit: 's',
      text: 'How many seconds into the run was it first killed?',
      evidence: 'the log is more precise than the graphs.',
    },
    beganAt: {
      task: 'triage',
      kind: 'number',
      tolerance: 10,
      unit: 's',
      text: 'How many seconds into the run did the trend that led to this begin (within 10 s)?',
      evidence: 'find the line that peaks at the first kill, and follow it back to where it leaves the other nodes.',
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why is the node killed?',
      evidence: 'Check that against the affected node, in the time before its first kill.',
      options: {
        'bad-deploy': {
          label: 'Since the deploy, messages are never freed after they are sent',
          predicts: 'memory grows on every node that got the deploy, starting at that moment.',
        },
        'burst-backlog': {
          label: "One peer's bursts fill all of the send queues at once",
          predicts: 'the queues of all peers rise together, and memory peaks whenever inbound traffic does.',
        },
        'gossip-loop': {
          label: 'One peer echoes gossip, which the node queues again',
          predicts: 'inbound and outbound traffic both grow along with memory.',
        },
        'inbound-backlog': {
          label: 'One peer writes gossip faster than the node verifies it',
          predicts: 'the CPU is near 100%, and the inbox grows along with memory.',
        },
        'outbound-backlog': {
          label: 'One peer reads gossip more slowly than the node queues it',
          predicts: 'outbound traffic falls behind inbound traffic, and a queue grows along with memory.',
        },
        'oversized-messages': {
          label: "One peer's huge batches are copied into every send queue",
          predicts: "one peer's traffic jumps just before each kill, although its message rate doesn't.",
        },
        'subscription-flood': {
          label: "One peer's subscriptions pile up and never expire",
          predicts: "memory grows only while that peer's message rate is high.",
        },
      },
    },
    peer: {
      task: 'cause',
      kind: 'node',
      text: 'Which peer triggers the problem?',
      evidence: 'select the affected node, and find the peer that stands out before every kill.',
    },
  },
  postmortem: {
    title: 'Lighthouse, November 2023',
    paragraphs: [
      'On November 9, 2023, the Lighthouse team reported that its Ethereum client was running out of memory on ' +
        'some mainnet machines. They believed that the cause was outgoing GossipSub messages piling up in the send ' +
        'queues. An issue from February 2022 had already warned that a slow uplink could make those queues ' +
        'enormous, although its concern was late messages.',
      'The plan had three parts: stop copying messages, prioritize them by kind, and drop them when a queue is ' +
        'full. Version 4.6.0 shipped the fix in January 2024, by switching to a fork of rust-libp2p with bounded ' +
        "queues, and it also penalized peers that couldn't keep up. A later patch discards stale messages sooner, and " +
        'rust-libp2p has since adopted backpressure too.',
      'This lab is a model. Its sizes and rates are invented, one message stands for a whole batch, and a single slow peer ' +
        'triggers the problem, which is our simplification.',
    ],
    sources: [
      { title: 'The tracking issue, sigp/lighthouse#4918', url: 'https://github.com/sigp/lighthouse/issues/4918' },
      { title: 'The early warning, sigp/lighthouse#2989', url: 'https://github.com/sigp/lighthouse/issues/2989' },
      { title: 'The patch, sigp/rust-libp2p#549', url: 'https://github.com/sigp/rust-libp2p/pull/549' },
      { title: 'Switching to the fork, sigp/lighthouse#4999', url: 'https://github.com/sigp/lighthouse/pull/4999' },
      { title: 'Dropping stale messages, sigp/lighthouse#5175', url: 'https://github.com/sigp/lighthouse/pull/5175' },
      { title: 'Backpressure in rust-libp2p, #5595', url: 'https://github.com/libp2p/rust-libp2p/pull/5595' },
    ],
  },
  build: buildNetwork,
})
