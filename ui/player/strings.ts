/** All of the player's UI text. */
export const strings = {
  play: 'Play',
  pause: 'Pause',
  stepBack: 'Previous event',
  stepForward: 'Next event',
  restart: 'Restart',
  timeline: 'Simulated time',
  speed: 'Speed',
  seed: 'seed',
  newSeed: 'New seed',
  more: 'More',
  moreOptions: 'More options',
  replay: 'Replay',
  resetDemo: 'Reset the demo',
  openInPlayground: 'Open in the playground to inspect or export',
  close: 'Close',
  copyLink: 'Copy link',
  copyEmbedCode: 'Copy embed code',
  copied: 'Copied',
  copyManually: 'Your browser blocked the clipboard. Copy this text instead:',
  loading: 'Loading the demo…',
  working: (events: number) =>
    `Simulating: ${events === 0 ? 'setting up the network' : `${events.toLocaleString('en')} events so far`}`,
  stop: 'Stop',
  stopped: 'The run was stopped before it finished.',
  problem: "This demo couldn't run",
  tryAgain: 'Try again',
  notLoaded: "Part of the demo couldn't be loaded. If the site was updated, reloading the page will fix it.",
  reload: 'Reload the page',
  showRecorded: 'Show the recorded run',
  isRecorded: 'Recorded run',
  repairLab: (lab: string) =>
    `Fix the file and save it to rerun the demo. For details, run "npx peerlab lab watch ${lab}" in a terminal.`,
  checkLab: (lab: string) => `For details, run "npx peerlab lab watch ${lab}" in a terminal.`,
  chooseOtherCode: 'This is a participant’s code. The presenter can choose other code under “Code to run”.',
  formula: 'formula',
  of: (part: number, total: number) => `${part.toLocaleString('en')} of ${total.toLocaleString('en')}`,
  nodeLabel: (node: number, state: string) => `node ${node}: ${state}`,
  selectingNetwork: 'Network graph. To inspect a node, click it or select it with the up and down arrow keys.',
  network:
    'Network graph. Use the arrow keys to select a node. Press Enter to trigger its action, Delete to crash or restart it, or question mark to inspect it.',
  status: (time: string, measure: string, value: string, packets: string) =>
    `At ${time}, ${measure}: ${value}. ${packets}.`,
  packetsInFlight: (count: number) => `${count} ${count === 1 ? 'packet' : 'packets'} in flight`,
  aggregated: (perCell: number) => `each square is about ${perCell} nodes`,
  thinned: (ratio: number) => `showing 1 in ${ratio} packets`,
  whyNode: (node: number) => `Inspecting node ${node}`,
  whyPacket: (from: number, to: number) => `Message from node ${from} to node ${to}`,
  enlarge: 'Enlarge the view',
  views: {
    label: 'View',
    network: 'network',
    world: 'map',
    sequence: 'sequence',
    streams: 'streams',
    load: 'load',
    swarm: 'time',
  },
  nodeState: 'node state',
  lostInTransit: 'lost in transit',
  sequence:
    'Sequence diagram of messages, with time running downward. Select a message to see why it was sent and what happened to it.',
  neverReached: '–',
  tabs: { controls: 'All controls', log: 'Events', sequence: 'Messages', table: 'Numbers', legend: 'Legend' },
  numbers: {
    measures: 'Metrics',
    measure: 'metric',
    now: 'now',
    atEnd: 'at the end',
    curve: 'Chart data',
    time: 'time',
  },
  logHead: ['time', 'node', 'event'],
  noEvents: 'No events yet.',
  divergence: (time: string) => `first difference at ${time}`,
  noDivergence: 'no difference so far',
  differsVersion: (linkVersion: string, currentVersion: string) =>
    `This link was created with version ${linkVersion}, but you're using ${currentVersion}, so the run may differ.`,
  differsCode: 'This link was created with a different version of the lab code, so the run may differ.',
  differs: "This run doesn't match the original. The link may have been truncated or edited.",
  playground: 'Playground',
  allSimulations: 'All simulations',
  otherSimulations: 'Other simulations',
  drawNetwork: 'Draw a network',
  pasteLink: 'Paste a link to a run',
  open: 'Open',
  readingTrace: 'Reading the trace…',
  unreadableTrace: (reason: string) => `${reason}. Use JSON or protobuf trace files written by go-libp2p-pubsub.`,
  unreadableLink: (reason: string) =>
    `Couldn't open the link: ${reason}. Copy the full link again, edit it above, or choose another simulation.`,
} as const

/**
 * Formats simulated time for the timeline: in seconds with three decimals, in hours from one hour, and in days from two
 * days.
 */
export function clock(millis: number): string {
  if (millis >= 172_800_000) return `${(millis / 86_400_000).toFixed(2)} days`
  if (millis >= 3_600_000) return `${(millis / 3_600_000).toFixed(2)} h`
  return `${(millis / 1000).toFixed(3)} s`
}

/** Formats a metric's value with its unit, compactly enough for a large readout. */
export function inUnit(value: number | null, unit: string): string {
  if (value === null) return strings.neverReached
  if (unit === 'share') return `${Math.round(100 * value)}%`
  if (unit === 'ms') return value >= 1000 ? `${(value / 1000).toFixed(2)} s` : `${Math.round(value)} ms`
  return Number.isInteger(value) ? value.toLocaleString('en') : value.toFixed(value < 10 ? 2 : 1)
}
