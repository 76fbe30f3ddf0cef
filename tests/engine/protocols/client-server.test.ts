import {
  complete,
  constantLatency,
  loss,
  Simulation,
  star,
  type Address,
  type Message,
  type Rule,
  type SimulationOptions,
} from '@peerlab/engine'
import { FileClient, FileServer, metainfoOf, randomFile, type FileClientOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { node, silent, type Handlers } from '../../support/nodes.ts'
import { isSame } from '../../support/swarm.ts'
import { recordEvents, recordReports } from '../../support/reports.ts'

const file = randomFile({ seed: 7, pieceLength: 100, pieces: 20 })
const metainfo = metainfoOf(file)

interface Setup {
  readonly seed?: number
  /** The protocol for each server node. The client is the node after the last server. */
  readonly servers: readonly ('server' | SimulationOptions['protocol'])[]
  readonly client?: Partial<FileClientOptions>
  readonly rules?: readonly Rule[]
}

/** Creates a network with the given servers, starting at node 0, and one client. */
function download({ seed = 1, servers, client = {}, rules = [] }: Setup) {
  const size = servers.length + 1
  let last: FileClient | undefined
  const simulation = new Simulation({
    seed,
    topology: complete(size),
    latency: constantLatency(10),
    protocol: (host, index, incarnation) => {
      const server = servers[index]
      if (server === undefined) return (last = new FileClient(host, { metainfo, ...client }))
      if (server === 'server') return new FileServer(host, { metainfo, pieces: file })
      return server(host, index, incarnation)
    },
  })
  const reports = recordReports<{ peer?: number; piece?: number; pieces?: number[] }>(simulation)
  for (const rule of rules) simulation.addRule(rule)
  const count = (event: string): number => reports.filter((report) => report.event === event).length
  const isDone = (): boolean => file.every((data, piece) => isSame(last!.data(piece), data))
  return { simulation, reports, count, isDone, client: () => last!, node: size - 1 }
}

/**
 * Creates a server that replies to each request with the callback's result, or ignores the request if the result is
 * undefined.
 */
function answering(answer: (piece: number) => Message | undefined): SimulationOptions['protocol'] {
  const handlers: Handlers = {
    onMessage: (host, from, message) => {
      const reply = answer((message as unknown as { piece: number }).piece)
      if (reply !== undefined) host.send(from, reply)
    },
  }
  return node(() => handlers)
}

const corruptServer = answering((piece) => ({ type: 'piece', piece, data: new Uint8Array(100) }) as Message)

describe('FileClient', () => {
  test('downloads the exact file, reports completion once, and then goes idle', () => {
    const { simulation, count, isDone } = download({ servers: ['server'] })
    expect(simulation.run({ until: 60_000 })).toBe('idle')
    expect(isDone()).toBe(true)
    expect(count('piece')).toBe(20)
    expect(count('complete')).toBe(1)
    expect(count('duplicate')).toBe(0)
  })

  test('never has more outstanding requests than its pipeline size', () => {
    for (const pipeline of [1, 3, 20]) {
      const { simulation } = download({ servers: ['server'], client: { pipeline } })
      let open = 0
      let maxOpen = 0
      simulation.observe({
        onSend: (_time, _from, _to, { type }) => {
          if (type === 'request') maxOpen = Math.max(maxOpen, ++open)
        },
        onEvent: (_number, _time, kind, at) => {
          if (kind === 'message' && at === 1) open--
        },
      })
      simulation.run()
      expect(maxOpen).toBe(pipeline)
    }
  })

  test('completes the download despite packet loss and duplication', async () => {
    const lossy = fc.record({
      seed: fc.nat(1e6),
      share: fc.double({ min: 0, max: 0.5, noNaN: true }),
      doubles: fc.boolean(),
    })
    await fc.assert(
      fc.property(lossy, ({ seed, share, doubles: duplicates }) => {
        const twice: Rule = { name: 'twice', judge: () => ({ kind: 'duplicate', copies: 1 }) }
        const { simulation, isDone, count } = download({
          seed,
          servers: ['server'],
          client: { attempts: 100 },
          rules: [...(duplicates ? [twice] : []), loss(share)],
        })
        simulation.run()
        expect(isDone()).toBe(true)
        expect(count('piece')).toBe(20)
        expect(count('complete')).toBe(1)
      }),
      cases(40),
    )
  })

  test('the client retries a request without waiting for its timeout once three later requests have been answered', () => {
    let dropped = 0
    const fourth: Rule = {
      name: 'the fourth piece',
      judge: ({ message }) => ({ kind: message.type === 'piece' && ++dropped === 4 ? 'drop' : 'pass' }),
    }
    const { simulation, isDone, count } = download({ servers: ['server'], rules: [fourth], client: { pipeline: 20 } })
    simulation.runUntil(1000)
    expect(isDone()).toBe(true)
    expect(count('timeout')).toBe(0)
    expect(simulation.packets.sent).toBe(21 + 21) // exactly one retry and its reply
  })

  test('backs off after each timeout and retries only the overdue pieces', () => {
    const { simulation, reports } = download({
      servers: [
        answering((piece) => (piece === 2 ? undefined : ({ type: 'piece', piece, data: file[piece] } as Message))),
      ],
      client: { attempts: 5, pipeline: 20, timeout: 1000 },
    })
    const times: number[] = []
    simulation.observe({ onReport: (time, _node, event) => void (event === 'timeout' && times.push(time)) })
    simulation.runUntil(16_000)
    const timeouts = reports.filter(({ event }) => event === 'timeout')
    expect(timeouts.map(({ detail }) => detail.pieces)).toEqual(timeouts.map(() => [2]))
    // The fast retransmit happens at 20 ms, and timeouts follow after 1, 2, 4, and 4 seconds.
    expect(times.slice(0, 4).map(Math.round)).toEqual([1020, 3020, 7020, 11_020])
  })

  test("the client adapts its timeout to a slow server, using only the round-trip times of requests that weren't retried", () => {
    const slow = node(() => {
      const requested = new Set<number>()
      let client: Address
      return {
        onMessage: (host, from, message) => {
          client = from
          const { piece } = message as unknown as { piece: number }
          if (!requested.has(piece)) host.setTimer(String(piece), 100_000)
          requested.add(piece)
        },
        onTimer: (host, name) =>
          host.send(client, { type: 'piece', piece: Number(name), data: file[Number(name)] } as Message),
      }
    })
    const { simulation, isDone, count } = download({ servers: [slow], client: { pipeline: 1 } })
    simulation.run()
    expect(isDone()).toBe(true)
    // Timeouts fire at 30 and 90 seconds. The backoff then stays in place until a request without a retry yields a
    // 100-second RTT sample.
    expect(count('timeout')).toBe(2)
  })

  test('fails over to the next server when the first one never responds', () => {
    const { simulation, isDone, reports, count } = download({ servers: [silent, 'server'] })
    simulation.run()
    expect(isDone()).toBe(true)
    expect(count('timeout')).toBe(3)
    expect(new Set(reports.flatMap(({ event, detail }) => (event === 'piece' ? [detail.peer] : [])))).toEqual(
      new Set([1]),
    )
  })

  test('resumes from the next server when the first one crashes mid-download', () => {
    const { simulation, isDone, reports } = download({ servers: ['server', 'server'], client: { pipeline: 1 } })
    simulation.runUntil(105)
    simulation.crash(0)
    simulation.run()
    expect(isDone()).toBe(true)
    const sources = reports.flatMap(({ event, detail }) => (event === 'piece' ? [detail.peer] : []))
    expect(sources).toEqual([...Array.from({ length: 5 }, () => 0), ...Array.from({ length: 15 }, () => 1)])
  })

  test('rejects a corrupt piece and bans the server that sent it', () => {
    const { simulation, isDone, count, reports } = download({ servers: [corruptServer, 'server', corruptServer] })
    simulation.run()
    expect(isDone()).toBe(true)
    expect(reports.flatMap(({ event, detail }) => (event === 'bad-piece' ? [detail.peer] : []))).toEqual([0])
    expect(count('piece')).toBe(20)
  })

  test('the client reports "no-server" and stops once every server has sent a corrupt piece', () => {
    const { simulation, count, client } = download({ servers: [corruptServer, corruptServer] })
    expect(simulation.run({ until: 1e6 })).toBe('idle')
    expect(count('bad-piece')).toBe(2)
    expect(count('no-server')).toBe(1)
    expect(client().pieces.count).toBe(0)
  })

  test('drops and reports unrequested pieces and malformed messages', () => {
    const { simulation, reports, node: client } = download({ servers: [silent, 'server'] })
    simulation.runUntil(1)
    simulation.inject(1, client, { type: 'piece', piece: 0, data: file[0] })
    simulation.inject(0, client, { type: 'piece', piece: 19, data: file[19] })
    for (const message of [{ type: 'dance' }, { type: 'piece', piece: 20, data: file[0] }, { type: 'piece', piece: 0 }])
      simulation.inject(0, client, message)
    simulation.runUntil(100)
    expect(reports.map(({ event, detail }) => ({ event, detail }))).toEqual([
      { event: 'unrequested', detail: { piece: 0, peer: 1 } },
      { event: 'unrequested', detail: { piece: 19, peer: 0 } },
      ...['dance', 'piece', 'piece'].map((type) => ({ event: 'malformed', detail: { type } })),
    ])
  })

  test.each([true, false])("keeps its pieces across a crash only if it's persistent (persistent: %s)", (persistent) => {
    const { simulation, client, count, isDone } = download({ servers: ['server'], client: { persistent, pipeline: 1 } })
    simulation.runUntil(205)
    expect(client().pieces.count).toBe(10)
    simulation.crash(1)
    simulation.restart(1)
    expect(client().pieces.count).toBe(persistent ? 10 : 0)
    simulation.run()
    expect(isDone()).toBe(true)
    expect(count('piece')).toBe(persistent ? 20 : 30)
  })

  test.each([{ pipeline: 0 }, { timeout: 0 }, { attempts: 0 }])('rejects the invalid options %j', (options) => {
    expect(() => download({ servers: ['server'], client: options }).simulation.run()).toThrow(/ is 0; it must be/)
  })
})

describe('FileServer', () => {
  test("reports invalid requests as malformed and doesn't reply to them", () => {
    const simulation = new Simulation({
      seed: 1,
      topology: star(2),
      protocol: (host, index, incarnation) =>
        index === 0 ? new FileServer(host, { metainfo, pieces: file }) : silent(host, index, incarnation),
    })
    const events = recordEvents(simulation)
    simulation.runUntil(0)
    for (const piece of [-1, 20, 0.5, '0', null]) simulation.inject(1, 0, { type: 'request', piece })
    simulation.inject(1, 0, { type: 'have', piece: 1 })
    simulation.run()
    expect(events).toEqual(Array.from({ length: 6 }, () => 'malformed'))
    expect(simulation.packets.sent).toBe(6)
  })

  test("throws at startup if a piece doesn't match its hash", () => {
    const simulation = new Simulation({
      seed: 1,
      topology: star(2),
      protocol: (host) => new FileServer(host, { metainfo, pieces: [undefined, new Uint8Array(100)] }),
    })
    expect(() => simulation.run()).toThrow(/Piece 1 doesn't match its hash/)
  })
})
