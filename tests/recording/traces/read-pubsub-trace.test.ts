/** Tests protobuf traces, compression, and the remarks about skipped data. */
import { constants, gzipSync, zstdCompressSync } from 'node:zlib'
import { writer } from 'protons-runtime'
import { expect, test } from 'vitest'
import { encodeFields, type Field } from '../../../cli/simulate/live/interop/protobuf.ts'
import { readPubsubTrace } from '../../../recording/traces/read-pubsub-trace.ts'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'

/** Each event type in go-libp2p-pubsub's trace.proto, with its payload's fields in order, starting from field 1. */
const schema = [
  ['publishMessage', 'messageID', 'topic'],
  ['rejectMessage', 'messageID', 'receivedFrom', 'reason', 'topic'],
  ['duplicateMessage', 'messageID', 'receivedFrom', 'topic'],
  ['deliverMessage', 'messageID', 'topic', 'receivedFrom'],
  ['onNewOutboundStream', 'peerID', 'proto'],
  ['onClosedOutboundStream', 'peerID'],
  ['recvRPC', 'receivedFrom'],
  ['sendRPC', 'sendTo'],
  ['dropRPC', 'sendTo'],
  ['join', 'topic'],
  ['leave', undefined, 'topic'],
  ['graft', 'peerID', 'topic'],
  ['prune', 'peerID', 'topic'],
] as const

const nodeOf = (type: number): string => (type === 0 ? 'ann' : 'bob')
const timeOf = (type: number): bigint => 1_767_225_600_000_000_001n + BigInt(type) * 1_000_003n
const isText = (field: string): boolean => ['topic', 'reason', 'proto'].includes(field)
/** The message ID is long enough to need a two-byte length prefix. */
const valueOf = (field: string, type: number): string =>
  isText(field) ? `${field} é${type}` : field === 'messageID' ? 'm'.repeat(200) : 'ann'

const lines = schema.map(([name, ...fields], type) => {
  const payload = fields
    .filter((field) => field !== undefined)
    .map((field) => [field, isText(field) ? valueOf(field, type) : btoa(valueOf(field, type))])
  const header = `"type":${type},"peerID":"${btoa(nodeOf(type))}","timestamp":${timeOf(type)}`
  return `{${header},"${name}":${JSON.stringify(Object.fromEntries(payload))}}\n`
})
const json = Buffer.from(lines.join(''))

function encodeEvent(type: number, payload: readonly Field[]): Uint8Array {
  const header = writer().uint32(8).uint32(type).uint32(18).string(nodeOf(type)).uint32(24).int64(timeOf(type))
  return Buffer.concat([header.finish(), encodeFields([[type + 4, encodeFields(payload)]])])
}

const events = schema.map(([, ...fields], type) =>
  encodeEvent(
    type,
    fields.flatMap((field, i): Field[] => (field === undefined ? [] : [[i + 1, valueOf(field, type)]])),
  ),
)
const delimited = (messages: readonly Uint8Array[]): Buffer =>
  Buffer.concat(messages.map((message) => writer().bytes(message).finish()))
const batchOf = (some: readonly Uint8Array[]): Uint8Array => encodeFields(some.map((event) => [1, event]))
const protobuf = delimited(events)
const batches = delimited([batchOf(events.slice(0, 5)), batchOf(events.slice(5))])

function read(contents: readonly Uint8Array[], chunkLength = 7) {
  const files = contents.map((bytes, i) => ({
    name: `node${i}`,
    *chunks() {
      const reused = new Uint8Array(chunkLength)
      for (let at = 0; at < bytes.length; at += chunkLength) {
        const chunk = bytes.subarray(at, at + chunkLength)
        reused.set(chunk)
        yield reused.subarray(0, chunk.length)
      }
    },
  }))
  return readPubsubTrace(files)
}

test.each([
  ['PBTracer', protobuf, 'protobuf'],
  ['traced', gzipSync(protobuf), 'gzip-compressed protobuf'],
  ['RemoteTracer', gzipSync(batches), 'gzip-compressed protobuf'],
  [
    'gzip with two members',
    Buffer.concat([json.subarray(0, 99), json.subarray(99)].map((part) => gzipSync(part))),
    'gzip-compressed JSON',
  ],
])('reads the output of %s as the same trace as plain JSON', async (_, bytes, format) => {
  const expected = { ...(await read([json])), source: `Read 13 events from 1 ${format} file`, remarks: [] }
  expect(await read([bytes])).toEqual(expected)
  expect(await read([bytes], 4096)).toEqual(expected)
})

