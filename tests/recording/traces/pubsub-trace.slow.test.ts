/** Tests reading and writing GossipSub traces in go-libp2p-pubsub's JSON format. */
import { deriveStream, Run, type Message } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { beforeAll, describe, expect, test } from 'vitest'
import { readEventLine } from '../../../recording/traces/event-line.ts'
import { EventLog } from '../../../recording/traces/event-log.ts'
import type { PubsubTrace } from '../../../recording/traces/pubsub-trace.ts'
import { readPubsubTrace } from '../../../recording/traces/read-pubsub-trace.ts'
import { replayModule } from '../../../recording/traces/replay-module.ts'
import { deliveriesOf, summarizeTrace } from '../../../recording/traces/trace-summary.ts'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'

let run: Run
/** The contents of each node's trace file. */
let files: readonly string[]

beforeAll(() => {
  const lines: string[] = []
  run = new Run(
    {
      scenario: 'gossipsub',
      seed: 7,
      parameters: { size: 20, degree: 8, messages: 12, interval: 500, duration: 12_000 },
    },
    { observe: () => [new PubsubTraceWriter((line) => lines.push(line), defaultTopic)] },
  )
  run.finish()
  const nodeOf = (line: string): string => /"peerID":"([^"]+)"/.exec(line)![1]!
  files = [...Map.groupBy(lines, nodeOf).values()].map((nodeLines) => nodeLines.join('\n'))
})

function read(texts: readonly (string | Uint8Array)[]): Promise<PubsubTrace> {
  return readPubsubTrace(texts.map((text, i) => ({ name: `node${i}.json`, chunks: () => chunksOf(Buffer.from(text)) })))
}

/** The chunks can end in the middle of a line or a character, and they all share the same memory. */
function* chunksOf(bytes: Buffer): Generator<Uint8Array> {
  const chunk = Buffer.alloc(997)
  for (let at = 0; at < bytes.length; at += chunk.length) yield chunk.subarray(0, bytes.copy(chunk, 0, at))
}

/** Counts the lines that were parsed successfully. */
function parsedLineCount({ events, rpcs }: PubsubTrace): number {
  return events.length + rpcs.sent + rpcs.received + rpcs.dropped
}

/** Shifts a line's timestamp by `millis`. */
function shiftTimestamp(line: string, millis: number): string {
  return line.replace(/(?<="timestamp":)\d+/, (time) => String(BigInt(time) + BigInt(Math.round(millis * 1e6))))
}

test("the summary of a written trace matches the simulator's metrics", async () => {
  const trace = await read(files)
  const { delivered, duplicates, messages, nodes, rejected } = summarizeTrace(trace)
  expect({ delivered, duplicates, messages, nodes, rejected }).toEqual({
    delivered: 12 * 19,
    duplicates: run.world.measures()['duplicates'],
    messages: 12,
    nodes: 20,
    rejected: 0,
  })
  const { packets } = run.session.simulation
  expect(trace.rpcs).toEqual({ sent: packets.sent, received: packets.delivered, dropped: 0 })
  const last = trace.messages.indexOf(btoa('m11'))
  const delays = deliveriesOf(trace).flatMap(({ message, delay }) => (message === last ? [delay!] : []))
  expect(Math.max(...delays)).toBeCloseTo(run.world.measures()['time100']!, 6)
  const all = deliveriesOf(trace).map(({ delay }) => delay!)
  const shareWithin = (most: number): number => all.filter((delay) => delay <= most).length / all.length
  const { p50, p99, max } = summarizeTrace(trace).delay!
  for (const [share, delay] of [
    [0.5, p50],
    [0.99, p99],
    [1, max],
  ] as const) {
    expect(all).toContain(delay)
    expect(shareWithin(delay)).toBeGreaterThanOrEqual(share)
    expect(shareWithin(delay - 1e-6)).toBeLessThan(share)
  }
  expect(trace.remarks).toEqual([])
  expect(trace.peers[0]).toMatch(/^12D3KooW\w{44}$/)
})

test('reading a trace gives the same result when files or lines are reordered, or when files are duplicated', async () => {
  const shuffled = deriveStream(1, 'order').sample(files, files.length)
  const backwards = [...shuffled, shuffled[0]!].map((text) => text.split('\n').reverse().join('\r\n'))
  expect(summarizeTrace(await read(backwards))).toEqual(summarizeTrace(await read(files)))
  expect((await read([...files, files[0]!])).events).toEqual((await read(files)).events)
})

