import { inject, plural } from '@peerlab/engine/judging'
import {
  atLeast,
  crash,
  exactly,
  malformedScene,
  outOf,
  range,
  restart,
  type LabPictures,
  type PictureColumn,
  type PictureRun,
  type Scene,
} from '@peerlab/ui/pictures'
import { defineAsyncComponent } from 'vue'
import { connectionsAt, type Connection } from '../views/connections.ts'
import { dialers, hasReplied, listener } from './handshakes.ts'

const nodes = range(9, 1)
const crashed = [3, 6]

const connections = ({ recording, time }: PictureRun): Connection[] => connectionsAt(recording, time)
const peersOf = (run: PictureRun, node: number): number => run.recording.connected?.at(node, run.time).length ?? 0
const joined = (run: PictureRun, among = nodes): number => among.filter((node) => peersOf(run, node) > 0).length
const links = (run: PictureRun): number =>
  connections(run).filter(({ from, to, isMutual }) => isMutual && from > 0 && to > 0).length
const stale = (run: PictureRun): number => connections(run).filter(({ to }) => crashed.includes(to)).length
const refused = (run: PictureRun): number => run.packets('full', 1).length
const welcomed = (run: PictureRun): number => dialers.filter((node) => hasReplied(run, node, 'welcome')).length
const closed = (run: PictureRun): number => dialers.filter((node) => hasReplied(run, node, 'bye')).length
const inboundSlots = (run: PictureRun): number => Math.min(dialers.length, Number(run.parameter('limit')))
const deadDials = (run: PictureRun): number =>
  run.packets('hello').filter(({ time, to }) => time > 4000 && crashed.includes(to)).length
const fakeDials = (run: PictureRun): number => run.packets('hello').filter(({ to }) => to < 0).length

const joinedColumn: PictureColumn = { value: 'joined', label: 'nodes with a peer', max: nodes.length }
const linksColumn: PictureColumn = { value: 'links', label: 'peer connections' }
const linksAnd = (value: string, label: string): PictureColumn[] => [linksColumn, { value, label, tone: 'special' }]

const handshakeView = defineAsyncComponent(() => import('./HandshakeReplies.vue'))

/** The test sends one node a message in the name of four others. `expected` gives the reply to each, in order of arrival. */
function handshakeScene(type: string, expected: (run: PictureRun, index: number) => string): Partial<Scene> {
  return {
    view: handshakeView,
    viewProps: { type, expected },
    actions: [...crash(1, dialers), ...dialers.map((node, i) => inject(200 * (i + 1), node, listener, { type }))],
  }
}

