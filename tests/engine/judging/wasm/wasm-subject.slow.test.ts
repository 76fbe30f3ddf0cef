import { describe, expect, test } from 'vitest'
import type { Data } from '@peerlab/engine'
import {
  WasmProgram,
  WasmSubject,
  type NodeEvent,
  type NodeSetup,
  type Reply,
  type WasmProgramOptions,
  type WasmSubjectOptions,
} from '@peerlab/engine/judging'
import {
  add,
  buildModule,
  callHost,
  callOwn,
  copy,
  counter,
  drop,
  echoRequest,
  forever,
  grow,
  int,
  loadByte,
  memorySize,
  on,
  storeByte,
  storeWord,
  trap,
  type Code,
  type ModuleParts,
  type PlaceText,
} from '../../../support/wasm-modules.ts'

const start: NodeEvent = { kind: 'start', now: 0 }

function setupOf(node: number): NodeSetup {
  return { class: 'Node', node, address: 100 + node, neighbors: [], stream: [1, 2, 3, 4], storage: [], options: {} }
}

/** Returns a subject with nodes 0, 1, and 2. */
function subjectOf(
  parts: (text: PlaceText) => ModuleParts,
  options: WasmProgramOptions & WasmSubjectOptions = {},
): WasmSubject {
  const subject = new WasmSubject(new WasmProgram(buildModule(parts), options), options)
  for (const node of [0, 1, 2]) subject.create(setupOf(node))
  return subject
}

function startWith(body: (text: PlaceText) => Code, functions: Record<string, Code> = {}): Reply {
  return subjectOf((text) => ({ body: on('start', body(text)), functions })).deliver(0, start)
}

function failureOf(reply: Reply): string {
  return reply.ok ? 'no failure' : `${reply.error.name}: ${reply.error.message}`
}

describe('requests and effects', () => {
  test('passes bytes, negative zero, dollar keys, and key order through a module unchanged', () => {
    const subject = subjectOf((text) => ({
      body: on('message', echoRequest(text, 'emit', '{"do":"report","event":"echo","detail":@}')),
    }))
    const message = { type: 'x', z: Uint8Array.of(0, 255), a: [-0, 0.1, 2 ** 53, 'é😀'], $bytes: '00', $$: null }
    const event: NodeEvent = { kind: 'message', now: 1.5, from: 2 ** 48 - 1, message }
    const reply = subject.deliver(0, event)
    expect(reply).toEqual({ ok: true, effects: [{ do: 'report', event: 'echo', detail: event }] })
    expect(JSON.stringify(reply)).toContain(JSON.stringify(message))
  })

  test('returns every kind of effect in order', () => {
    const effects = [
      { do: 'send', to: 7, message: { type: 'hello' } },
      { do: 'set-timer', name: 'a', delay: 5, payload: [1] },
      { do: 'cancel-timer', name: 'a' },
      { do: 'report', event: 'done' },
      { do: 'store', key: 'k', value: 1 },
      { do: 'forget', key: 'k' },
    ]
    expect(startWith((text) => effects.map((effect) => callHost('emit', text(effect))))).toEqual({ ok: true, effects })
  })

  test('returns the result of an exported function', () => {
    const subject = subjectOf((text) => ({ body: on('call', echoRequest(text, 'reply', '@')) }))
    const args: Data[] = [Uint8Array.of(1), 2]
    expect(subject.call('xor', args)).toEqual({ ok: true, value: { kind: 'call', name: 'xor', args } })
  })

  test.each([
    ['{"do":', 'malformed JSON'],
    ['{"do":"launch"}', 'unknown effect'],
    ['{"do":"send","to":1,"message":{}}', 'string `type`'],
    ['{"do":"report","event":"e","detail":{"$bytes":"xyz"}}', 'hex digit pairs'],
    ['{"do":"report","event":"e","detail":{"__proto__":"$"}}', '__proto__'],
    ['{"do":"report","event":"e","detail":1e999}', 'finite'],
  ])('fails the handler that emits %s', (effect, problem) => {
    expect(failureOf(startWith((text) => callHost('emit', text(effect))))).toContain(problem)
  })

  test('forwards the output of print and of WASI', () => {
    const printed: string[] = []
    const body = (text: PlaceText): Code => [callHost('print', int(1), text('one')), writeError(text, 'two\n')]
    const onPrint = (text: string): void => void printed.push(text)
    subjectOf((text) => ({ body: on('start', body(text)) }), { onPrint }).deliver(0, start)
    expect(printed).toEqual(['one\ntwo'])
  })
})

function writeError(text: PlaceText, output: string): Code {
  const [address, length] = text(output)
  return [storeWord(0, address), storeWord(4, length), callHost('fd_write', [2, 0, 1, 8].map(int)), drop]
}