test('every recvRPC event matches a sendRPC event from its peer', () => {
  interface Line {
    readonly peerID: string
    readonly sendRPC?: { readonly sendTo: string; readonly meta: unknown }
    readonly recvRPC?: { readonly receivedFrom: string; readonly meta: unknown }
  }
  const lines = files.flatMap((text) => text.split('\n')).map((line) => JSON.parse(line) as Line)
  const sent = new Set(
    lines.flatMap(({ peerID, sendRPC: rpc }) => (rpc ? JSON.stringify([peerID, rpc.sendTo, rpc.meta]) : [])),
  )
  const received = lines.flatMap(({ peerID, recvRPC: rpc }) =>
    rpc ? JSON.stringify([rpc.receivedFrom, peerID, rpc.meta]) : [],
  )
  expect(received.length).toBeGreaterThan(100)
  expect(received.filter((rpc) => !sent.has(rpc))).toEqual([])
})

test('RPC metadata lists messages, subscriptions, and each kind of control message', () => {
  const topic = 't'
  const id = 'm0'
  const ids = ['m1', 'm2']
  const messageID = btoa(id)
  const messageIDs = ids.map(btoa)
  const cases: readonly (readonly [message: Message & Record<string, unknown>, meta: object])[] = [
    [{ type: 'publish', id, topic }, { messages: [{ messageID, topic }] }],
    [{ type: 'subscribe', topics: [topic] }, { subscription: [{ subscribe: true, topic }] }],
    [{ type: 'ihave', topic, ids }, { control: { ihave: [{ topic, messageIDs }] } }],
    [{ type: 'iwant', ids }, { control: { iwant: [{ messageIDs }] } }],
    [{ type: 'graft', topic }, { control: { graft: [{ topic }] } }],
    [{ type: 'prune', topic }, { control: { prune: [{ topic }] } }],
    [{ type: 'other', topic }, {}],
  ]
  const lines: string[] = []
  const writer = new PubsubTraceWriter((line) => lines.push(line), topic)
  for (const [message] of cases) writer.onSend(0, 0, 1, message)
  expect(lines.map((line) => (JSON.parse(line) as { sendRPC: { meta: object } }).sendRPC.meta)).toEqual(
    cases.map(([, meta]) => meta),
  )
})

test('the fast-path parser handles the four most frequent event types and agrees with JSON.parse', () => {
  const log = new EventLog()
  const parse = (line: string) => readEventLine(new TextEncoder().encode(line), log)
  const counts = new Map<string, number>()
  for (const line of files.flatMap((text) => text.split('\n'))) {
    const event = JSON.parse(line) as { peerID: string; timestamp: number; [field: string]: unknown }
    const field = Object.keys(event).at(-1)!
    const { messageID, receivedFrom, sendTo } = event[field] as Record<string, string>
    const found = parse(line)
    counts.set(field, (counts.get(field) ?? 0) + Number(found !== undefined))
    if (found === undefined) continue
    const { peers, messages } = log
    expect(found.field).toEqual(field)
    expect(peers.names[found.node]).toEqual(event.peerID)
    expect(peers.names[found.peer]).toEqual(receivedFrom ?? sendTo)
    expect(messages.names[found.message]).toEqual(messageID)
    const time = /"timestamp":(\d+)/.exec(line)![1]!
    expect(`${found.seconds}${String(found.nanoseconds).padStart(9, '0')}`).toBe(time)
    if (counts.get(field) !== 1) continue
    // Truncated or differently formatted lines fall back to the JSON parser. The fast path doesn't validate an RPC's
    // contents.
    const others = [line.slice(0, -2), line.slice(0, 60), line.replace(',', ', '), line.replace('":"', '":"\\u0041')]
    for (const other of others) if (!field.endsWith('RPC') || other !== others[0]) expect(parse(other)).toBeUndefined()
  }
  const fastPathFields = ['sendRPC', 'recvRPC', 'deliverMessage', 'duplicateMessage']
  expect(
    [...counts]
      .filter(([, count]) => count > 0)
      .map(([field]) => field)
      .sort(),
  ).toEqual(fastPathFields.sort())
})

test('deduplicates identical events only if they have the same timestamp', async () => {
  const line = (second: number, field: string) =>
    `{"type":11,"peerID":"AA==","timestamp":${second}000000000,"${field}":{"peerID":"AQ==","topic":"t"}}`
  const lines = [line(1, 'graft'), line(1, 'prune'), line(1, 'graft'), line(2, 'graft'), line(2, 'graft')]
  expect((await read([lines.join('\n')])).events.map(({ time, kind }) => [time, kind])).toEqual([
    [0, 'graft'],
    [0, 'prune'],
    [1000, 'graft'],
  ])
})

