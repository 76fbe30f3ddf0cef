/** Traces of real gossipsub networks, as nodes of go-libp2p write them. */
import { deriveStream, Run, type Message } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { beforeAll, describe, expect, test } from 'vitest'
import { readEventLine } from '../../../recording/traces/event-line.ts'
import { EventLog } from '../../../recording/traces/event-log.ts'
import type { PubsubTrace } from '../../../recording/traces/pubsub-trace.ts'
import { readPubsubTrace } from '../../../recording/traces/read-pubsub-trace.ts'
import { replayModule } from '../../../recording/traces/replay-module.ts'
import { deliveriesOf, summaryOf } from '../../../recording/traces/trace-summary.ts'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'

let run: Run
/** What the nodes wrote, each in a file of its own. */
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
  files = [...Map.groupBy(lines, nodeOf).values()].map((own) => own.join('\n'))
})

function read(texts: readonly (string | Uint8Array)[]): Promise<PubsubTrace> {
  return readPubsubTrace(texts.map((text, i) => ({ name: `node${i}.json`, chunks: () => chunksOf(Buffer.from(text)) })))
}

/** The chunks can end in the middle of a line or a character, and they all share the same memory. */
function* chunksOf(bytes: Buffer): Generator<Uint8Array> {
  const chunk = Buffer.alloc(997)
  for (let at = 0; at < bytes.length; at += chunk.length) yield chunk.subarray(0, bytes.copy(chunk, 0, at))
}

/** How many lines were understood. */
function linesIn({ events, rpcs }: PubsubTrace): number {
  return events.length + rpcs.sent + rpcs.received + rpcs.dropped
}

/** The same line at another time on its node's clock. */
function later(line: string, millis: number): string {
  return line.replace(/(?<="timestamp":)\d+/, (time) => String(BigInt(time) + BigInt(Math.round(millis * 1e6))))
}

