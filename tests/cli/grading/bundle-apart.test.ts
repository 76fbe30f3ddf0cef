/** A file that breaks the bundler is the student's fault only if the bundler works for a file of ours. */
import { getEventListeners } from 'node:events'
import { resolve } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { CouldNotRun } from '../../../cli/shared/failure.ts'
import { Bundler } from '../../../cli/grading/bundle-apart.ts'
import { LabProblem } from '../../../course/labs/lab-file.ts'
import { onFakeMachine, programs, type Reaction } from '../support/fake-machine.ts'

const tooMuch = new LabProblem('a.ts cannot be bundled: that takes too much time or memory')

test.each<[what: string, theirs: Reaction[], ours: Reaction[], result: unknown, attempts: number]>([
  ['works', [], [], { code: 'the code', map: {} }, 1],
  ['finds a mistake', [{ problem: 'a typo' }], [], new LabProblem('a typo'), 1],
  ['dies once', ['dies'], [], { code: 'the code', map: {} }, 3],
  ['dies twice', ['dies', 'dies'], [], tooMuch, 3],
  [
    'dies for every file',
    ['dies'],
    ['dies'],
    new Error('no file can be bundled: its process ended with exit code 1'),
    2,
  ],
])('a bundler that %s leaves no process and no timer', (_, theirs, ours, result, attempts) =>
  onFakeMachine(async (machine) => {
    machine.plan = { 'bundle a.ts': theirs, 'bundle lab.ts': ours }
    const { signal } = new AbortController()
    const bundler = new Bundler()
    expect(await bundler.bundle('ann', 'a.ts', signal).catch((error: unknown) => error)).toEqual(result)
    bundler.close()
    expect(machine.log).toEqual(['bundle a.ts', 'bundle lab.ts', 'bundle a.ts'].slice(0, attempts))
    expect(machine.orders[0]).toEqual({ folder: resolve('ann'), file: 'a.ts', isCounted: true })
    expect(machine.alive()).toEqual([])
    expect(vi.getTimerCount()).toBe(0)
    expect(getEventListeners(signal, 'abort')).toEqual([])
  }),
)

test('a process that answers gets the next file too, and one that does not is replaced', () =>
  onFakeMachine(async (machine) => {
    machine.plan = { 'bundle b.ts': [{ problem: 'a typo' }], 'bundle c.ts': ['dies', 'dies'] }
    const bundler = new Bundler()
    bundler.getReady(programs)
    for (let i = 0; i < 3; i++) await bundler.bundle('ann', 'a.ts')
    await expect(bundler.bundle('ben', 'b.ts')).rejects.toThrow('a typo')
    bundler.getReady(programs)
    expect(machine.started.splice(0)).toEqual(['bundler'])
    expect(machine.alive()).toEqual(['bundler'])
    expect(vi.getTimerCount()).toBe(0)
    await expect(bundler.bundle('cem', 'c.ts')).rejects.toThrow('too much time or memory')
    expect(machine.alive()).toEqual([])
    expect(await bundler.bundle('ann', 'a.ts')).toEqual({ code: 'the code', map: {} })
    expect(machine.started).toEqual(['bundler', 'bundler'])
    expect(machine.alive()).toEqual(['bundler'])
    bundler.close()
    expect(machine.alive()).toEqual([])
  }))

test('a process that was started while another one worked is not left behind', () =>
  onFakeMachine(async (machine) => {
    const bundler = new Bundler()
    const bundling = bundler.bundle('ann', 'a.ts')
    bundler.getReady(programs)
    await bundling
    bundler.close()
    expect(machine.started).toEqual(['bundler', 'bundler'])
    expect(machine.alive()).toEqual([])
  }))

test.runIf(process.platform === 'linux')('a bundler that hangs is a mark only if it had the processor', () =>
  onFakeMachine(async (machine) => {
    machine.plan = { 'bundle a.ts': ['hangs', 'hangs', 'hangs', 'hangs'] }
    // Linux reports no processor time for a fake process. Other systems use the clock.
    await expect(new Bundler().bundle('ann', 'a.ts')).rejects.toThrow(CouldNotRun)
    onTestFinished(() => void Object.defineProperty(process, 'platform', { value: 'linux' }))
    Object.defineProperty(process, 'platform', { value: 'darwin' })
    await expect(new Bundler().bundle('ann', 'a.ts')).rejects.toEqual(tooMuch)
  }),
)
