/** Which worker a run has, what comes back from it, and how long it may be silent. */
import type { RunSpec } from '@peerlab/engine'
import { expect, test, vi } from 'vitest'
import { Recorder } from '../../../../recording/recorder.ts'
import type { RunClient } from '../../../../slides/theme/player/run-client.ts'
import { outcomeOf, pass, settle } from '../../support/page.ts'
import { pageWithWorkers } from '../../support/workers.ts'

const spec = { scenario: 'hello', seed: 1 }
const ofLab = { ...spec, lab: '00-hello' }
const recording = new Recorder(spec).finish()
const large = { ...recording, links: new Int32Array(2 ** 21) }
const question = { spec, node: 2, time: 5 }
const ready = { kind: 'ready', id: 0 }

async function open() {
  const { workers, idle, client: source } = await pageWithWorkers()
  /** A run on a slide, and the worker that has to make it. */
  const begin = (client: RunClient, wanted: RunSpec = spec) => {
    const before = workers.map(({ asked }) => asked.length)
    const run = outcomeOf(client.run(wanted))
    return { run, worker: workers.find(({ asked }, i) => asked.length !== (before[i] ?? 0))! }
  }
  const runOn = async (client: RunClient, wanted: RunSpec = spec, data = recording) => {
    const { run, worker } = begin(client, wanted)
    await worker.answer({ kind: 'recording', recording: data })
    expect(run.value).toBe(data)
    return worker
  }
  return { workers, idle, begin, runOn, client: new source.RunClient(), other: new source.RunClient() }
}

test('the next demo gets the worker of the one before, and only one worker waits', async () => {
  const { workers, runOn, client, other } = await open()
  const worker = await runOn(client)
  client.dispose()
  expect(await runOn(other)).toBe(worker)
  expect(await runOn(client)).not.toBe(worker)
  other.dispose()
  client.dispose()
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([false, true])
})

test('a worker is ended if it is busy, has a lab file or made a large run, and the one after it is kept', async () => {
  const { workers, begin, runOn, client } = await open()
  const { run } = begin(client)
  client.dispose()
  await runOn(client, ofLab)
  client.dispose()
  await runOn(client, spec, large)
  client.dispose()
  await runOn(client)
  client.dispose()
  expect(run.error).toMatchObject({ name: 'Superseded', message: 'the run was stopped' })
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, true, true, false])
  expect(vi.getTimerCount()).toBe(0)
})

test('a newer run replaces one that is not finished', async () => {
  const { begin, runOn, client } = await open()
  const { run, worker } = begin(client)
  await runOn(client, { ...spec, seed: 2 })
  expect(run.error?.name).toBe('Superseded')
  expect(worker.isEnded).toBe(true)
})

test('a lab’s file runs in a sandbox of its own, and our own protocols never do', async () => {
  const { runOn, client } = await open()
  const labs = [undefined, '03-gossip', '03-gossip', '04-partitions', undefined]
  const used = []
  for (const lab of labs) used.push(await runOn(client, lab === undefined ? spec : { ...spec, lab }))
  expect(used.map(({ lab }) => lab)).toEqual(labs)
  expect(new Set(used).size).toBe(3)
  expect(used.map(({ isEnded }) => isEnded)).toEqual([false, true, true, true, false])
})

test('a worker loads the user’s own scenarios before its first run, whenever it was started', async () => {
  const { idle, runOn, client, other } = await open()
  idle.tellWorkers('early.js')
  await runOn(client)
  client.dispose()
  idle.tellWorkers('late.js')
  const told = [await runOn(client), await runOn(other)].map(({ asked }) =>
    asked.map(({ kind, module }) => module ?? kind),
  )
  expect(told).toEqual([
    ['early.js', 'run', 'late.js', 'run'],
    ['early.js', 'late.js', 'run'],
  ])
})

test('one idle worker is prepared for the first run, and is known to be ready once it says so', async () => {
  const { workers, idle } = await open()
  const isReadyAfter = async (news: object): Promise<boolean> => {
    await workers[0]!.say(news)
    const taken = idle.takeWorker(undefined)
    idle.prepareWorker()
    idle.keepWorker(taken)
    return taken.isReady
  }
  idle.prepareWorker()
  const progress = { kind: 'progress' }
  expect(await isReadyAfter(progress)).toBe(false)
  expect(await isReadyAfter(ready)).toBe(true)
  expect(await isReadyAfter(progress)).toBe(true)
  expect(workers).toHaveLength(1)
})

test('an idle worker that fails is not used, and does not take a different one with it', async () => {
  const { workers, idle } = await open()
  idle.prepareWorker()
  await workers[0]!.fail('')
  const next = idle.takeWorker(undefined)
  expect(next.worker).toBe(workers[1])
  idle.keepWorker(next)
  await workers[0]!.fail('')
  expect(idle.takeWorker(undefined)).toBe(next)
})

