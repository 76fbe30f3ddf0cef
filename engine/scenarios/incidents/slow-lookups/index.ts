import { defineIncident } from '../define-incident.ts'
import { machinePanels } from '../machine-panels.ts'
import { DhtGateway } from './dht-gateway.ts'
import { buildNetwork, clouds, durationMs, versions, wire } from './network.ts'

export const slowLookups = defineIncident({
  id: 'slow-lookups',
  title: 'Incident: lookups slow down',
  summary: 'Two gateways look up content in a DHT for their users. Partway through, lookups start taking seconds.',
  durationMs,
  stepMs: 4000,
  drills: ['drill-1', 'drill-2'],
  original: DhtGateway,
  accepts: wire.has,
  payloadBytes: ({ type }) => (type === 'found' ? 1500 : 0),
  messages: [
    { type: 'get', label: 'get', tone: 'special' },
    { type: 'find', label: 'find', tone: 'good' },
    { type: 'found', label: 'found', tone: 'second' },
    { type: 'ping', label: 'ping', tone: 'idle' },
  ],
  measures: [
    { name: 'slowLookups', unit: 'share', of: 'lookups', label: 'recent lookups that failed or took over 1 s' },
    { name: 'queries', unit: 'queries', label: 'queries per recent lookup' },
    { name: 'meanTime', unit: 'ms', label: 'mean lookup time' },
    { name: 'requests', unit: 'requests', label: 'requests of any type per lookup' },
  ],
  panels: {
    'lookup-time': {
      title: 'Lookup time',
      description: "The time from a user's request until the gateway returns the provider.",
      unit: 'ms',
      aggregate: 'percentiles',
      threshold: { value: 2000, label: 'alert' },
    },
    lookups: {
      title: 'Lookups started',
      description: 'The requests that each gateway receives from users.',
      unit: 'lookups/s',
      aggregate: 'rate',
    },
    success: {
      title: 'Lookup success',
      description: 'The share of finished lookups that returned the provider.',
      unit: 'ratio',
      legend: 'min',
      aggregate: 'mean',
    },
    peers: machinePanels.peers,
    'response-time': {
      title: 'Query response time',
      description: 'The time from a find request until its response, for the responses that arrived.',
      unit: 'ms',
      aggregate: 'percentiles',
    },
    answered: {
      title: 'Requests answered',
      description: 'The share of requests to servers that got a response, by type.',
      unit: 'ratio',
      legend: 'min',
      aggregate: 'mean',
    },
    'timeouts-by-version': {
      title: 'Timeouts by server version',
      description: 'The requests that got no response, by the software version of the server.',
      unit: 'count',
      aggregate: 'sum',
    },
    'timeouts-by-cloud': {
      title: 'Timeouts by cloud',
      description: 'The requests that got no response, by the cloud that hosts the server.',
      unit: 'count',
      aggregate: 'sum',
    },
    queries: {
      title: 'Queries per lookup',
      description: 'The mean number of find requests that a successful lookup took.',
      unit: 'count',
      aggregate: 'mean',
    },
    cpu: machinePanels.cpu,
    inbox: machinePanels.inbox,
    memory: machinePanels.memory,
    requests: {
      title: 'Requests sent',
      description: 'The requests that the gateways send to servers, by type.',
      unit: 'requests/s',
      aggregate: 'rate',
    },
  },
  alert: {
    title: 'Lookups are slow',
    summary: 'The 99th percentile of the lookup time has been above 2 s for 8 s.',
    panel: 'lookup-time',
    above: 2000,
    steps: 2,
  },
  questions: {
    since: {
      task: 'triage',
      kind: 'number',
      tolerance: 4,
      unit: 's',
      text: 'At what second does the lasting trouble start, give or take 4 s?',
      evidence:
        'the graphs lag behind the event, so use the debug lines in the log. Skip any early blip that goes away.',
    },
    group: {
      task: 'cause',
      kind: 'choice',
      text: 'Which label do all of the servers involved share?',
      evidence: 'Compare the panels that break the servers down by label.',
      options: Object.fromEntries(
        [...versions, ...clouds].map((label) => [
          label,
          { label, predicts: 'the other line in its panel stays at zero during the incident.' },
        ]),
      ),
    },
    cause: {
      task: 'cause',
      kind: 'choice',
      text: 'Why do lookups stay slow?',
      evidence: 'Check that against the last 30 s of the run, long after the trouble started.',
      options: {
        'black-hole': {
          label: 'Gateways keep using a route that drops packets',
          predicts: 'every type of request loses about the same share of its responses.',
        },
        'empty-replicas': {
          label: 'Gateways keep asking servers that have lost their records',
          predicts: 'lookups take more queries, while nearly every request gets a response.',
        },
        'false-evictions': {
          label: 'Gateways keep evicting servers that still work',
          predicts: 'pings go unanswered, and the routing table in the log shrinks.',
        },
        'half-alive': {
          label: 'Gateways keep asking servers that ignore queries',
          predicts: 'the routing table stays full, while only some types of request go unanswered.',
        },
        'retry-storm': {
          label: 'Users keep retrying slow lookups, which adds to the load',
          predicts: 'the lookup rate stays high, and the CPU or the inbox is full.',
        },
        'stale-entries': {
          label: 'Gateways keep asking servers that have crashed',
          predicts: 'the peer count falls and stays low.',
        },
        stragglers: {
          label: 'Gateways keep asking servers that respond slowly',
          predicts: 'the responses that do arrive take a second or more.',
        },
      },
    },
  },
  postmortem: {
    title: 'IPFS, early 2023',
    paragraphs: [
      'About 60% of the servers in the public IPFS DHT stopped answering queries. Their operators had misconfigured ' +
        'the resource manager that was new in Kubo 0.17, so the servers accepted connections and then closed them on ' +
        'the first request. Because they looked healthy, they stayed in routing tables, and queries to them timed ' +
        'out. Lookups still found their content, but at first they took about 25% longer.',
      'Doubling the number of parallel queries restored the latency in an experiment, but the team rejected that, ' +
        'partly because of the extra traffic. Kubo 0.18.1 shipped better defaults on January 30. The lasting fix was ' +
        'to send a peer a real DHT query, both before adding it to the routing table and when refreshing the table.',
      'This lab is a model. It has a ring of 15 known servers instead of Kademlia, and sends one query at a time. Real ' +
        'lookups sent up to 10 at once, which is why they suffered far less than these do.',
    ],
    sources: [
      { title: 'The post-mortem on the IPFS blog', url: 'https://blog.ipfs.tech/2023-ipfs-unresponsive-nodes/' },
      {
        title: 'The check on refresh, libp2p/go-libp2p-kad-dht#810',
        url: 'https://github.com/libp2p/go-libp2p-kad-dht/pull/810',
      },
      {
        title: 'The check on insertion, libp2p/go-libp2p-kad-dht#820',
        url: 'https://github.com/libp2p/go-libp2p-kad-dht/pull/820',
      },
    ],
  },
  build: buildNetwork,
})