test('peers and messages have the same identity in JSON and protobuf files', async () => {
  const mixed = await read([Buffer.from(lines.slice(0, 2).join('')), delimited(events.slice(2))])
  expect(mixed).toEqual({ ...(await read([json])), source: 'Read 13 events from 1 JSON file and 1 protobuf file' })
})

test.each([
  ['events', protobuf],
  ['batches', batches],
])('a file of %s keeps all of its complete events, no matter where its last event is truncated', async (_, bytes) => {
  for (let missing = 1; missing <= events.at(-1)!.length; missing++) {
    expect(await read([bytes.subarray(0, -missing)]), `${missing} bytes missing`).toMatchObject({
      source: 'Read 12 events from 1 protobuf file',
      remarks: [expect.stringMatching(/^Skipped part of node0, which ends with an incomplete event at byte \d+$/)],
    })
  }
})

test('reading resumes at the next event when a restarted node appended to a half-written event', async () => {
  const before = delimited(events.slice(0, 3))
  const half = delimited([events[3]!]).subarray(0, 30)
  expect(await read([Buffer.concat([before, half, delimited(events.slice(4))])])).toMatchObject({
    source: 'Read 12 events from 1 protobuf file',
    remarks: [`Skipped part of node0, which has corrupt data from byte ${before.length} to byte ${before.length + 30}`],
  })
})

test('reads everything that was flushed to a gzip file that is still open', async () => {
  expect(await read([gzipSync(batches, { finishFlush: constants.Z_SYNC_FLUSH })])).toMatchObject({
    source: 'Read 13 events from 1 gzip-compressed protobuf file',
    remarks: ['Skipped part of node0, which has truncated or corrupt gzip data'],
  })
})

test("the reader reports a gzip file as damaged when its checksum doesn't match", async () => {
  const stored = gzipSync(json, { level: 0 })
  stored.write('TOPIC', stored.indexOf('topic é'))
  expect((await read([stored])).remarks).toEqual([expect.stringContaining('corrupt gzip data')])
})

test.each([
  ['is empty', new Uint8Array()],
  ['is empty', gzipSync('')],
  ['has invalid JSON on line 1', Buffer.from('Notes\n')],
  ['has truncated or corrupt gzip data', Buffer.from([0x1f, 0x8b, ...Array<number>(99).fill(7)])],
  ['has 1 event of an unknown type', delimited([encodeEvent(20, [])])],
  ['is compressed with zstd', zstdCompressSync(json)],
])('a trace file that %s is skipped with a remark, and the other files are still read', async (problem, bytes) => {
  expect(await read([bytes, json])).toMatchObject({
    source: 'Read 13 events from 1 JSON file; skipped 1 file',
    remarks: [expect.stringContaining(`Skipped node0, which ${problem}`)],
  })
})

test.each([
  ['name no sender', lines[0]! + lines[3]!.replace(/,"receivedFrom":"\w+"/, '')],
  ['came from a peer whose trace is missing', lines[0]! + lines[3]!.replace(btoa('ann'), btoa('cid'))],
  ['have no publish event', lines[9]!.replace(btoa('bob'), btoa('ann')) + lines[3]!],
])('the reader adds a remark about deliveries that %s', async (gap, text) => {
  expect((await read([Buffer.from(text)])).remarks).toEqual([expect.stringContaining(`1 of 1 delivery ${gap}`)])
})

test.each([
  ['reject', 'validation failed'],
  ['ignore', 'validation ignored'],
])('the trace writer logs the validation result "%s" as "%s", like go-libp2p-pubsub', (validity, reason) => {
  const written: unknown[] = []
  new PubsubTraceWriter((line) => written.push(JSON.parse(line)), 't').onReport(0, 0, 'refused', { id: 'm', validity })
  expect(written).toMatchObject([{ type: 1, rejectMessage: { reason } }])
})

test('the writer reports subscription changes as join and leave events', () => {
  const written: unknown[] = []
  const tracer = new PubsubTraceWriter((line) => written.push(JSON.parse(line)), 't')
  for (const type of ['subscribe', 'unsubscribe']) tracer.onEvent(0, 0, 'command', 0, -1, { type, topic: 'u' })
  expect(written).toMatchObject([
    { type: 9, join: { topic: 'u' } },
    { type: 10, leave: { topic: 'u' } },
  ])
})
