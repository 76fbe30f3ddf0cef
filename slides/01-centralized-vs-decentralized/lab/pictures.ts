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
} from '@peerlab/ui/pictures'
import { defineAsyncComponent } from 'vue'

const peers = 6
const pieces = 12

const complete = (run: PictureRun): string => outOf(run.metric('complete'), peers, 'peers')
const served = (run: PictureRun): number =>
  range(peers, 1).filter((node) =>
    run.packets('piece', 0).some(({ to, message }) => to === node && message['piece'] === node),
  ).length
const banned = (run: PictureRun): number => run.reports('banned').length
const perPiece = (run: PictureRun): number => run.metric('messages') / run.reports('piece').length
const sentToRestarted = (run: PictureRun): number => run.packets('piece').filter(({ to }) => to === 1).length

const received: PictureColumn = { value: 'received', label: 'pieces received' }
const time: PictureColumn = { value: 'time', label: 'download time', tone: 'second', missing: 'never' }
const describeSpeed = (run: PictureRun): string =>
  Number.isNaN(run.metric('time'))
    ? `Only ${complete(run)} finish the download.`
    : 'The last peer [finishes after {time}](second), and a server alone would need {serverTime}.'

export const pictures: LabPictures = {
  '00-hello': {
    seed: 1,
    parameters: { size: 6 },
    maxEvents: 1000,
    goals: { answers: exactly(5) },
    view: defineAsyncComponent(() => import('./GreetingRing.vue')),
    caption(run) {
      const count = run.packets('welcome', 1).length
      return `Node 1 gets one hello, and [sends ${plural(count, 'welcome')}](${count === 1 ? 'good' : 'bad'}).`
    },
    columns: [{ value: 'answers', max: 5 }],
    results: { title: (run) => `The greeter hears from ${run.metric('answers')} of 5 nodes` },
  },
  '01-download': {
    minHeight: 210,
    seed: 1,
    parameters: {
      size: peers + 1,
      pieces,
      pieceLength: 1,
      serverUpload: 8,
      peerUpload: 2,
      neighbors: 3,
      timeout: 4000,
      duration: 60_000,
    },
    maxEvents: 10_000,
    view: 'pieces',
    settings: 'No loss',
    controls: ['loss', 'serverLeaves'],
    values: { served, banned, perPiece, sentToRestarted },
    goals: { received: exactly(1), served: exactly(peers), banned: atLeast(1) },
    caption: (run) => `${complete(run)} get the whole file.`,
    columns: [received, time],
    tasks: {
      serve: {
        actions: range(peers, 1).map((node) => inject(1, node, 0, { type: 'request', piece: node })),
        parameters: { duration: 1500 },
        controls: [],
        caption: (run) =>
          `The test requests one piece for each peer, and your server sends ${outOf(served(run), peers)}.`,
        columns: [{ value: 'served', label: 'requests served', max: peers }],
      },
      verify: {
        parameters: { liars: 0.3 },
        caption: (run) =>
          `Malicious peers corrupt what they send, and the nodes report [${plural(banned(run), 'ban')}](banned).`,
        columns: [{ value: 'banned', label: 'bans' }],
      },
      retry: {
        parameters: { loss: 0.1 },
        settings: '10% loss',
        caption: (run) => `With {loss} of packets lost, ${complete(run)} get the whole file.`,
      },
      failover: {
        parameters: { serverLeaves: true, duration: 12_000 },
        controls: ['loss'],
        caption: (run) =>
          `The server leaves once it has sent every piece. Within 12 s, ${complete(run)} get the whole file.`,
      },
      'bad-input': malformedScene(500, 2, 1, [
        { type: 'noise' },
        { type: 'request', piece: 2.5 },
        { type: 'request', piece: pieces },
      ]),
      speed: {
        parameters: { pieces: 24, pieceLength: 4, serverUpload: 16, peerUpload: 4, timeout: 10_000 },
        caption: describeSpeed,
      },
      restart: {
        seed: 3,
        actions: [...crash(3500, [1]), ...restart(3600, [1])],
        caption: (run) =>
          `Node 1 restarts during its download. For a file of ${pieces} pieces, it’s [sent ${sentToRestarted(run)}](special).`,
        columns: [received, { value: 'sentToRestarted', label: 'sent to node 1', tone: 'special' }],
      },
      cost: {
        caption: (run) => `${complete(run)} get the whole file, with [{messages} packets](special) in all.`,
        columns: [received, { value: 'perPiece', label: 'packets per piece', tone: 'special' }],
      },
    },
    results: {
      title: (run) => `Your swarm gets the file to ${run.metric('complete')} of ${peers} peers`,
      caption: () => 'The server sends [{fromServer} of the pieces](special).',
      columns: [
        { ...time, label: 'Download time', note: 'for the last peer' },
        { value: 'fromServer', label: 'Sent by the server', note: 'of all pieces' },
        { value: 'perPiece', label: 'Packets per piece', note: 'in this run' },
      ],
    },
  },
  '01-download-challenge': {
    seed: 1,
    parameters: {
      size: peers + 1,
      pieces: 32,
      pieceLength: 1,
      serverUpload: 64,
      peerUpload: 32,
      neighbors: 4,
      latency: 300,
      loss: 0.25,
      timeout: 1000,
      duration: 60_000,
    },
    // A challenge invents its own messages, so only the network view can draw it.
    view: 'network',
    goals: { received: exactly(1) },
    caption: (run) => `With {loss} of packets lost, ${complete(run)} get the whole file.`,
    columns: [received, time],
  },
}
