/** Tests what student code can access, both from its realm and after escaping into the sandbox process. */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { drawKeyPair, Run, sign, type Random, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith, type NodeSetup, type Subject } from '@peerlab/engine/judging'
import { afterEach, describe, expect, test } from 'vitest'
import { Sandbox } from '../../../../cli/grading/sandbox/sandbox.ts'
import { graderPrograms } from '../../../../cli/grading/programs/programs.ts'
import { Grader } from '../../../../cli/grading/grader.ts'
import { foldersOf } from '../../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { close, listening } from '../../support/ports.ts'
import { folderWith, isolated, isolatedSource, printed } from '../isolated.ts'
import * as gossipSolution from '../../../../solutions/03-gossip/gossip.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const solution = join(foldersOf('03-gossip').solution, 'gossip.ts')
const cleanups: (() => unknown)[] = []
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
})

const setup = (node: number): NodeSetup => ({
  class: 'Probe',
  node,
  address: node,
  neighbors: [],
  stream: [1, 2, 3, node],
  storage: [],
  options: {},
})

describe('a node in the sandbox', () => {
  const spec: RunSpec = {
    scenario: 'gossip',
    seed: 5,
    parameters: { style: 'gossip', loss: 0.2, rumors: 3, size: 90, degree: 6 },
    actions: [
      { time: 40, input: { action: 'crash', with: { node: 3 } } },
      { time: 900, input: { action: 'restart', with: { node: 3 } } },
    ],
  }
  const fingerprint = (subject: Subject): string => {
    const run = new Run(spec, { substitute: substituteWith(subject, { class: 'Gossip' }) })
    run.finish()
    return run.session.simulation.fingerprint
  }

  test('a run has the same fingerprint with and without the sandbox', async () => {
    const direct = fingerprint(new LocalSubject({ ...gossipSolution }))
    expect(fingerprint(await isolated(foldersOf('03-gossip').solution, 'gossip.ts'))).toBe(direct)
  })

  test('a node generates the same keys and signatures with and without the sandbox', async () => {
    const source = `
      import { drawKeyPair, sign, verify } from '@peerlab/engine/lab'
      export function signed(text) {
        const { publicKey, secretKey } = drawKeyPair({ integer: () => 7 })
        const signature = sign(text, secretKey)
        return [publicKey, signature, verify(signature, text, publicKey), verify(signature, publicKey, publicKey)]
      }`
    const { publicKey, secretKey } = drawKeyPair({ integer: () => 7 } as unknown as Random)
    const text = Uint8Array.of(1, 2, 3)
    const subject = await isolatedSource(source)
    const reply = subject.call('signed', [text])
    expect(reply).toMatchObject({ ok: true, value: [publicKey, sign(text, secretKey), true, false] })
  })

  test('a sandboxed node shares no memory with other nodes, and loses its own memory after a crash', async () => {
    const subject = await isolatedSource(`
      let count = 0
      const g = globalThis as any
      export class Probe {
        constructor(readonly host: any) {}
        onStart() {
          const before = [count++, g.mine, (Array.prototype as any).mine, (Object as any).mine, (Error as any).mine]
          g.mine = (Array.prototype as any).mine = (Object as any).mine = (Error as any).mine = 1
          this.host.report('saw', before.map((value: unknown) => value ?? 0))
        }
      }`)
    const saw = (node: number): unknown => {
      subject.remove(node)
      expect(subject.create(setup(node))).toMatchObject({ ok: true })
      return subject.deliver(node, { kind: 'start', now: 0 })
    }
    const untouched = { ok: true, effects: [{ do: 'report', event: 'saw', detail: [0, 0, 0, 0, 0] }] }
    expect(saw(0)).toEqual(untouched)
    expect(saw(1)).toEqual(untouched)
    expect(saw(0)).toEqual(untouched)
  })

  test("a sandboxed node can't hide that it mutated a message by replacing JavaScript built-ins", async () => {
    const subject = await isolatedSource(`
      const lists = [[], new Map(), new Set(), '', new Uint8Array()]
      const holders = new Set<any>([Object, JSON, Reflect, Function, Number, Math, Symbol, RegExp, ArrayBuffer, Int32Array, globalThis])
      for (const list of lists) holders.add(list.constructor).add(Object.getPrototypeOf(list[Symbol.iterator]()))
      for (const each of holders) holders.add(each.prototype ?? each).add(Object.getPrototypeOf(each) ?? each)
      const places = [...holders].flatMap((holder) => Reflect.ownKeys(holder).map((name) => ({ holder, name })))
      // Inherited properties can be shadowed too.
      for (const name of Reflect.ownKeys(Object.getPrototypeOf(Uint8Array.prototype))) places.push({ holder: Uint8Array.prototype, name })
      const { defineProperty } = Reflect
      const trap = { get: () => { throw 'a replaced builtin was used' } }
      export class Probe {
        constructor(readonly host: any) {}
        onStart() {
          places.forEach(({ holder, name }) => defineProperty(holder, name, trap))
        }
        onMessage(from: number, message: any) {
          this.host.send(from, message)
          this.host.storage.set('last', message.list)
          message.more[0].added = 1
        }
      }`)
    subject.create(setup(0))
    subject.deliver(0, { kind: 'start', now: 0 })
    const message = { type: 'a', bytes: new Uint8Array(301), list: [1, -0], more: [{ '~': 1 }] }
    expect(subject.deliver(0, { kind: 'message', now: 1, from: 1, message })).toEqual({
      ok: true,
      effects: [
        { do: 'send', to: 1, message },
        { do: 'store', key: 'last', value: message.list },
      ],
      changed: '.more[0].added: undefined → 1',
    })
  })

  test('a sandboxed node can use WeakRef and FinalizationRegistry, but never observes garbage collection', async () => {
    const subject = await isolatedSource(`export function kept() {
        const [registry, peer] = [new FinalizationRegistry(() => undefined), { name: 'a peer' }]
        registry.register(peer, undefined, peer)
        return [new WeakRef(peer).deref()!.name, registry.unregister(peer)]
      }`)
    expect(subject.call('kept', [])).toEqual({ ok: true, value: ['a peer', true] })
  })

  test("a sandboxed node can't escape its JavaScript realm", async () => {
    const subject = await isolatedSource(`
      const tries: Record<string, () => unknown> = {
        process: () => (globalThis as any).process,
        require: () => (globalThis as any).require,
        constructor: () => (globalThis as any).constructor.constructor('return process')(),
        functionOf: () => (probe as any).constructor('return process')(),
        asyncFunction: () => Object.getPrototypeOf(async () => {}).constructor('return process')(),
        generator: () => Object.getPrototypeOf(function* () {}).constructor('return process')().next().value,
        eval: () => (0, eval)('process'),
        caller: () => (function f(this: unknown) { return (f as any).caller?.constructor('return process')() })(),
        callSites: () => {
          let found: unknown
          ;(Error as any).prepareStackTrace = (_: unknown, sites: any[]) => {
            found = sites.map((site) => [site.getThis?.(), site.getFunction?.()]).flat().find((each) =>
              each != null && !(each instanceof Object) && typeof each !== 'string')
            return ''
          }
          void new Error().stack
          return found
        },
        overflow: () => {
          const outside: unknown[] = []
          const down = (): void => { try { down() } catch (error) { if (!(error instanceof RangeError)) outside.push(error) ; throw error } }
          try { down() } catch {}
          return outside[0]
        },
        stringTrap: () => {
          const before = String.prototype.indexOf
          let found: unknown
          String.prototype.indexOf = function (this: any) { found = this instanceof Object ? this : undefined; return before.apply(this, arguments as any) }
          return found && !(found instanceof Object) ? found : undefined
        },
        console: () => { const c = (globalThis as any).console.log.constructor; return c === Function ? undefined : c },
        shadowRealm: () => (globalThis as any).ShadowRealm,
        wasm: () => (globalThis as any).WebAssembly,
        date: () => (globalThis as any).Date,
        temporal: () => (globalThis as any).Temporal,
        random: () => Math.random(),
      }
      export function probe(): string[] {
        return Object.entries(tries).filter(([, attempt]) => { try { return attempt() !== undefined } catch { return false } }).map(([name]) => name)
      }`)
    expect(subject.call('probe', [])).toEqual({ ok: true, value: [] })
  })

  test("a sandboxed node can't exploit a host error that it catches during a stack overflow", async () => {
    const subject = await isolatedSource(`
      Error.stackTraceLimit = 10
      let foreign: any
      const down = (): void => {
        try { void new Error('x').stack; down() } catch (error) { if (!(error instanceof Object)) foreign = error }
      }
      export function probe() {
        down()
        if (foreign === undefined) return ['no such error']
        const open: string[] = []
        const seen = new Set<unknown>([foreign])
        const look = (value: any, path: string): void => {
          if (value === null || !['object', 'function'].includes(typeof value) || seen.has(value)) return
          seen.add(value)
          try { value.mark = 1 } catch {}
          if (Object.hasOwn(value, 'mark')) open.push(path)
          for (const key of Reflect.ownKeys(value)) {
            const { value: held, get, set } = Reflect.getOwnPropertyDescriptor(value, key)!
            for (const each of [held, get, set]) look(each, path + '.' + String(key))
          }
          look(Object.getPrototypeOf(value), path + '.__proto__')
        }
        look(Object.getPrototypeOf(foreign), 'error')
        look(foreign.constructor.constructor, 'Function')
        try { open.push(typeof foreign.constructor.constructor('return process')()) } catch {}
        return [seen.size > 50, ...open]
      }`)
    expect(subject.call('probe', [])).toEqual({ ok: true, value: [true] })
  })

  test("an error in a sandboxed node has a stack trace with the line numbers of the student's source file", async () => {
    const subject = await isolatedSource(`
      export class Probe {
        onStart(): void {
          const rumor = undefined as unknown as { id: string }
          console.log('looking at', { id: 1 })
          rumor.id.trim()
        }
      }`)
    subject.create(setup(0))
    const reply = subject.deliver(0, { kind: 'start', now: 0 })
    expect(reply).toMatchObject({ ok: false, error: { name: 'TypeError' } })
    expect(JSON.stringify(reply)).toMatch(/lab\.ts:6:\d+/)
    expect(printed).toBe('looking at { id: 1 }\n')
  })

  test('a sandboxed node gets an error that suggests an alternative to each clock, timer, and socket', async () => {
    const advice = {
      'Date.now()': 'use host.now for the current time',
      'new Date()': 'use host.now for the current time',
      'Math.random()': 'use host.random',
      'setTimeout(() => {}, 1)': 'use host.setTimer',
      'fetch("x")': 'use host.send to send messages',
      'Buffer.from("x")': 'use Uint8Array',
    }
    const calls = Object.keys(advice).map((code) => `() => ${code}`)
    const subject = await isolatedSource(`export const probe = (i) => [${calls.join()}][i]()`)
    for (const [i, text] of Object.values(advice).entries()) {
      const error = { name: 'ReferenceError', message: expect.stringContaining(text) }
      expect(subject.call('probe', [i])).toMatchObject({ ok: false, error })
    }
  })

  test("structuredClone, btoa, and atob belong to the node's realm, as do their results and errors", async () => {
    const subject = await isolatedSource(`
      const thrown = (call) => { try { call() } catch (error) { return error } }
      const errors = [() => atob('?'), () => btoa('日'), () => structuredClone(new Proxy({}, {}))].map(thrown)
      export const probe = () => [structuredClone, btoa, atob, structuredClone({}), ...errors].every((each) => each instanceof Object)`)
    expect(subject.call('probe', [])).toEqual({ ok: true, value: true })
  })

  test('a sandboxed node encodes and decodes text as Node does', async () => {
    const subject = await isolatedSource(`
      export function probe(text: string) { const bytes = new TextEncoder().encode(text); return [bytes, new TextDecoder().decode(bytes)] }`)
    for (const text of ['', 'abc', 'Grüße', '日本', '🦉', 'a\u0000b']) {
      const bytes = new TextEncoder().encode(text)
      expect(subject.call('probe', [text])).toEqual({ ok: true, value: [new Uint8Array(bytes), text] })
    }
  })
})

