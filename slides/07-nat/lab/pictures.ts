import { act, inject } from '@peerlab/engine/judging'
import {
  atLeast,
  atMost,
  exactly,
  outOf,
  range,
  type Actions,
  type LabPictures,
  type PictureColumn,
  type PictureRun,
} from '@peerlab/ui/pictures'
import { fieldsOf, itemsOf } from '../../../recording/transcript.ts'
import { peerAt, peers, portOf } from '../views/nat-snapshot.ts'

const { alice, bob } = peers
const stranger = 5
const minWidth = 840

const peersThatReport = (run: PictureRun, event: string): number =>
  [alice, bob].filter((node) => run.reports(event, node).length > 0).length
const direct = (run: PictureRun): number => peersThatReport(run, 'direct')
const heard = (run: PictureRun): number =>
  [alice, bob].filter((node) => run.reports('heard', node).some(({ detail }) => detail['way'] === 'direct')).length
const relayed = (run: PictureRun): number => peersThatReport(run, 'relayed')
const firstProbe = (run: PictureRun, node: number): number => run.packets('probe', node)[0]?.time ?? NaN
const skew = (run: PictureRun): number => Math.abs(firstProbe(run, alice) - firstProbe(run, bob))
const strayReplies = (run: PictureRun): number =>
  run.packets('probe-reply', alice).filter(({ to }) => to === stranger).length

function describeOffer(run: PictureRun): string {
  const offer = run
    .packets('circuit-data', bob)
    .map(({ message }) => fieldsOf(message['message']))
    .find(({ type }) => type === 'punch-connect')
  if (offer === undefined) return 'Alice dials Bob through the relay, but Bob [sends no punch-connect](bad).'
  const addresses = itemsOf(offer['addresses'])
  if (addresses.length === 0) return 'Bob sends a punch-connect [without an address](bad).'
  const isPublic = run.reports('reserved', bob).some(({ detail }) => addresses.includes(detail['observed']))
  // An address doesn't encode its port, so read it from Bob's first NAT mapping, which leads to the relay.
  const mapping = peerAt(run.recording, bob, run.time)?.table[0]
  if (!isPublic || mapping === undefined) return 'Bob sends a punch-connect [without his public address](bad).'
  return `Through the relay, Bob tells Alice to reach him [on port ${portOf(mapping.outside)}](good).`
}

const describeDirect = (run: PictureRun): string => `${outOf(direct(run), 2, 'peers')} connect directly`
const bothSay = (time: number): Actions => [alice, bob].map((node) => act(time, 'say', { node }))
const directColumn: PictureColumn = { value: 'direct', label: 'peers connected', max: 2 }
const heardColumn: PictureColumn = { value: 'heard', label: 'delivered directly', max: 2 }

export const pictures: LabPictures = {
  '07-nat': {
    minHeight: 220,
    seed: 7,
    parameters: { ports: 'random', connectAt: 200, duration: 2000 },
    maxEvents: 8000,
    view: 'nat',
    viewProps: { topic: 'connection', minWidth },
    values: { direct, heard, relayed, skew, strayReplies },
    goals: {
      direct: exactly(2),
      heard: exactly(2),
      relayed: exactly(2),
      skew: atMost(20),
      strayReplies: exactly(0),
      carried: atLeast(1),
    },
    caption: (run) => `Starting from the relay, ${describeDirect(run)}.`,
    columns: [directColumn, { value: 'time', label: 'time to connect', tone: 'second', missing: 'never' }],
    tasks: {
      endpoint: { parameters: { duration: 450 }, caption: describeOffer, columns: [{ value: 'carried' }] },
      moment: {
        caption: (run) =>
          Number.isNaN(skew(run))
            ? 'At least one peer [never sends a probe](bad).'
            : 'Alice and Bob send their first probes [{skew} apart](skew).',
        columns: [{ value: 'skew', label: 'between the first probes', unit: 'ms' }],
      },
      punch: { settings: 'NAT types', controls: ['alice', 'bob'] },
      matrix: {
        parameters: { alice: 'EI-AD', bob: 'APD-APD' },
        caption: (run) => `Bob’s NAT uses a new port for Alice, and ${describeDirect(run)}.`,
      },
      fallback: {
        parameters: { bob: 'APD-APD', duration: 20_000 },
        actions: bothSay(18_000),
        caption: (run) =>
          `These NATs block a direct path. In the end, ${outOf(relayed(run), 2, 'peers')} fall back to the relay.`,
        columns: [
          { value: 'relayed', label: 'peers that fall back', max: 2 },
          { value: 'attempts', tone: 'second' },
        ],
      },
      loss: {
        parameters: { relayLoses: 1, duration: 3000 },
        caption: (run) => `The relay loses the first message. Within 3 s, ${describeDirect(run)}.`,
      },
      strangers: {
        parameters: { alice: 'EI-EI' },
        viewProps: { topic: 'strangers', minWidth },
        actions: range(3).map((token) => inject(1200 + 10 * token, stranger, alice, { type: 'probe', token })),
        caption: () =>
          `A stranger sends 3 probes with guessed tokens, and Alice [answers {strayReplies}](strayReplies).`,
        columns: [directColumn, { value: 'strayReplies', label: 'replies to the stranger', max: 3 }],
      },
      'keep-alive': {
        parameters: { alice: 'EI-AD', bob: 'APD-APD', mappingLifetime: 20_000, duration: 51_000 },
        actions: bothSay(50_000),
        caption: (run) =>
          `Idle mappings expire in 20 s. After 50 s, each peer sends a message, and ${outOf(heard(run), 2)} arrive directly.`,
        columns: [heardColumn],
      },
      cost: {
        parameters: { duration: 61_000 },
        caption: (run) =>
          `In one minute, ${describeDirect(run)}, and the circuit [${run.packets('circuit-close').length > 0 ? 'is closed](good)' : 'stays open](bad)'}.`,
        columns: [directColumn, { value: 'messages', label: 'packets from all hosts', tone: 'special' }],
      },
    },
    results: {
      title: (run) => (direct(run) === 2 ? 'Your peers punch through both NATs' : 'Your peers still need the relay'),
      columns: [
        { value: 'time', label: 'Time to connect', note: 'after the circuit opens', missing: 'never' },
        { value: 'carried', label: 'Packets relayed', note: 'in this run' },
      ],
    },
  },
}
