/** What a worker answers to its page. */
import * as engine from '@peerlab/engine'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test, vi } from 'vitest'
import { loadedLab } from '../../../../recording/loaded-lab.ts'
import { record } from '../../../../recording/record.ts'
import type { Answer, Request } from '../../../../slides/theme/player/messages.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { settle } from '../../support/page.ts'

const spec = { scenario: 'hello', seed: 1 }
const ofLab = { ...spec, lab: '00-hello' }

class Silent {
  onMessage(): void {}
}

/** A worker whose lab file exports this. */
async function start(exports: Record<string, unknown> = { Hello: Silent }, mocks: Record<string, object> = {}) {
  vi.resetModules()
  mockModules(mocks)
  const { serveRuns } = await import('../../../../slides/theme/player/serve-runs.ts')
  const told: Answer[] = []
  const [labs, transferred]: [string[], ArrayBuffer[]] = [[], []]
  let hear: (request: Request) => void
  const tell = (answer: Answer, buffers: ArrayBuffer[] = []): void => {
    told.push(answer)
    transferred.push(...buffers)
  }
  serveRuns({ listen: (listener) => (hear = listener), tell }, async (lab) => {
    labs.push(lab)
    return loadedLab(exports, 'Hello', 'text')
  })
  /** Returns the last answer. */
  const ask = async (request: object): Promise<Answer> => {
    hear({ id: 7, ...request } as Request)
    await vi.dynamicImportSettled()
    await settle()
    return told.at(-1)!
  }
  return { ask, told, labs, transferred }
}

test('a worker says that it is ready, that it begins, and then hands over the run without a copy', async () => {
  const { ask, told, labs, transferred } = await start()
  const { recording } = (await ask({ kind: 'run', spec })) as Extract<Answer, { kind: 'recording' }>
  expect(told.slice(0, -1)).toEqual([
    { kind: 'ready', id: 0 },
    { kind: 'progress', id: 7, events: 0, time: 0 },
  ])
  expect(told.at(-1)!.id).toBe(7)
  expect(recording.fingerprint).toEqual(record(spec).fingerprint)
  expect(labs).toEqual([])
  expect(transferred).toContain(recording.packets.sent.buffer)
})

test('a long run gives signs of life while it is recorded, and while it is made for a question', async () => {
  // Here five events are long.
  const slowly: typeof record = (wanted, options) => {
    const run = new engine.Run(wanted)
    run.finish({ slice: 5, onSlice: () => options!.onSlice!(run) })
    return record(wanted)
  }
  for (const kind of ['run', 'inspect']) {
    const mocks = { '/recording/record.ts': { record: slowly, slice: 5 } }
    const { ask, told } = await start({}, mocks)
    await ask({ kind, spec, node: 1, time: 1000 })
    expect(told.at(-2)).toEqual({ kind: 'progress', id: 7, events: 20, time: expect.toSatisfy((time) => time > 0) })
  }
})

test('a node is shown as it was at the moment that is asked for, in any order, and with the lab’s file in its place', async () => {
  const { ask, labs } = await start()
  const hasAnswered = async (wanted: object, node: number, time: number): Promise<boolean> => {
    const { data } = (await ask({ kind: 'inspect', spec: wanted, node, time })) as { data: object }
    return typeof (data as { answeredAt: unknown }).answeredAt === 'number'
  }
  expect(await hasAnswered(spec, 1, 1000), 'at the end').toBe(true)
  expect(await hasAnswered(spec, 1, 1), 'after seeking back').toBe(false)
  expect(await hasAnswered(spec, 1, 1000), 'after seeking forward again').toBe(true)
  expect(await hasAnswered(ofLab, 1, 1000), 'the node that runs the silent lab file').toBe(false)
  expect(await hasAnswered(ofLab, 2, 1000), 'a node that runs the built-in protocol').toBe(true)
  expect(labs).toEqual(['00-hello'])
})

test('a rumor and a packet are explained by what happened until that moment', async () => {
  const { ask } = await start()
  const gossip = { scenario: 'gossip', seed: 7, parameters: { size: 12 } }
  const { cause, from, to } = record(gossip).packets
  const packet = { cause: cause[0], from: from[0], to: to[0] }
  const explained = (words: string) => ({
    kind: 'explained',
    id: 7,
    explanation: { answer: expect.stringContaining(words) },
  })
  expect(await ask({ kind: 'why', spec: gossip, node: 3, rumor: 'none', time: 500 })).toMatchObject(
    explained('no node has none'),
  )
  expect(await ask({ kind: 'why-packet', spec: gossip, packet, time: 500 })).toMatchObject(
    explained(`node ${to[0]} got`),
  )
})

test('a function of a lab’s file is called once for each argument', async () => {
  const { ask } = await start({ twice: (value: number) => 2 * value })
  expect(await ask({ kind: 'call', lab: '00-hello', function: 'twice', arguments: [1, 4] })).toEqual({
    ...{ kind: 'called', id: 7 },
    replies: [2, 8].map((value) => ({ ok: true, value })),
  })
})

class Broken {
  onMessage(): void {
    throw new TypeError('no luck')
  }
}

test.each([
  ['a scenario that does not exist', { ...spec, scenario: 'none' }, { Hello }, /^there is no scenario "none"/],
  ['a file without the class', ofLab, {}, /^the file must export a class named Hello/],
  ['a handler that throws', ofLab, { Hello: Broken }, /^(?!.*SubjectError).*node 1.*no luck/s],
])('%s is refused in plain words', async (_, wanted, exports, words) => {
  const { ask } = await start(exports)
  expect(await ask({ kind: 'run', spec: wanted })).toEqual({
    kind: 'refused',
    id: 7,
    message: expect.stringMatching(words),
  })
})

test('runs wait for the user’s own scenarios, even behind a broken one, and only those have a limit of events', async () => {
  const done: unknown[] = []
  const hello = engine.findScenario('hello')
  const { ask, told } = await start(
    {},
    {
      'own.js': { default: { ...hello, id: 'own' } },
      'broken.js': {},
      'trace.js': { noted: { peers: ['a', 'b'], messages: [], events: [] } },
      // The real list of scenarios is shared by all tests.
      '@peerlab/engine': {
        ...engine,
        addScenario: ({ id }: engine.Scenario) => done.push(`add ${id}`),
        Run: function ({ scenario }: engine.RunSpec) {
          done.push(`read ${scenario}`)
        },
      },
      '/recording/record.ts': {
        slice: 5,
        record: (_: unknown, { maxEvents }: { maxEvents: number }) => done.push(maxEvents) && record(spec),
      },
    },
  )
  for (const module of ['broken.js', 'own.js', 'trace.js']) void ask({ kind: 'scenario', module })
  for (const scenario of ['own', 'hello']) await ask({ kind: 'run', spec: { ...spec, scenario } })
  expect(done).toEqual(['add own', 'add replay', 'read replay', 1_000_000, Infinity])
  expect(told.map(({ kind }) => kind)).toEqual(['ready', 'progress', 'recording', 'progress', 'recording'])
})