describe('isolation between nodes', () => {
  /** On every request except `create`, grows by a page and counts in a global, in the first page, and in the second. */
  const counting = (text: PlaceText): ModuleParts => {
    const [address, length] = text('{"do":"report","event":"0000"}')
    const cells = [100, 70_000].map(int)
    const values = [counter.get, ...cells.map(loadByte), memorySize]
    const count = [
      grow(1),
      counter.set(add(counter.get, int(1))),
      cells.map((cell) => storeByte(cell, add(loadByte(cell), int(1)))),
      values.map((value, i) => storeByte(add(address, int(24 + i)), add(value, int(48)))),
    ]
    return { body: [on('start', count, callHost('emit', address, length)), on('inspect', count)] }
  }
  const counts = (subject: WasmSubject, node: number): string =>
    /\d{4}/.exec(JSON.stringify(subject.deliver(node, start)))![0]

  test.each([64, 2, 1])("keeps each node's globals and memory apart with %i instances", (maxInstances) => {
    const subject = subjectOf(counting, { maxInstances })
    expect([0, 1, 0, 2, 0, 1].map((node) => counts(subject, node)).join(' ')).toBe('1112 1112 2223 1112 3334 2223')
  })

  test.each([0, 1, 2, 3, 1023])(
    "doesn't pass word %i of a chunk on to the next node that uses the instance",
    (word) => {
      // The first chunk isn't zero in the initial image, whereas the second is.
      const cells = [8192, 32_768].map((chunk) => int(chunk + 4 * word))
      const parts = (text: PlaceText): ModuleParts => {
        const [address, length] = text('{"do":"report","event":"0000"}')
        const count = cells.map((cell, i) => [
          storeByte(cell, add(loadByte(cell), int(1))),
          storeByte(add(address, int(24 + i)), add(loadByte(cell), int(48))),
        ])
        const _initialize = storeByte(int(10_000), int(1))
        return { body: on('start', count, callHost('emit', address, length)), functions: { _initialize } }
      }
      const subject = subjectOf(parts, { maxInstances: 1 })
      expect([0, 1, 0].map((node) => counts(subject, node)).join(' ')).toBe('1100 1100 2200')
    },
  )

  test('gives a restarted node a clean memory of the initial size', () => {
    const subject = subjectOf(counting)
    counts(subject, 0)
    subject.create(setupOf(0))
    expect(counts(subject, 0)).toBe('1112')
  })

  test.each([64, 1])("inspecting a node doesn't change it with %i instances", (maxInstances) => {
    const subject = subjectOf(counting, { maxInstances })
    counts(subject, 0)
    subject.inspect(0)
    expect(counts(subject, 0)).toBe('2223')
  })

  test('starts every node from the state that _initialize left', () => {
    const subject = subjectOf((text) => ({ ...counting(text), functions: { _initialize: counter.set(int(5)) } }))
    expect([counts(subject, 0), counts(subject, 1)]).toEqual(['6112', '6112'])
  })

  test('keeps running the other nodes after one traps', () => {
    const subject = subjectOf(() => ({ body: on('timer', trap) }))
    expect(subject.deliver(0, { kind: 'timer', now: 0, name: 'a' }).ok).toBe(false)
    expect([0, 1].map((node) => subject.deliver(node, start).ok)).toEqual([false, true])
  })
})

describe('state', () => {
  const state = { $name: 'Gossip', seen: { $set: ['ab'] }, ids: { $map: [[1, { $bytes: '0102' }]] } }
  const subject = (): WasmSubject => subjectOf((text) => ({ body: on('inspect', callHost('reply', text(state))) }))

  test('shows type names, sets, and maps', () => {
    expect(subject().inspect(0)?.fields).toMatchObject({
      name: 'Gossip',
      entries: [
        ['seen', { kind: 'set', entries: [[0, 'ab']] }],
        ['ids', { kind: 'map', entries: [[1, { text: 'Uint8Array(2) 0102' }]] }],
      ],
    })
  })

  test('measures entries and bytes as it does for TypeScript', () => {
    expect(subject().measure(0)).toMatchObject({ entries: 4, bytes: 'seen'.length + 'ids'.length + 4 })
  })

  test('counts a state that is too large to list as huge, so that the leak is still found', () => {
    expect(subjectOf(() => ({ body: on('inspect', grow(2000)) })).measure(0)?.entries).toBe(1_000_000)
  })
})