test('a run that was written is read as what the simulator measured', async () => {
  const trace = await read(files)
  const { delivered, duplicates, messages, nodes, rejected } = summaryOf(trace)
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
  const { p50, p99, max } = summaryOf(trace).delay!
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

test('files and lines may come in any order, and twice', async () => {
  const shuffled = deriveStream(1, 'order').sample(files, files.length)
  const backwards = [...shuffled, shuffled[0]!].map((text) => text.split('\n').reverse().join('\r\n'))
  expect(summaryOf(await read(backwards))).toEqual(summaryOf(await read(files)))
  expect((await read([...files, files[0]!])).events).toEqual((await read(files)).events)
})

test('what a node notes of an RPC is what its peer noted when it sent it', () => {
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

test('an RPC says what it carried: messages, subscriptions, and each kind of control', () => {
  const [topic, id, ids] = ['t', 'm0', ['m1', 'm2']]
  const [messageID, messageIDs] = [btoa(id), ids.map(btoa)]
  const carried: readonly (readonly [message: Message & Record<string, unknown>, meta: object])[] = [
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
  for (const [message] of carried) writer.onSend(0, 0, 1, message)
  expect(lines.map((line) => (JSON.parse(line) as { sendRPC: { meta: object } }).sendRPC.meta)).toEqual(
    carried.map(([, meta]) => meta),
  )
})

test('the most frequent lines are read without parsing them, and say the same', () => {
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
    // What is cut off, or written in another way, is left to others. What an RPC carried does not count.
    const others = [line.slice(0, -2), line.slice(0, 60), line.replace(',', ', '), line.replace('":"', '":"\\u0041')]
    for (const other of others) if (!field.endsWith('RPC') || other !== others[0]) expect(parse(other)).toBeUndefined()
  }
  const quick = ['sendRPC', 'recvRPC', 'deliverMessage', 'duplicateMessage']
  expect(
    [...counts]
      .filter(([, count]) => count > 0)
      .map(([field]) => field)
      .sort(),
  ).toEqual(quick.sort())
})

test('the same thing counts once at one moment, and again at a later one', async () => {
  const line = (second: number, field: string) =>
    `{"type":11,"peerID":"AA==","timestamp":${second}000000000,"${field}":{"peerID":"AQ==","topic":"t"}}`
  const lines = [line(1, 'graft'), line(1, 'prune'), line(1, 'graft'), line(2, 'graft'), line(2, 'graft')]
  expect((await read([lines.join('\n')])).events.map(({ time, kind }) => [time, kind])).toEqual([
    [0, 'graft'],
    [0, 'prune'],
    [1000, 'graft'],
  ])
})

test('older versions name no sender and no topic, and call connections something else', async () => {
  const old = files.map((text) =>
    text
      .replace(/("deliverMessage":\{[^}]*),"receivedFrom":"[^"]*"/g, '$1')
      .replace(/("duplicateMessage":\{[^}]*),"topic":"[^"]*"/g, '$1')
      .replaceAll('onClosedOutboundStream', 'removePeer'),
  )
  expect(summaryOf(await read(old))).toEqual(summaryOf(await read(files)))
})

test('clocks that disagree are corrected, and delays are nearly what they were', async () => {
  const random = deriveStream(1, 'clocks')
  const wrong = files.map((text) => {
    const error = random.integer(400)
    return text
      .split('\n')
      .map((line) => later(line, error))
      .join('\n')
  })
  const trace = await read(wrong)
  expect(trace.remarks).toEqual([expect.stringMatching(/^The clocks disagreed by up to \d+\.\d ms and were corrected/)])
  const [found, real] = [summaryOf(trace).delay!, summaryOf(await read(files)).delay!]
  expect(Math.abs(found.p50 - real.p50)).toBeLessThan(15)
  expect(Math.abs(found.p99 - real.p99)).toBeLessThan(30)
})

test('a trace is the same however its lines are written', async () => {
  const trace = await read(files)
  expect(trace.rpcs.sent).toBeGreaterThan(100)
  const spaced = files.map((text) => text.replaceAll(',"peerID"', ', "peerID"'))
  expect(await read(spaced)).toEqual(trace)
  expect(await read([Buffer.from(`\ufeff${files.join('\n')}`, 'utf16le')])).toEqual(await read([files.join('\n')]))
  // Go escapes &, < and > in names.
  const [topic, escaped] = [`"topic":"${defaultTopic} & more"`, `"topic":"${defaultTopic} \\u0026 more"`]
  const named = files.map((text) => text.replaceAll(`"topic":"${defaultTopic}"`, topic))
  expect(await read(named.map((text) => text.replaceAll(topic, escaped)))).toEqual(await read(named))
  expect((await read(named)).topics).toEqual([`${defaultTopic} & more`])
})

describe('what cannot be read', () => {
  test('half a line at the end is left out, and named', async () => {
    const [first = '', ...others] = files
    const trace = await read([first.slice(0, -20), ...others])
    expect(trace.remarks).toEqual([
      `Skipped part of node0.json, which ends with an incomplete event on line ${first.split('\n').length}`,
    ])
    expect(linesIn(trace)).toBe(linesIn(await read(files)) - 1)
  })

  test('a process that was started again goes on behind half a line, and nothing else is lost', async () => {
    const lines = files[0]!.split('\n')
    const half = [...lines.slice(0, 9), lines[9]!.slice(0, 50) + lines[10]!, ...lines.slice(11)].join('\n')
    const trace = await read([half, ...files.slice(1)])
    expect(trace.remarks).toEqual(['Skipped part of node0.json, which has an incomplete event on line 10'])
    expect(linesIn(trace)).toBe(linesIn(await read(files)) - 1)
  })

  test.each([
    ['', 'No trace events found: node0.json is empty'],
    ['2026-12-01 started\n', 'node0.json has invalid JSON on line 1'],
    ['{"level":"info"}', 'node0.json has no peerID on line 1'],
    ['{"type":9,"peerID":"AA==","timestamp":"soon","join":{}}', 'node0.json has no timestamp in nanoseconds on line 1'],
  ])('a file without an event: %j', async (text, message) => {
    await expect(read([text])).rejects.toThrow(message)
  })
})

test('the module of a replay has the mesh and the way of each message, to the microsecond', async () => {
  const { peers, messages, events } = await read(files)
  const module = replayModule({ ...(await read(files)), peers: peers.map((peer) => `${peer} "\\\u2028`) })
  const { noted } = await import(`data:text/javascript,${encodeURIComponent(module)}`)
  expect(noted.peers).toEqual(peers.map((peer) => `${peer} "\\\u2028`))
  expect(noted.messages).toEqual(messages)
  const shown = events.filter(({ kind }) => ['publish', 'deliver', 'duplicate', 'graft', 'prune'].includes(kind))
  expect(shown.length).toBeGreaterThan(100)
  expect(noted.events).toEqual(shown.map((event) => ({ ...event, time: Math.round(event.time * 1000) / 1000 })))
})