const calls = { lab: '00-hello', function: 'next', arguments: [1] }
const aboutPacket = { spec, packet: { cause: 1, from: 0, to: 2 }, time: 5 }
const requests: readonly (readonly [string, (client: RunClient) => Promise<unknown>, object, object, unknown])[] = [
  ['run', (client) => client.run(spec), { spec }, { kind: 'recording', recording }, recording],
  ['inspect', (client) => client.inspect(question), question, { kind: 'inspected', data: 7 }, 7],
  ['why', (client) => client.why(question, 'r'), { ...question, rumor: 'r' }, { kind: 'explained', explanation: 7 }, 7],
  ['why-packet', (client) => client.whyPacket(aboutPacket), aboutPacket, { kind: 'explained', explanation: 7 }, 7],
  ['call', (client) => client.call(calls), calls, { kind: 'called', replies: [7] }, [7]],
]

test.each(requests)(
  'a request "%s" gets its answer or the reason for a refusal',
  async (kind, ask, body, answer, value) => {
    const { workers, client } = await open()
    const outcomes = []
    for (const said of [answer, { kind: 'refused', message: 'no room' }, { kind: 'something else' }]) {
      outcomes.push(outcomeOf(ask(client)))
      await workers[0]!.answer(said)
    }
    expect(workers[0]!.lab).toEqual(kind === 'call' ? calls.lab : undefined)
    expect(workers[0]!.asked[0]).toEqual({ kind, id: 1, ...body })
    expect(outcomes[0]!.value).toEqual(value)
    expect(outcomes[1]!.error?.message).toBe('no room')
    if (kind === 'inspect') expect(outcomes[2]).toEqual({ value: null })
    else expect(outcomes[2]!.error?.message).toContain('the worker returned no')
  },
)

test('answers find their questions in any order, and an answer to no question is ignored', async () => {
  const { workers, client } = await open()
  const outcomes = [outcomeOf(client.inspect(question)), outcomeOf(client.inspect(question))]
  for (const id of [9, 2, 2, 1]) await workers[0]!.say({ kind: 'inspected', id, data: 10 * id })
  expect(outcomes).toEqual([{ value: 10 }, { value: 20 }])
})

test.each([
  ['a lab’s file', ofLab, true, 8000, 'did not come back within 8 s'],
  ['a user’s own scenario', { ...spec, scenario: 'own' }, true, 30_000, 'did not come back within 30 s'],
  ['a worker that does not load', spec, false, 60_000, 'did not load within 60 s'],
  ['a sandbox that does not load', ofLab, false, 60_000, 'did not load within 60 s'],
])(
  '%s is stopped after a silence, and each sign of life gives it more time',
  async (_, wanted, loads, most, problem) => {
    const { idle, begin, client } = await open()
    idle.ownScenarios.add('own')
    const { run, worker } = begin(client, wanted)
    if (loads) await worker.say(ready)
    await pass(most - 1)
    await worker.answer({ kind: 'progress', events: 5 })
    await pass(most - 1)
    expect(run).toEqual({})
    expect(worker.isEnded).toBe(false)
    await pass(1)
    expect(run.error?.name).toBe('Error')
    expect(run.error?.message).toEqual(expect.stringContaining(problem))
    expect(worker.isEnded).toBe(true)
  },
)

test('the time of a lab’s file begins when its worker is loaded, and ends with its answer', async () => {
  const { begin, runOn, client, other } = await open()
  const { run, worker } = begin(client, ofLab)
  await worker.say(ready)
  const finished = await runOn(other, ofLab)
  await pass(8000)
  expect(run.error).toBeDefined()
  await pass(100_000)
  expect(finished.isEnded).toBe(false)
})

test('our own protocols may be silent for any time, even beside a question that may not', async () => {
  const { idle, begin, client } = await open()
  idle.ownScenarios.add('own')
  const { run, worker } = begin(client)
  await worker.say(ready)
  const asked = outcomeOf(client.inspect({ ...question, spec: { ...spec, scenario: 'own' } }))
  await pass(3_600_000)
  expect(run).toEqual({})
  expect(asked).toEqual({})
})

test('a worker that fails refuses all open requests, and is not used again', async () => {
  const { workers, begin, runOn, client } = await open()
  const asked = [outcomeOf(client.inspect(question)), outcomeOf(client.why(question, 'r'))]
  await workers[0]!.fail('out of memory')
  const { run, worker } = begin(client)
  await worker.fail('')
  await (await runOn(client)).fail('while it was idle')
  await settle()
  expect([...asked, run].map(({ error }) => error?.message)).toEqual([
    ...['out of memory', 'out of memory', expect.stringContaining('reloading the page')],
  ])
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, true, true])
})
