/** Every text of the player, in one place. */
export const strings = {
  play: 'Play',
  pause: 'Pause',
  stepBack: 'One event back',
  stepForward: 'One event forward',
  restart: 'To the start',
  timeline: 'Virtual time',
  speed: 'Speed',
  seed: 'seed',
  newSeed: 'Another seed',
  more: 'More',
  close: 'Close',
  copyLink: 'Copy link',
  copyEmbedCode: 'Copy embed code',
  copied: 'Copied',
  copyManually: 'Your browser blocked the clipboard. Copy this text instead:',
  loading: 'The demo is loading …',
  working: (events: number) =>
    `Computing: ${events === 0 ? 'setting up the network' : `${events.toLocaleString('en')} events so far`}`,
  stop: 'Stop',
  stopped: 'It was stopped before its end.',
  problem: 'This demo could not run',
  tryAgain: 'Try again',
  notLoaded: "Part of the demo couldn't be loaded. If the site was updated, reloading the page will fix it.",
  reload: 'Reload the page',
  showRecorded: 'Show the recorded run',
  isRecorded: 'Recorded run',
  repairLab: (lab: string) =>
    `Fix the file and save it: then it runs again. In a terminal, npx peerlab lab watch ${lab} shows where it fails.`,
  judgeLab: (lab: string) => `In a terminal, npx peerlab lab watch ${lab} shows where it fails.`,
  formula: 'formula',
  of: (part: number, whole: number) => `${part.toLocaleString('en')} of ${whole.toLocaleString('en')}`,
  nodeLabel: (node: number, state: string) => `node ${node}: ${state}`,
  network:
    'The network. Arrow keys choose a node, Enter acts on it, Delete crashes or restarts it, question mark explains it.',
  status: (time: string, measure: string, value: string, packets: string) =>
    `At ${time}, ${measure}: ${value}. ${packets}.`,
  packetsInFlight: (count: number) => `${count} ${count === 1 ? 'packet' : 'packets'} on the way`,
  aggregated: (perCell: number) => `one square stands for about ${perCell} nodes`,
  thinned: (oneOf: number) => `one of ${oneOf} packets is drawn`,
  whyNode: (node: number) => `Why? node ${node}`,
  whyPacket: (from: number, to: number) => `Why? the message from ${from} to ${to}`,
  enlarge: 'Enlarge the picture',
  views: {
    label: 'Picture',
    network: 'network',
    world: 'map',
    sequence: 'sequence',
    streams: 'streams',
    load: 'load',
    swarm: 'time',
    beliefs: 'beliefs',
  },
  beliefs: {
    keys: 'What nodes believe, next to the truth. Left and right arrow choose a node, question mark explains it.',
    believes: (node: number, count: number) => `Node ${node} believes: ${count} peers`,
    truth: (wrong: number) => `In truth: ${wrong} false`,
    everybody: 'What all honest nodes know: true above the line, false below',
    nobody: 'No node has said yet which peers it knows.',
  },
  upgrade: {
    dialer: 'dialer',
    listener: 'listener',
    layers: { application: 'data' } as { readonly [layer: string]: string },
    open: 'the router reads it',
    sealed: 'sealed',
    roundTrip: (number: number) => `${number} RTT`,
    firstByte: (trips: number) => `${trips} round ${trips === 1 ? 'trip' : 'trips'}, then data`,
    noByte: 'no data yet',
    lose: (name: string) => `Lose the next packet of the ${name}`,
    label: (time: string, parts: readonly string[]) =>
      `The flights of two connections at ${time}. ${parts.join('; ')}.`,
  },
  streams: {
    lose: 'lose the next frame of both',
    delivered: 'the application has it',
    waiting: 'waits in the buffer',
    lost: 'lost',
    lane: (stream: number) => `stream ${stream}`,
    label: (time: string, parts: readonly string[]) => `Frames over two connections at ${time}. ${parts.join('; ')}.`,
  },
  loadOfNodes: 'gray disc: messages that a node receives',
  distribution: {
    server: 'a server alone',
    swarm: 'a swarm, at best',
    same: 'a server alone, and the swarm as well',
    peers: (count: number) => `${count} peers`,
    label: (
      times: { readonly server: number; readonly swarm: number },
      run: { readonly peers: number; readonly seconds: number } | undefined,
    ) =>
      [
        'Time until every peer has the file, by number of peers.',
        `For 30 peers a server alone needs ${Math.round(times.server)} s, a swarm at least ${Math.round(times.swarm)} s.`,
        ...(run === undefined ? [] : [`The run with ${run.peers} peers took ${run.seconds} s.`]),
      ].join(' '),
  },
  pieces: {
    label: 'What each peer has of the file: from the server, and from other peers.',
    fromServer: 'from the server',
    fromPeers: 'from other peers',
  },
  whatItKnows: 'what it knows',
  lostOnTheWay: 'lost on the way',
  sequence: 'Messages between nodes, time runs down. Choose one to ask why it was sent and what happened to it.',
  neverReached: '–',
  tabs: { controls: 'All controls', log: 'Events', sequence: 'Messages', table: 'Numbers', legend: 'Legend' },
  numbers: {
    measures: 'Measures',
    measure: 'measure',
    now: 'now',
    atEnd: 'at the end',
    curve: 'The chart',
    time: 'time',
  },
  logHead: ['time', 'node', 'what'],
  noEvents: 'Nothing has happened yet.',
  divergence: (time: string) => `first difference at ${time}`,
  noDivergence: 'no difference so far',
  differsVersion: (theirs: string, ours: string) =>
    `The link was made with version ${theirs}, this is ${ours}: the run may differ`,
  differsCode: 'The link was made with another version of the lab file: the run may differ',
  differs: 'This run does not match the link: the link was cut off or changed',
  playground: 'Playground',
  scenario: 'Scenario',
  pasteLink: 'Paste a link to a run',
  open: 'Open',
  readingTrace: 'Reading the trace …',
  unreadableTrace: (why: string) => `${why}. Drop JSON or protobuf trace files from go-libp2p-pubsub.`,
  unreadableLink: (why: string) =>
    `The link cannot be read: ${why}. Copy all of it again, fix it above, or choose a scenario.`,
  labChanged: 'your file changed: running it again',
} as const

/** Virtual time for people, as the clock of the bar shows it: seconds with three decimals, then hours, and days from two on. */
export function clock(millis: number): string {
  if (millis >= 172_800_000) return `${(millis / 86_400_000).toFixed(2)} days`
  if (millis >= 3_600_000) return `${(millis / 3_600_000).toFixed(2)} h`
  return `${(millis / 1000).toFixed(3)} s`
}

/** A measure's value in its unit, short enough for a big number. */
export function inUnit(value: number | null, unit: string): string {
  if (value === null) return strings.neverReached
  if (unit === 'share') return `${Math.round(100 * value)} %`
  if (unit === 'ms') return value >= 1000 ? `${(value / 1000).toFixed(2)} s` : `${Math.round(value)} ms`
  return Number.isInteger(value) ? value.toLocaleString('en') : value.toFixed(value < 10 ? 2 : 1)
}
