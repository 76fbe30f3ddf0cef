import {
  complete,
  Connections,
  drop,
  duplication,
  isRequest,
  pass,
  Requests,
  type Address,
  type Host,
  type Message,
  type ReplyMessage,
  type RequestMessage,
  type RequestsOptions,
  type Rule,
  type Simulation,
} from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { journal, node, startedSimulation } from '../../support/nodes.ts'
import { recordSent } from '../../support/reports.ts'

interface Sum extends Message {
  readonly type: 'sum'
  readonly of: readonly number[]
}

interface Result extends Message {
  readonly type: 'result'
  readonly value: number
}

interface Ask extends Message {
  readonly type: 'ask'
  readonly to: number
  readonly of: readonly number[]
}

const isResult = (message: Message): message is Result =>
  message.type === 'result' && Number.isFinite((message as Partial<Result>).value)

/** A protocol that requests sums from its peers and serves their requests. It reports the outcome of each request. */
const calculator = (options: RequestsOptions): ReturnType<typeof node> =>
  node(() => {
    let requests: Requests
    return {
      onStart: (host) => void (requests = new Requests(host, options)),
      onCommand: (host, command) => {
        const { to, of } = command as Ask
        const request: Sum = { type: 'sum', of }
        requests.ask(to as Address, request, isResult, (result) => {
          host.report('done', { of, value: result?.value ?? null, waiting: requests.pending })
        })
      },
      onMessage: (host, from, message) => {
        if (requests.onMessage(from, message)) return
        if (!isRequest(message)) return host.report('no request', { type: message.type })
        const result: Result = { type: 'result', value: (message as Sum & RequestMessage).of.reduce((a, b) => a + b) }
        requests.reply(from, message, result)
      },
      onTimer: (host, name) => {
        if (!requests.onTimer(name)) host.report('own timer', { name })
      },
    }
  })

/** Creates four nodes with 10 ms links. Node 0 sends the requests. */
function calculators(options: RequestsOptions = { timeout: 100, attempts: 3 }): Simulation {
  return startedSimulation({ topology: complete(4), protocol: calculator(options) })
}

function ask(simulation: Simulation, to: number, ...of: number[]): void {
  const command: Ask = { type: 'ask', to, of }
  simulation.command(0, command)
}

function outcomes(simulation: Simulation): unknown[] {
  const list: unknown[] = []
  simulation.observe({ onReport: (time, at, event, detail) => list.push([time, at, event, detail]) })
  return list
}

/** Drops the first `count` packets of the given type. */
function loseFirst(count: number, type: string): Rule {
  let left = count
  return { name: 'lose first', judge: ({ message }) => (message.type === type && left-- > 0 ? drop : pass) }
}

/** Injects a reply to node 0 that appears to come from node `from`. */
function forge(simulation: Simulation, from: number, replyTo: number, value: unknown): void {
  simulation.inject(from, 0, { type: 'result', replyTo, value } as ReplyMessage)
}

describe('Requests.ask', () => {
  test('a request completes when its reply arrives and leaves no timer running', () => {
    const simulation = calculators()
    const seen = outcomes(simulation)
    ask(simulation, 1, 2, 3)
    simulation.run()
    expect(seen).toEqual([[20, 0, 'done', { of: [2, 3], value: 5, waiting: 0 }]])
    expect(simulation.lastEventTime).toBe(20)
  })

  test('resends the same request after each timeout, and fails after the last attempt', () => {
    const simulation = calculators()
    simulation.crash(1)
    const seen = outcomes(simulation)
    const sent = recordSent<RequestMessage>(simulation)
    ask(simulation, 1, 2, 3)
    simulation.run()
    expect(sent).toEqual([0, 100, 200].map((time) => ({ ...sent[0], time })))
    expect(seen).toEqual([[300, 0, 'done', { of: [2, 3], value: null, waiting: 0 }]])
  })

  test.each(['sum', 'result'])('recovers from lost "%s" packets by retrying', (type) => {
    const simulation = calculators()
    const seen = outcomes(simulation)
    simulation.addRule(loseFirst(2, type))
    ask(simulation, 1, 2, 3)
    simulation.run()
    expect(seen).toEqual([[220, 0, 'done', { of: [2, 3], value: 5, waiting: 0 }]])
  })

  test('a request completes only once when packets are duplicated, and the extra replies are reported', () => {
    const simulation = calculators()
    simulation.addRule(duplication(1))
    const seen = outcomes(simulation)
    ask(simulation, 1, 2, 3)
    simulation.run()
    const stray = [20, 0, 'stray-reply', { from: 1 }]
    expect(seen).toEqual([[20, 0, 'done', { of: [2, 3], value: 5, waiting: 0 }], stray, stray, stray])
  })

  test('reports a reply as "stray-reply" if it arrives after the request\'s final timeout', () => {
    const simulation = calculators({ timeout: 5, attempts: 2 })
    const seen = outcomes(simulation)
    ask(simulation, 1, 2, 3)
    simulation.run()
    expect(seen).toEqual([
      [10, 0, 'done', { of: [2, 3], value: null, waiting: 0 }],
      [20, 0, 'stray-reply', { from: 1 }],
      [25, 0, 'stray-reply', { from: 1 }],
    ])
  })

  test('matches concurrent requests to their replies, regardless of order', () => {
    const simulation = calculators()
    const seen = outcomes(simulation)
    simulation.addRule(loseFirst(1, 'sum'))
    ask(simulation, 1, 1)
    ask(simulation, 1, 2)
    ask(simulation, 2, 3)
    simulation.run()
    expect(seen).toEqual([
      [20, 0, 'done', { of: [2], value: 2, waiting: 2 }],
      [20, 0, 'done', { of: [3], value: 3, waiting: 1 }],
      [120, 0, 'done', { of: [1], value: 1, waiting: 0 }],
    ])
  })

  test('a crash discards pending requests, so their replies are reported as "stray-reply"', () => {
    const simulation = calculators()
    ask(simulation, 1, 2, 3)
    simulation.crash(0)
    simulation.restart(0)
    const seen = outcomes(simulation)
    simulation.run()
    expect(seen).toEqual([[20, 0, 'stray-reply', { from: 1 }]])
  })
})

