import { expect, test } from 'vitest'
import { isolatedSource, printed } from '../isolated.ts'

test('the console formats huge and unusual values without running any of their code', async () => {
  const subject = await isolatedSource(`
      export function probe() {
        let calls = 0
        const traps = new Proxy({}, { get: () => void calls++ })
        const cycle: any = { get a() { return calls++ }, toJSON: () => calls++ }
        cycle.self = cycle
        console.log(cycle, new Proxy(new Proxy({ b: 1n }, traps), traps), 'x'.repeat(5e8))
        console.log(Object.assign([], { 4e9: 'peer' }))
        return calls
      }`)
  expect(subject.call('probe', [])).toEqual({ ok: true, value: 0 })
  expect(printed).toContain('{ a: (getter), toJSON: (a function), self: (circular) } { b: 1n } (a string of 500000000')
  expect(printed).toContain('… 3999999901 more]')
})

test('a sandboxed node can use the full console API', async () => {
  const subject = await isolatedSource(`
      export function probe() {
        console.group('peers')
        console.table([{ id: 1 }, { id: 2 }])
        console.count()
        console.count()
        console.groupEnd()
        console.assert(1 < 2, 'no')
        console.assert(2 < 1, 'yes')
        console.time('run')
        console.timeEnd('run')
        console.dir({ id: 3 })
        return []
      }`)
  expect(subject.call('probe', [])).toEqual({ ok: true, value: [] })
  expect(printed.split('\n')).toEqual([
    ...['peers', '  0: { id: 1 }', '  1: { id: 2 }', '  default: 1', '  default: 2'],
    ...['Assertion failed yes', "run: console timers aren't available, so use host.now", '{ id: 3 }', ''],
  ])
})
