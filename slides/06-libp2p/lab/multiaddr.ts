import type { Data } from '@peerlab/engine'
import {
  decodeMultiaddr,
  decodeVarint,
  encodeMultiaddr,
  encodeVarint,
  multiaddrOf,
  parseMultiaddr,
} from '@peerlab/engine/protocols'
import type { DialerInspection } from '@peerlab/engine/scenarios'
import { atLeast, callsScene, outOf, type ExampleCall, type LabPicture, type PictureRun } from '@peerlab/ui/pictures'
import { defineAsyncComponent } from 'vue'
import { fieldsOf, itemsOf } from '../../../recording/transcript.ts'
import { formatParts, textOf } from './address-parts.ts'

const addresses = ['/ip4/1.2.3.4/tcp/80', '/udp/443/quic-v1', '/dns4/a.io/tcp/80/ws']
const figure = defineAsyncComponent(() => import('./AddressParts.vue'))

function example(label: string, call: ExampleCall['call'], expected: unknown): ExampleCall {
  return { label, call, expected: formatParts(expected), format: formatParts }
}
const parses = (text: string): ExampleCall => example(text, ['parseMultiaddr', text], parseMultiaddr(text))
const decodes = (bytes: Uint8Array): ExampleCall =>
  example(formatParts(bytes), ['decodeMultiaddr', bytes], decodeMultiaddr(bytes))
const bytesOf = (text: string): Uint8Array => encodeMultiaddr(multiaddrOf(text))
const encodes = (text: string): ExampleCall =>
  example(text, ['encodeMultiaddr', multiaddrOf(text).map((part) => ({ ...part }))], bytesOf(text))

const plan = (transport: string, kind = 'ip4', target = ''): Data => ({
  host: { kind, value: kind === 'ip4' ? '1.2.3.4' : 'a.io' },
  transport,
  port: 443,
  peer: 'Bob',
  target,
})
const plans = [plan('tcp', 'ip4', 'Dave'), plan('wss', 'dns4'), plan('tcp'), plan('quic-v1')]

function ranks(label: string, dialer: object, expected: string): ExampleCall {
  return {
    label,
    expected,
    call: ['rankDials', plans, { transports: ['tcp', 'quic-v1', 'wss'], asksNames: true, circuits: true, ...dialer }],
    format: (ranked) =>
      itemsOf(ranked)
        .map(fieldsOf)
        .map(({ transport, target }) => (target ? 'relay' : textOf(transport)))
        .join(', ') || 'no dials',
  }
}

/** The dials that correct code connects. */
const routes = ({ recording, time }: PictureRun): DialerInspection['dials'] =>
  recording.data.inspections
    .flatMap(({ node }) => (recording.inspectionAt(node, time) as DialerInspection).dials)
    .filter(({ expected }) => expected)
const working = (run: PictureRun): number => routes(run).filter(({ connected }) => connected).length

export const multiaddr: LabPicture = {
  seed: 7,
  maxEvents: 5000,
  view: 'routes',
  viewProps: { isCompact: true },
  minHeight: 315,
  goals: { through: atLeast((run) => routes(run).length) },
  caption: (run) => `The dialers connect on ${outOf(working(run), routes(run).length, 'usable routes')}.`,
  columns: [{ value: 'through', label: 'dials that connect' }],
  intro: {
    until: 0,
    caption: () => 'Five dialers are about to try Bob, who has a public address, and Dave, who is behind a NAT.',
  },
  tasks: {
    parse: callsScene((score) => `Your parser splits ${score} addresses correctly.`, addresses.map(parses), {
      heading: 'text',
      figure,
    }),
    varint: callsScene(
      (score) => `Your code converts ${score} varints correctly.`,
      [
        ...[6, 128, 421].map((value) => example(`encode ${value}`, ['encodeVarint', value], encodeVarint(value))),
        ...[127, 273]
          .map((value) => encodeVarint(value))
          .map((bytes) => example(`decode ${formatParts(bytes)}`, ['decodeVarint', bytes, 0], decodeVarint(bytes, 0))),
      ],
      { heading: 'call', figure },
    ),
    encode: callsScene((score) => `Your code encodes ${score} addresses correctly.`, addresses.map(encodes), {
      heading: 'address',
      figure,
    }),
    decode: callsScene(
      (score) => `Your code decodes ${score} addresses correctly.`,
      addresses.map(bytesOf).map(decodes),
      { heading: 'bytes', figure },
    ),
    dial: {
      minHeight: 250,
      goals: { through: atLeast(1) },
      caption: (run) =>
        `Your dial plans connect on [${working(run)} of ${routes(run).length} routes](through). Secure WebSockets (WSS) and relays come in a later task.`,
    },
    'bad-text': callsScene(
      (score) => `Your parser locates the error in ${score} malformed addresses.`,
      ['ip4/1.2.3.4', '/ip4/1.2.3.4/smtp', '/ip4/1.2.3.4/tcp', '/ip4/1.2.3.4/tcp/70000'].map(parses),
      { heading: 'text', figure },
    ),
    'bad-bytes': callsScene(
      (score) => `Your decoder locates the error in ${score} malformed addresses.`,
      [
        [4, 1, 2],
        [0x86, 0, 0, 80],
        [6, 0, 0],
        [6, 0, 80, 0x7f],
      ].map((bytes) => decodes(Uint8Array.from(bytes))),
      { heading: 'bytes', figure },
    ),
    rank: callsScene(
      (score) => `Your code orders the dials like the built-in ranker for ${score} dialers.`,
      [
        ranks('has no DNS', { asksNames: false }, 'quic-v1, tcp, relay'),
        ranks('has only TCP', { transports: ['tcp'] }, 'tcp, relay'),
        ranks('has only TCP, and no relays', { transports: ['tcp'], circuits: false }, 'tcp'),
        ranks('is a browser', { transports: ['wss'] }, 'wss'),
      ],
      { heading: 'the dialer' },
    ),
  },
  results: {
    title: (run) => `Your code connects on ${working(run)} of ${routes(run).length} routes`,
    columns: [{ value: 'through', label: 'Dials that connect', note: 'from five kinds of dialer' }],
  },
}
