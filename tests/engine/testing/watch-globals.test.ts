/* oxlint-disable no-restricted-globals, no-restricted-properties, peerlab/no-restricted-syntax -- These calls are the subject. */
import { runInThisContext } from 'node:vm'
import { drawKeyPair, sign } from '@peerlab/engine'
import { simulate } from '@peerlab/engine/testing'
import { expect, test } from 'vitest'
import { guardLoops } from '../../../compiler/scenarios/guard-loops.ts'
import { captureWarnings } from './capture-warnings.ts'

/** Passes its host to a function when it starts. */
class Caller {
  readonly onStart: () => void
  constructor(host, { call }) {
    this.onStart = () => void call(host)
  }
  onMessage(): void {}
}

test.each([
  ['Math.random()', () => Math.random(), 'host.random'],
  ['crypto.randomUUID()', () => crypto.randomUUID(), 'host.random'],
  ['crypto.getRandomValues()', () => crypto.getRandomValues(new Uint8Array(1)), 'host.random'],
  ['Date.now()', () => Date.now(), 'host.now'],
  ['new Date()', () => new Date(), 'host.now'],
  ['performance.now()', () => performance.now(), 'host.now'],
  ['process.hrtime.bigint()', () => process.hrtime.bigint(), 'host.now'],
  ['setTimeout()', () => clearTimeout(setTimeout(() => undefined)), 'host.setTimer'],
  ['setInterval()', () => clearInterval(setInterval(() => undefined)), 'host.setTimer'],
])('a protocol that calls %s gets one warning over all seeds, and one in each diagram', (name, call, alternative) => {
  const warnings = captureWarnings()
  const networks = [1, 2].map((seed) => simulate(Caller, { links: 'a-b', options: { call }, seed }))
  for (const network of networks) network.run()
  const problem = `Warning: Node a called ${name} at watch-globals.test.ts:line, which the seed doesn't control.`
  expect(warnings()).toEqual([expect.stringContaining(`${problem}\nUse ${alternative}`)])
  for (const network of networks) expect(network.diagram()).toContain(`Warning: Node a called ${name}`)
})

test("the test's own callbacks get no warning", () => {
  const warnings = captureWarnings()
  const call = (host) => (host.send(host.neighbors[0], { type: 'hello' }), host.report('started'))
  const network = simulate(Caller, { links: 'a-b', options: () => ({ call, created: Date.now() }) })
  network.drop(() => Math.random() < 1)
  network.invariant('always', () => performance.now() >= 0)
  network.simulation.observe({ onReport: () => new Date(), onEvent: () => new Date() })
  network.runUntil(() => Date.now() > 0 && network.now > 0)
  expect(warnings()).toEqual([])
})

test('a fixed date, a signature, and console output get no warning', () => {
  const warnings = captureWarnings()
  const call = (host) => {
    expect(new Date(5)).toBeInstanceOf(Date)
    sign(new Uint8Array(1), drawKeyPair(host.random).secretKey)
    console.log()
  }
  simulate(Caller, { links: 'a', options: { call } }).run()
  expect(warnings()).toEqual([])
})

test.each([
  ['nothing', '', []],
  ['performance.now()', 'performance.now()', ['performance.now() at sum.js:2']],
  ['Date.now()', 'Date.now()', ['Date.now() at sum.js:2']],
])("a guarded loop that calls %s is warned about that, and not about the guard's clock", (_, body, expected) => {
  captureWarnings()
  const source = `() => { for (let i = 0; i < 100; i++)\nif (i === 99) { ${body} } }`
  const call = runInThisContext(guardLoops(source, 'sum.js'), 'sum.js')
  const network = simulate(Caller, { links: 'a', options: { call } })
  network.run()
  expect(network.diagram().match(/(?<=called ).+(?=, which)/g) ?? []).toEqual(expected)
})

test('the globals are restored after a handler throws', () => {
  const globals = () => [Math.random, Date, Date.now, setTimeout, Object.getOwnPropertyNames(performance)]
  const before = globals()
  const network = simulate(Caller, { links: 'a', options: { call: () => expect.fail('broken') } })
  expect(() => network.run()).toThrow('broken')
  expect(globals()).toEqual(before)
})
