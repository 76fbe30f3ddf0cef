import { bytesToHex } from '@noble/hashes/utils.js'
import type { Random } from '@peerlab/engine'
import { plural, show } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { closes } from './pipe-rules.ts'
import { violation, type Expectation, type Part, type Script } from './script.ts'

const remote = wire.sampleRemote
const earlier = { protocols: ['/retired/1.0.0'], listenAddresses: [Uint8Array.of(4, 192, 0, 2, 1, 6, 0, 80)] }
const reading = { title: "only a whole answer with the peer's own key is stored", target: 'identify' }

export function identifyScripts(random: Random): Script[] {
  const { publicKey } = remote
  const protocols = [wire.protocolIds.ping, `/chat/${1 + random.integer(99)}.0.0`]
  const listenAddresses = [7, 8].map((host) => Uint8Array.of(4, 192, 0, 2, host, 6, 15, random.integer(256)))
  const entry = { protocols, listenAddresses }
  const whole = message('matching key, lists', { publicKey, ...entry, observedAddress: earlier.listenAddresses[0]! })
  const signedRecord = message('signed record', { signedRecord: wire.sampleBytes(0, 0, 130) })
  const otherKey = publicKey.with(-1, publicKey.at(-1)! ^ (1 + random.integer(255)))
  const lists = message('lists, no key', entry)
  return [
    reads([whole], stores(entry)),
    {
      ...reads([whole, signedRecord], stores(entry)),
      note: 'Only the first message has the key, because Go sends its signed record separately.',
    },
    reads(
      [message('protocols', { protocols }), message('key', { publicKey }), message('addresses', { listenAddresses })],
      stores(entry),
    ),
    reads([message('key, no lists', { publicKey })], stores({ protocols: [], listenAddresses: [] })),
    reads(
      [message('another key', { ...entry, publicKey: otherKey })],
      storesNothing("if the key isn't the one that the peer proved"),
    ),
    reads([lists], storesNothing('if the answer has no key')),
    reads([], storesNothing('if the answer is empty')),
    reads(
      [whole, { label: 'truncated message', bytes: signedRecord.bytes.slice(0, 9) }],
      storesNothing('if a message is truncated'),
    ),
    reads(
      [whole, { label: 'invalid protobuf', bytes: Uint8Array.of(2, 0x1a, 9) }],
      storesNothing('if a message is invalid'),
    ),
    reads([whole], storesNothing('if the stream is reset'), 'reset'),
    {
      ...reading,
      note: 'The answer and the FIN were both waiting when the handler first ran.',
      steps: [
        { send: [whole, signedRecord], end: 'close' },
        {
          command: { type: 'identify', earlier },
          expect: [stores(entry), closes('identify', 'whatever the answer was')],
        },
      ],
    },
  ]
}

export function answerScript(): Script {
  const expect = [answers, closes('answerIdentify', 'after its message')]
  return {
    title: 'the answer to identify is complete',
    target: 'answerIdentify',
    steps: [
      { command: { type: 'answerIdentify' }, expect },
      { end: 'close', expect },
    ],
  }
}

function message(content: string, fields: wire.IdentifyMessage): Part {
  return { label: 'message', content, bytes: wire.prefixed(wire.encodeIdentify(fields)) }
}

function reads(send: readonly Part[], outcome: Expectation, end: 'close' | 'reset' = 'close'): Script {
  const closed = end === 'close' ? [closes('identify', 'whatever the answer was')] : []
  return {
    ...reading,
    steps: [
      { command: { type: 'identify', earlier } },
      { send, expect: [storesNothing('until the peer has closed')] },
      { end, expect: [outcome, ...closed, sendsNothing] },
    ],
  }
}

const answers: Expectation = ({ written }) => {
  const input = new wire.ByteQueue()
  input.push(written)
  const bytes = input.takePrefixed()
  const actual = bytes && wire.decodeIdentify(bytes)
  if (actual === undefined || input.length > 0) {
    const isBare = wire.decodeIdentify(written)?.publicKey !== undefined
    return violation('wire/identify-prefix', {
      should: 'answerIdentify() should write one length-prefixed message',
      but:
        written.length === 0
          ? 'it wrote nothing'
          : isBare
            ? 'its message has no prefix'
            : `its ${written.length} bytes aren't one`,
      wrong: 'write',
      missing: 'write()',
    })
  }
  const expected = { ...wire.sampleLocal, observedAddress: remote.address }
  const fields = ['publicKey', 'listenAddresses', 'protocols', 'agent', 'observedAddress'] as const
  const field = fields.find((name) => format(actual[name]) !== format(expected[name]))
  if (field === undefined) return undefined
  const isOwnAddress = expected.listenAddresses.some((address) => format(address) === format(actual[field]))
  const value = isOwnAddress ? "it's one of `local.listenAddresses`" : 'it has another value'
  return violation('wire/identify-fields', {
    should: `The answer's \`${field}\` should be \`${field === 'observedAddress' ? 'remote.address' : `local.${field}`}\``,
    but: actual[field] === undefined ? "it's missing" : value,
    wrong: 'write',
    mark: `wrong ${field}`,
  })
}

const sendsNothing: Expectation = ({ written }) => {
  if (written.length === 0) return undefined
  return violation('wire/identify-request', {
    should: 'identify() should send nothing',
    but: `it wrote ${plural(written.length, 'byte')}`,
    mark: 'wrote a request',
  })
}

/** The first `stored` report is for the earlier entry. */
function stores(expected: wire.PeerEntry): Expectation {
  return ({ reports }) => {
    const actual = reports('stored').slice(1).at(-1)
    if (actual?.['id'] !== remote.id) {
      return violation('wire/store-peer', {
        should: 'identify() should store this valid answer under `remote.id`',
        but: actual === undefined ? 'it stored nothing' : `it used the ID ${show(actual['id'])}`,
        wrong: 'store',
        missing: 'peerStore.set()',
      })
    }
    const field = (['protocols', 'listenAddresses'] as const).find(
      (name) => format(actual[name]) !== format(expected[name]),
    )
    if (field === undefined) return undefined
    return violation('wire/stored-fields', {
      should: `The entry should have exactly the answer's \`${field}\``,
      but:
        format(actual[field]) === format(earlier[field])
          ? "identify() kept those of the peer's old entry"
          : 'identify() stored something else',
      wrong: 'store',
      comparison: { expected: format(expected[field]), actual: format(actual[field]) },
    })
  }
}

function storesNothing(when: string): Expectation {
  return ({ reports }) => {
    if (reports('stored').length <= 1) return undefined
    return violation('wire/distrust-answer', {
      should: `identify() should leave the peer store alone ${when}`,
      but: 'it stored an entry',
      wrong: 'store',
    })
  }
}

/** Sorts lists, because their order doesn't matter. */
function format(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(format).sort().join(', ')}]`
  return value instanceof Uint8Array ? bytesToHex(value) : show(value)
}