/**
 * Runs a module directly in the sandbox process, to simulate code that has escaped its realm. The process reads its
 * requests from an empty file, so it finishes its setup, leaves the request loop, and then runs the module.
 * Returns the JSON that the module wrote to standard error.
 */
async function runInSandboxProcess(code: string, namespaces: boolean): Promise<unknown> {
  const prelude = "process.argv[3] = require('node:fs').openSync(process.argv[2] + '/lab.js')"
  const postlude = `import('data:text/javascript;base64,${Buffer.from(code).toString('base64')}').then(() => process.exit())`
  const files = (await graderPrograms()).sandbox
  const sandbox = new Sandbox({ ...files, process: `${prelude}\n${files.process}\n${postlude}` }, '', { namespaces })
  cleanups.push(() => sandbox.dispose())
  return JSON.parse((await sandbox.exited).stderr)
}

test("code that escapes its realm can't access files, databases, processes, threads, native code, the inspector, or the environment", async () => {
  process.env['PEERLAB_TEST_SECRET'] = 'x'
  cleanups.push(() => delete process.env['PEERLAB_TEST_SECRET'])
  const open = await runInSandboxProcess(
    `
    import { writeSync, readFileSync, writeFileSync, readdirSync } from 'node:fs'
    import { spawnSync } from 'node:child_process'
    import { Worker } from 'node:worker_threads'
    const tries = {
      read: () => readFileSync('/etc/passwd'),
      list: () => readdirSync('/tmp'),
      write: () => writeFileSync(process.argv[2] + '/x', ''),
      database: () => new (process.getBuiltinModule('node:sqlite').DatabaseSync)(':memory:'),
      spawn: () => { const { error } = spawnSync('true'); if (error) throw error },
      thread: () => new Worker('1', { eval: true }),
      addon: () => process.dlopen({ exports: {} }, '/x.node'),
      nativeLibrary: () => process.getBuiltinModule('node:ffi').dlopen(null),
      wasi: () => new (process.getBuiltinModule('node:wasi').WASI)({ version: 'preview1' }),
      inspector: () => new (process.getBuiltinModule('node:inspector').Session)().connect(),
      environment: () => { if (process.env.PEERLAB_TEST_SECRET === undefined) throw 1 },
    }
    const open = Object.entries(tries).filter(([, attempt]) => { try { attempt(); return true } catch { return false } })
    writeSync(2, JSON.stringify(open.map(([name]) => name)) + '\\n')`,
    true,
  )
  expect(open).toEqual([])
})