test('a request keeps waiting for its reply after one from the wrong peer, with the wrong ID, or that is malformed', () => {
  const simulation = calculators()
  const sent = recordSent<RequestMessage>(simulation)
  const seen = outcomes(simulation)
  ask(simulation, 1, 2, 3)
  const { requestId } = sent[0]!.message
  const wrongIds = [requestId + 1, 0, -1, 'x' as unknown as number]
  forge(simulation, 2, requestId, 666)
  for (const wrongId of wrongIds) forge(simulation, 1, wrongId, 666)
  forge(simulation, 1, requestId, 'five')
  simulation.run()
  expect(seen).toEqual([
    [10, 0, 'stray-reply', { from: 2 }],
    ...wrongIds.map(() => [10, 0, 'stray-reply', { from: 1 }]),
    [10, 0, 'malformed', { type: 'result' }],
    [20, 0, 'done', { of: [2, 3], value: 5, waiting: 0 }],
  ])
})

test('request IDs are distinct integers spread over the full 53-bit range', () => {
  const simulation = calculators()
  const sent = recordSent<RequestMessage>(simulation)
  for (let i = 0; i < 400; i++) ask(simulation, 1, i)
  const ids = sent.map(({ message }) => message.requestId)
  expect(new Set(ids).size).toBe(400)
  expect(ids.every((id) => Number.isSafeInteger(id) && id >= 0)).toBe(true)
  const sixteenths = new Set(ids.map((id) => Math.floor(id / 2 ** 49)))
  expect(sixteenths.size).toBe(16)
  const odd = ids.filter((id) => id % 2 === 1).length
  expect(Math.abs(odd - 200)).toBeLessThan(4 * Math.sqrt(100))
})

test('the Requests layer returns false for messages and timers that the enclosing protocol should handle', () => {
  const simulation = startedSimulation({
    protocol: node(() => {
      let requests: Requests
      return {
        onStart: (host) => {
          requests = new Requests(host)
          host.setTimer('tick', 5)
          host.send(host.address, { type: 'hello' })
        },
        onMessage: (host, from, message) => host.report(`message ${requests.onMessage(from, message)}`),
        onTimer: (host, name) => host.report(`${name} ${requests.onTimer(name)}`),
      }
    }),
    topology: complete(1),
  })
  const lines = journal(simulation)
  simulation.run()
  expect(lines.filter((line) => line.includes('report'))).toEqual([
    '5 report 0 tick false',
    '10 report 0 message false',
  ])
})

test('the Requests and Connections layers throw for an unknown timer whose name starts with their reserved prefix', () => {
  const host = {} as Host
  expect(() => new Requests(host).onTimer('request/7')).toThrow("timer request/7 doesn't match any request")
  expect(() => new Connections(host).onTimer('connection/7')).toThrow("timer connection/7 doesn't match any connection")
})

test.each([
  [{}, false],
  [{ requestId: 0 }, true],
  [{ requestId: 2 ** 53 - 1 }, true],
  [{ requestId: 2 ** 53 }, false],
  [{ requestId: -1 }, false],
  [{ requestId: 0.5 }, false],
  [{ requestId: '1' }, false],
  [{ requestId: null }, false],
])('isRequest(%j) returns %s', (fields, expected) => {
  expect(isRequest({ type: 'sum', ...fields } as Message)).toBe(expected)
})

test.each([
  [{ timeout: 0 }, 'timeout is 0; it must be a number from 0.001 to'],
  [{ timeout: NaN }, 'timeout is NaN'],
  [{ attempts: 0 }, 'attempts is 0; it must be an integer from 1 to 100'],
  [{ attempts: 1.5 }, 'attempts is 1.5'],
])('Requests rejects the options %j', (options, message) => {
  expect(() => new Requests(undefined as unknown as Host, options)).toThrow(message)
})