describe('failures and limits', () => {
  const rustName = '_ZN52_$LT$gossip..Gossip$u20$as$u20$peerlab..Protocol$GT$8on_start17h0123456789abcdefE'

  test('reports a panic with its file and line', () => {
    const panic = { message: 'oops', file: 'src/gossip.rs', line: 4, column: 9 }
    expect(startWith((text) => callHost('fail', text(panic)))).toEqual({
      ok: false,
      error: { name: 'panic', message: 'oops', stack: '    at src/gossip.rs:4:9' },
    })
  })

  test("reports a fatal error of Go's runtime at the innermost line of package main", () => {
    const report = 'fatal error: boom\n\nruntime.throw()\n\truntime/panic.go:9\nmain.f()\n\t./gossip.go:12 +0x1\n'
    expect(startWith((text) => [writeError(text, report), callHost('proc_exit', int(2))])).toEqual({
      ok: false,
      error: { name: 'fatal error', message: 'boom', stack: '    at gossip.go:12:1' },
    })
  })

  test.each([
    [rustName, '_ZN4core3cmp3max17h0123456789abcdefE', 'gossip::Gossip::on_start'],
    ['_RNvCs1a_6gossip7forward', '_RNvNtCs2b_4core3cmp3max', 'gossip::forward'],
    ['main.__Gossip_.OnStart', 'runtime.mapassign', 'Gossip.OnStart'],
  ])('names %s rather than the library function that trapped', (own, library, shown) => {
    const reply = startWith(() => callOwn(0), { [own]: callOwn(1), [library]: trap })
    expect(failureOf(reply)).toBe(`Trap: the code trapped in ${shown} (unreachable)`)
  })

  test.each<[string, (text: PlaceText) => Code]>([
    ['an empty loop', () => forever()],
    ['a loop of large copies', () => [grow(100), forever(copy(int(0), int(1), int(6_000_000)))]],
    ['a loop that prints', (text) => forever(callHost('print', int(1), text('x'.repeat(1000))))],
  ])('stops %s at the step limit', (_, body) => {
    expect(failureOf(startWith(body))).toBe('EndlessLoop: exceeded 100 million steps')
  })

  test('counts one step per call, and one per 16 bytes that are copied', () => {
    const steps: number[] = []
    const body = [on('timer', callOwn(0), callOwn(0), copy(int(0), int(0), int(160)))]
    const subject = subjectOf(() => ({ body, functions: { f: [] } }), { onSteps: (count) => steps.push(count) })
    const event = { now: 0, name: 'a' }
    for (const kind of ['start', 'timer'] as const) subject.deliver(0, { ...event, kind })
    expect(steps.at(-1)! - steps.at(-2)!).toBe(12)
  })

  test.each<[string, (text: PlaceText) => Code, string]>([
    ['grows its memory forever', () => forever(grow(100)), 'a node exceeded the memory limit of 64 MiB'],
    ['grows its memory by 2^32 - 1 pages', () => grow(-1), 'a node exceeded the memory limit of 64 MiB'],
    ['recurses forever', () => callOwn(0), 'the stack overflowed in recurse'],
    ['emits forever', (text) => forever(callHost('emit', text({ do: 'report', event: 'e' }))), '10000 actions'],
    ['sleeps', () => forever(callHost('poll_oneoff', [0, 0, 0, 0].map(int)), drop), 'Set a timer instead'],
    ['exits', () => callHost('proc_exit', int(0)), 'exited with status 0'],
    ['passes a bad pointer', () => callHost('emit', int(65_000), int(1000)), 'outside its memory'],
  ])('fails a node that %s', (_, body, problem) => {
    expect(failureOf(startWith(body, { recurse: callOwn(0) }))).toContain(problem)
  })

  test('limits the memory of all nodes together, and frees the share of a removed node', () => {
    const subject = subjectOf(() => ({ body: on('start', grow(10)) }), { maxTotalMiB: 1 })
    expect(subject.deliver(0, start).ok).toBe(true)
    expect(failureOf(subject.deliver(1, start))).toContain('the nodes together exceeded the memory limit of 1 MiB')
    subject.remove(0)
    expect(subject.deliver(2, start).ok).toBe(true)
  })
})

describe('loading', () => {
  test.each<[string, ModuleParts, string]>([
    ['writes to the global that will hold its step counter', { body: [int(1), 0x24, 1] }, "isn't valid WebAssembly"],
    ['exports a reserved name', { entryPoint: 'peerlab:fuel' }, 'a reserved name'],
    ['has an unknown import', { lastImport: ['env', 'now'] }, 'imports "now" from "env"'],
    ['has no entry point', { entryPoint: 'main' }, 'must export a function named peerlab_v1'],
    ['targets a later ABI', { entryPoint: 'peerlab_v2' }, 'only supports peerlab_v1'],
    ['shares its memory', { memory: [3, 1, 1] }, 'threads'],
    ['starts with too much memory', { memory: [0, 0x81, 0x01] }, '9 MiB of initial memory'],
    ['has a huge table', { tableSize: 1e6 }, '1000000 table entries'],
    ['grows a table', { body: [0xd0, 0x70, int(1), 0xfc, 15, 0, drop] }, 'modify tables'],
    ['uses SIMD', { body: [int(0), 0xfd, 17, drop] }, 'SIMD'],
    ['uses tail calls', { body: [int(0), 0x12, 8] }, 'tail calls'],
    ['has data outside its memory', { memory: [0, 0] }, "can't be loaded"],
    ['initializes too much memory', { functions: { _initialize: grow(128) } }, 'memory limit of 8 MiB'],
    ['never finishes initializing', { functions: { _initialize: forever() } }, 'exceeded 100 million steps'],
  ])('rejects a module that %s', (_, parts, problem) => {
    expect(() => new WasmProgram(buildModule(() => parts))).toThrow(problem)
  })
})