export const pictures: LabPictures = {
  '02-discovery': {
    seed: 1,
    parameters: { size: nodes.length + 1, target: 3, joining: 3000, jitter: 0, silence: 90_000, duration: 14_000 },
    maxEvents: 10_000,
    view: 'connections',
    settings: 'Target 3',
    controls: ['target', 'loss'],
    values: { joined, links, closed, stale, refused, welcomed, deadDials, fakeDials },
    goals: {
      joined: exactly(nodes.length),
      links: atLeast(nodes.length - 1),
      welcomed: exactly(dialers.length),
      closed: exactly(dialers.length),
      stale: exactly(0),
      fakeDials: exactly(0),
    },
    caption: (run) =>
      `${outOf(joined(run), nodes.length, 'nodes')} have a peer, and they open [${plural(links(run), 'connection')}](links) to each other.`,
    columns: [joinedColumn, linksColumn],
    tasks: {
      welcome: {
        parameters: { joining: 0, target: 0, duration: 1000 },
        ...handshakeScene('hello', () => 'welcome'),
        controls: [],
        caption: (run) =>
          `The test dials node 1 on behalf of four others, and it welcomes ${outOf(welcomed(run), dialers.length)}.`,
        columns: [{ value: 'welcomed', max: dialers.length }],
      },
      enter: {
        parameters: { target: 1 },
        settings: 'Target 1',
        caption: (run) =>
          `Starting from the bootnode’s address, ${outOf(joined(run), nodes.length, 'nodes')} get a connection.`,
        columns: [joinedColumn],
      },
      dead: {
        parameters: { target: 6, joining: 6000, duration: 30_000 },
        settings: 'Target 6',
        // Noticing that a connected peer has crashed is a later task.
        viewProps: { toleratesStale: true },
        actions: crash(4000, crashed),
        caption: (run) =>
          `Two nodes crash, and the others go on to [dial them ${plural(deadDials(run), 'time')}](special).`,
        columns: linksAnd('deadDials', 'dials to dead nodes'),
      },
      slow: {
        parameters: { joining: 0, target: 0, duration: 1000 },
        ...handshakeScene('welcome', () => 'bye'),
        controls: [],
        caption: (run) =>
          `Node 1 gets four welcomes with no dial pending, and closes ${outOf(closed(run), dialers.length)} with a bye.`,
        columns: [{ value: 'closed', max: dialers.length }],
      },
      limits: {
        goals: { welcomed: exactly(inboundSlots), refused: exactly((run) => dialers.length - inboundSlots(run)) },
        parameters: { joining: 0, target: 0, limit: 2, duration: 1000 },
        ...handshakeScene('hello', (run, index) => (index < inboundSlots(run) ? 'welcome' : 'full')),
        settings: 'Limit 2',
        controls: ['limit'],
        caption: () =>
          'Four peers dial node 1, whose inbound limit is {limit}. It [welcomes {welcomed}](welcomed) and [refuses {refused}](refused).',
        columns: [
          { value: 'welcomed', max: dialers.length },
          { value: 'refused', max: dialers.length },
        ],
      },
      'bad-input': malformedScene(4000, 0, 1, [
        { type: 'noise' },
        { type: 'peers', peers: [-1] },
        { type: 'full', peers: [2.5] },
      ]),
      hearsay: {
        parameters: { joining: 0, duration: 8000 },
        actions: nodes.slice(1).map((node) => inject(10, 1, node, { type: 'full', peers: range(8, 1000) })),
        caption: (run) =>
          `The test sends fake addresses that no node asked for, and the nodes [dial them ${plural(fakeDials(run), 'time')}](fakeDials).`,
        columns: linksAnd('fakeDials', 'fake addresses dialed'),
      },
      silence: {
        parameters: { silence: 6000, duration: 20_000 },
        actions: crash(7000, crashed),
        caption: (run) =>
          `Two nodes crash. After 13 s, the others [keep ${plural(stale(run), 'connection')}](stale) to them.`,
        columns: linksAnd('stale', 'to crashed nodes'),
      },
      restart: {
        viewProps: { toleratesStale: true },
        parameters: { silence: 6000, duration: 20_000 },
        actions: [...crash(7000, [0, ...crashed]), ...restart(16_000, crashed)],
        caption: (run) =>
          `Nodes 3 and 6 restart while the bootnode is down, and ${outOf(joined(run, crashed), 2)} rejoin.`,
      },
      cost: {
        caption: (run) =>
          `The nodes open [${plural(links(run), 'connection')}](links) to each other, with [{messages} packets](special) in all.`,
        columns: linksAnd('messages', 'packets'),
      },
    },
    results: {
      viewProps: { hidesBootnodeLinks: true },
      caption: (run) =>
        `Without counting the bootnode, the nodes have [${plural(links(run), 'connection')}](links) to each other.`,
      title: (run) => `One bootnode is enough to connect ${joined(run)} of ${nodes.length} nodes`,
      columns: [
        { value: 'outgoing', label: 'Outbound connections', note: 'per node, with a target of 3' },
        { value: 'messages', label: 'Packets', note: 'in 14 s' },
      ],
    },
  },
  '02-discovery-challenge': {
    seed: 1,
    parameters: { size: 13, joining: 3000, loss: 0.1, duration: 25_000 },
    actions: [...crash(10_000, [0]), ...crash(12_000, crashed)],
    view: 'beliefs',
    caption: () =>
      'The bootnode and two peers crash. In the end, [{deadEntries} of the known addresses](special) are dead.',
    columns: [
      { value: 'deadEntries', label: 'dead addresses', tone: 'special', missing: 'none' },
      { value: 'messages', label: 'packets' },
    ],
  },
}
