import { fromLink, Run, toLink, type Address, type Host, type Message } from '@peerlab/engine'
import {
  act,
  gather,
  LocalSubject,
  received,
  search,
  shrinkFaults,
  violation,
  type Finding,
  type Property,
  type SearchCase,
  type SearchOptions,
} from '@peerlab/engine/judging'
import { expect, test } from 'vitest'

const spec = { scenario: 'hello', seed: 1, parameters: { size: 3 } }
const greeting = { from: 0, to: 1, type: 'hello' }

/** Answers first, and only then stores two values that belong together. */
class Hello {
  readonly #host: Host
  constructor(host: Host) {
    this.#host = host
  }
  onStart(): void {
    if (this.#host.storage.keys().length === 1) throw new Error('half saved')
  }
  onMessage(from: Address, _message: Message): void {
    this.#host.send(from, { type: 'welcome' })
    this.#host.storage.set('peer', from)
    this.#host.storage.set('time', this.#host.now)
  }
}

const welcomesOnce: Property = {
  title: 'node 1 sends one welcome',
  check({ sent }) {
    const { length } = sent.filter(({ from }) => from === 1)
    return length === 1
      ? undefined
      : violation('hello/welcome', { should: 'Node 1 should answer once', but: `it sent ${length}` })
  },
}

const subject = async (): Promise<LocalSubject> => new LocalSubject({ Hello })

function searchHello(searchCase: Partial<SearchCase>, options: SearchOptions = {}) {
  const target = { runs: 30, optional: ['extra'], cases: () => [{ spec, safety: [], ...searchCase }] }
  return search(
    target,
    { subject, class: 'Hello', interpret: (evidence) => evidence },
    { seed: 1, passed: [], ...options },
  )
}

function runWith(...actions: ReturnType<typeof act>[]) {
  return gather({ ...spec, actions }, new LocalSubject({ Hello }), 'Hello')
}

test('a planned delay affects only its packet, even one that is sent at startup', () => {
  const arrivals = (evidence: ReturnType<typeof runWith>): number[] =>
    [1, 2].map((node) => received(evidence, 'hello', { node })[0]!.time)
  const [first, second] = arrivals(runWith())
  expect(arrivals(runWith(act(0, 'delay-packet', { ...greeting, ms: 400 })))).toEqual([
    expect.closeTo(first! + 400),
    second,
  ])
})

test("a planned duplicate arrives twice, but isn't blamed on the sender", () => {
  const evidence = runWith(act(0, 'duplicate-packet', { ...greeting, ms: 400 }))
  expect(received(evidence, 'hello', { node: 1 }).map(({ time }) => time > 400)).toEqual([false, true])
  expect(evidence.sent.filter(({ to }) => to === 1)).toHaveLength(1)
})

test('a planned fault at any time but 0 is rejected', () => {
  expect(() => runWith(act(5, 'drop-packet', greeting))).toThrow(/drop-packet is at 5 ms; it must be at 0/)
})

test("a run's link keeps its planned faults and lab options", () => {
  const faulty = { ...spec, actions: [act(0, 'drop-packet', greeting)], labOptions: { attempts: 2 } }
  expect(fromLink(toLink(new Run(faulty).spec))).toEqual(faulty)
})

test('the headline names the fault', async () => {
  const { finding } = await searchHello({ progress: [welcomesOnce], faults: { until: 1000, drop: true } })
  expect(finding!.focus!.sentence!.should).toBe('If the hello from node 0 to node 1 is lost, node 1 should answer once')
})

test('the search uses only the allowed faults, and counts its runs', async () => {
  const outcome = await searchHello({ safety: [welcomesOnce], faults: { until: 1000, delay: 300 } })
  expect(outcome.finding).toBeUndefined()
  expect(outcome.search).toMatchObject({ runs: 30, tried: { drop: 0, duplicate: 0, crash: 0 } })
  expect(outcome.search!.tried.delay).toBeGreaterThan(20)
})

test("progress isn't checked if a fault begins too late to recover from", async () => {
  const answerArrives: Property = {
    ...welcomesOnce,
    check: (evidence) =>
      evidence.trace.drops.length === 0 ? undefined : welcomesOnce.check({ ...evidence, sent: [] }),
  }
  const generators = [() => [act(0, 'drop-packet', { from: 1, to: 0, type: 'welcome' })]]
  const until = (time: number) => searchHello({ progress: [answerArrives], generators, faults: { until: time } })
  expect((await until(0)).finding).toBeUndefined()
  expect((await until(1000)).finding).toBeDefined()
})

test('a crash comes between two writes only if the target allows it, and then replays from a link', async () => {
  const crashing = (crash: { midHandler: boolean }) =>
    searchHello({ faults: { until: 1000, crash: { downMs: 10, ...crash } } })
  expect((await crashing({ midHandler: false })).finding).toBeUndefined()
  const { finding } = await crashing({ midHandler: true })
  expect(finding!.condition).toBe('If node 1 crashes just before it stores "time"')
  expect(gather(fromLink(toLink(finding!.spec)), await subject(), 'Hello').failure?.error.message).toBe('half saved')
})

test('the headline names every write that a crash prevented', async () => {
  const neverCrashes: Property = {
    ...welcomesOnce,
    check: (evidence) => (evidence.run.faults?.hits.length ? welcomesOnce.check({ ...evidence, sent: [] }) : undefined),
  }
  const generators = [() => [act(0, 'crash-in-handler', { node: 1, nth: 2, effects: 1, ms: 1 })]]
  const { finding } = await searchHello({ safety: [neverCrashes], generators })
  expect(finding!.condition).toBe('If node 1 crashes just before it stores "peer" and "time"')
})

test('a case is skipped until its optional task passes', async () => {
  const optional = { needs: ['extra'], safety: [welcomesOnce], faults: { until: 1000, duplicate: true } }
  expect((await searchHello(optional)).search).toMatchObject({ runs: 0, skipped: ['extra'] })
  expect((await searchHello(optional, { passed: ['extra'] })).finding?.rule).toBe('hello/welcome')
})

test('the search stops after the run in which it was canceled', async () => {
  const controller = new AbortController()
  const outcome = await searchHello(
    {},
    { signal: controller.signal, onProgress: ({ runs }) => (runs === 3 ? controller.abort() : undefined) },
  )
  expect(outcome.search!.runs).toBe(3)
})

test('shrinking keeps exactly the faults that the failure needs', async () => {
  const check = async (faults: readonly number[]) => ({
    faults,
    finding: faults.includes(3) && faults.includes(17) ? ({} as Finding) : undefined,
  })
  expect((await shrinkFaults(await check([...Array(20).keys()]), check)).faults).toEqual([3, 17])
})