test("code that escapes its realm can't access the network, even without namespaces", async () => {
  let connectionCount = 0
  const server = await listening(0, '127.0.0.1')
  cleanups.push(() => close(server))
  server.on('connection', (socket) => {
    connectionCount++
    socket.destroy()
  })
  const { port } = server.address() as { readonly port: number }
  const nameServer = createSocket('udp4').bind(0, '127.0.0.1')
  cleanups.push(() => nameServer.close())
  await once(nameServer, 'listening')
  const socketPath = join(createTempDir(), 'socket')
  if (process.platform !== 'win32') {
    const local = createServer((socket) => server.emit('connection', socket)).listen(socketPath)
    cleanups.push(() => close(local))
  }
  const results = await runInSandboxProcess(
    `
    import { writeSync } from 'node:fs'
    import dgram from 'node:dgram'
    import dns from 'node:dns/promises'
    import http from 'node:http'
    import http2 from 'node:http2'
    import net from 'node:net'
    import tls from 'node:tls'
    const there = { host: '127.0.0.1', port: ${port} }
    const url = 'http://127.0.0.1:${port}'
    /** Resolves with the outcome of the first event. */
    const first = (emitter, good) => new Promise((resolve) => {
      emitter.on(good, () => resolve('open'))
      // A permission error is thrown asynchronously, so try/catch misses it.
      process.once('uncaughtException', ({ code }) => resolve(code === 'ERR_ACCESS_DENIED' ? 'closed' : code))
      for (const bad of ['error', 'close']) emitter.on(bad, () => resolve('closed'))
    })
    const tries = {
      net: () => first(net.connect(there), 'connect'),
      unixSocket: () => first(net.connect(${JSON.stringify(socketPath)}), 'connect'),
      dns: () => {
        const resolver = new dns.Resolver({ timeout: 100, tries: 1 })
        resolver.setServers(['127.0.0.1:${nameServer.address().port}'])
        return resolver.resolve4('peerlab.test').catch(({ code }) => (code === 'ERR_ACCESS_DENIED' ? 'closed' : code))
      },
      tls: () => first(tls.connect(there), 'connect'),
      http: () => first(http.get(url), 'response'),
      http2: () => first(http2.connect(url), 'connect'),
      fetch: () => fetch(url).then(() => 'open', () => 'closed'),
      listen: () => first(net.createServer().listen(0, '127.0.0.1'), 'listening'),
      bind: () => first(dgram.createSocket('udp4').bind(0, '127.0.0.1'), 'listening'),
    }
    const found = {}
    for (const [name, attempt] of Object.entries(tries)) {
      try { found[name] = await attempt() } catch { found[name] = 'closed' }
    }
    writeSync(2, JSON.stringify(found) + '\\n')`,
    false,
  )
  expect(new Set(Object.values(results as object))).toEqual(new Set(['closed']))
  expect(Object.keys(results as object)).toHaveLength(9)
  expect(connectionCount).toBe(0)
})

test.skipIf(process.platform === 'win32')('runs code when the temporary directory is behind a symlink', async () => {
  const dir = createTempDir()
  symlinkSync(tmpdir(), join(dir, 'link'))
  const before = process.env['TMPDIR']
  cleanups.push(() => (before === undefined ? delete process.env['TMPDIR'] : (process.env['TMPDIR'] = before)))
  process.env['TMPDIR'] = join(dir, 'link')
  const subject = await isolatedSource('export const probe = () => 1')
  expect(subject.call('probe', [])).toEqual({ ok: true, value: 1 })
})

describe('the sandbox without named pipes', () => {
  test.each([
    ['passes a correct solution', '', 'passed'],
    ['stops an infinite loop', 'for (;;);', 'timed-out'],
  ])('the grader %s', async (_what, code, status) => {
    const dir = folderWith('gossip.ts', `${code}\n${readFileSync(solution, 'utf8')}`)
    const grader = new Grader({ transport: 'bridge' })
    cleanups.push(() => grader.close())
    const { tasks } = await grader.grade(findManifest('03-gossip'), { folder: dir, tasks: ['deliver'], timeout: 3000 })
    expect(tasks[0]).toMatchObject({ id: 'deliver', status })
  })
})