test('reads older traces that omit the sender or topic and use removePeer', async () => {
  const old = files.map((text) =>
    text
      .replace(/("deliverMessage":\{[^}]*),"receivedFrom":"[^"]*"/g, '$1')
      .replace(/("duplicateMessage":\{[^}]*),"topic":"[^"]*"/g, '$1')
      .replaceAll('onClosedOutboundStream', 'removePeer'),
  )
  expect(summarizeTrace(await read(old))).toEqual(summarizeTrace(await read(files)))
})

test('corrects clock skew so that the delays are close to the true values', async () => {
  const random = deriveStream(1, 'clocks')
  const skewed = files.map((text) => {
    const error = random.integer(400)
    return text
      .split('\n')
      .map((line) => shiftTimestamp(line, error))
      .join('\n')
  })
  const trace = await read(skewed)
  expect(trace.remarks).toEqual([expect.stringMatching(/^Corrected a clock skew of up to \d+\.\d ms, because/)])
  const found = summarizeTrace(trace).delay!
  const real = summarizeTrace(await read(files)).delay!
  expect(Math.abs(found.p50 - real.p50)).toBeLessThan(15)
  expect(Math.abs(found.p99 - real.p99)).toBeLessThan(30)
})

test('says that a file is in UTF-16 without a byte order mark', async () => {
  await expect(read([Buffer.from(files[0]!, 'utf16le')])).rejects.toThrow('node0.json is UTF-16 without a byte order')
})

test('reads the same trace regardless of whitespace, encoding, and escaping', async () => {
  const trace = await read(files)
  expect(trace.rpcs.sent).toBeGreaterThan(100)
  const spaced = files.map((text) => text.replaceAll(',"peerID"', ', "peerID"'))
  expect(await read(spaced)).toEqual(trace)
  expect(await read([Buffer.from(`\ufeff${files.join('\n')}`, 'utf16le')])).toEqual(await read([files.join('\n')]))
  // Go's JSON encoder escapes &, <, and > in strings.
  const topic = `"topic":"${defaultTopic} & more"`
  const escaped = `"topic":"${defaultTopic} \\u0026 more"`
  const named = files.map((text) => text.replaceAll(`"topic":"${defaultTopic}"`, topic))
  expect(await read(named.map((text) => text.replaceAll(topic, escaped)))).toEqual(await read(named))
  expect((await read(named)).topics).toEqual([`${defaultTopic} & more`])
})

describe('malformed JSON traces', () => {
  test('skips an incomplete last line and adds a remark', async () => {
    const [first = '', ...others] = files
    const trace = await read([first.slice(0, -20), ...others])
    expect(trace.remarks).toEqual([
      `Skipped part of node0.json, which ends with an incomplete event on line ${first.split('\n').length}`,
    ])
    expect(parsedLineCount(trace)).toBe(parsedLineCount(await read(files)) - 1)
  })

  test('only the half-written event is lost when a restarted node appends to its trace file', async () => {
    const lines = files[0]!.split('\n')
    const half = [...lines.slice(0, 9), lines[9]!.slice(0, 50) + lines[10]!, ...lines.slice(11)].join('\n')
    const trace = await read([half, ...files.slice(1)])
    expect(trace.remarks).toEqual(['Skipped part of node0.json, which has an incomplete event on line 10'])
    expect(parsedLineCount(trace)).toBe(parsedLineCount(await read(files)) - 1)
  })

  test.each([
    ['', 'No trace events found: node0.json is empty'],
    ['2026-12-01 started\n', 'node0.json has invalid JSON on line 1'],
    ['{"level":"info"}', 'node0.json has no peerID on line 1'],
    ['{"type":9,"peerID":"AA==","timestamp":"soon","join":{}}', 'node0.json has no timestamp in nanoseconds on line 1'],
  ])('rejects a file with no events: %j', async (text, message) => {
    await expect(read([text])).rejects.toThrow(message)
  })
})

test("the generated replay module keeps a trace's mesh changes and deliveries, with timestamps accurate to a microsecond", async () => {
  const { peers, messages, events } = await read(files)
  const module = replayModule({ ...(await read(files)), peers: peers.map((peer) => `${peer} "\\\u2028`) })
  const { noted } = await import(`data:text/javascript,${encodeURIComponent(module)}`)
  expect(noted.peers).toEqual(peers.map((peer) => `${peer} "\\\u2028`))
  expect(noted.messages).toEqual(messages)
  const replayed = events.filter(({ kind }) => ['publish', 'deliver', 'duplicate', 'graft', 'prune'].includes(kind))
  expect(replayed.length).toBeGreaterThan(100)
  expect(noted.events).toEqual(replayed.map((event) => ({ ...event, time: Math.round(event.time * 1000) / 1000 })))
})
