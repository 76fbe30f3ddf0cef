/** `peerlab run` with the file of a lab: what is said when that breaks, or makes a different run each time. */
import { findScenario, Run } from '@peerlab/engine'
import { Hello } from '@peerlab/engine/protocols'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import type * as Load from '../../../../cli/grading/lab/load-lab.ts'
import type * as Running from '../../../../cli/simulate/run/run-scenario.ts'
import type * as WithLab from '../../../../cli/simulate/run/with-lab.ts'
import { refusalOf, restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { beginWithLabs, inWorkspace, typed, workspace } from '../../support/workspace.ts'

const { runScenario } = await inWorkspace<typeof Running>('simulate/run/run-scenario.ts')
const { withLab } = await inWorkspace<typeof WithLab>('simulate/run/with-lab.ts')
await inWorkspace<typeof Load>('grading/lab/load-lab.ts')

restoreAfterEach()
beginWithLabs('00-hello', '15-design')

/** Runs the warm-up with this code in line 4 of its file. */
function runWith(code: string, options = '') {
  const text = `let calls = 0\nexport class Hello { constructor(host) { this.host = host }\nonMessage(from) {\n${code}\n} }`
  writeFileSync(join(workspace, 'labs', '00-hello', 'hello.ts'), text)
  return typed(`run hello --seed 1 --lab hello ${options}`.trim())
}

describe('--check', () => {
  test('finds what one run leaves behind for the next, and shows both sides around the difference', async () => {
    const code = "this.host.report('count', { a: 'a'.repeat(300), calls: ++calls, z: 'z'.repeat(300) })"
    const found = await runWith(code, '--check')
    expect([found.code, ...found.out.split('\n').slice(-6)]).toEqual([
      ...[1, '', expect.stringMatching(/^Check failed: .* event \d+ at [\d.]+ ms, node 1 \(report\)\.$/)],
      expect.stringMatching(/^ {2}First run: {2}…a{40,}","calls":1,"z":"z+…$/),
      expect.stringMatching(/^ {2}Second run: …a{40,}","calls":2,"z":"z+…$/),
      ...[expect.stringContaining('outside its instance'), ''],
    ])
    expect(JSON.parse((await runWith(code, '--check --json')).out)).toMatchObject({
      check: { passed: false, difference: { node: 1 } },
    })
    expect((await runWith(code, '--check --until 1')).code).toBe(0)
  })

  test('names no node for a difference that only the fingerprint shows', async () => {
    const { out } = await runWith("this.host.send(from, { type: 'a', zero: calls++ === 0 ? -0 : 0 })", '--check')
    expect(out).toMatch(/differ first in event \d+ at [\d.]+ ms \(fingerprint\)\./)
  })

  test('passes with a note if a clock was read without effect', async () => {
    const { code, out } = await runWith('Date.now()', '--check')
    expect(code).toBe(0)
    expect(out).toEqual(
      expect.stringMatching(/\n\n✓ two more runs.*\nNote: Date\.now was called in event \d+\..* use host\.now\.\n$/),
    )
  })
})

describe('an error in a run', () => {
  const throwing = (error: unknown) => (): never => {
    throw error
  }

  test('of a lab is told with one full stop and without the names of the engine', async () => {
    const { code, err } = await runWith("throw new Error('a.b is wrong.')")
    expect(code).toBe(3)
    expect(err).toEqual(
      expect.stringMatching(
        /^Error: .*node 1.* a\.b is wrong\.\nIt happened in labs\/00-hello\/hello\.ts, line 4\.\n$/,
      ),
    )
    expect(err).not.toContain('SubjectError')
  })

  test.each([
    [
      'Error\n    at f (file:///a/engine/protocols/hello.ts:12:34)\n    at g',
      '\nIt happened in engine/protocols/hello.ts, line 12.',
    ],
    ['Error\n    at C:\\engine\\protocols\\hello.ts:123:45', '\nIt happened in engine/protocols/hello.ts, line 123.'],
    ['Error\n    at /a/other.ts:1:1', ''],
  ])('of a protocol names its line, if that is known (%#)', async (stack, place) => {
    vi.spyOn(Hello.prototype, 'onMessage').mockImplementation(throwing(Object.assign(new Error('oops'), { stack })))
    expect((await typed('run hello --seed 1')).err.replace(/^.*oops/, '')).toBe(`.${place}\n`)
  })

  test.each([
    ['hello', new RangeError('mine')],
    ['peerlab:hello?seed=1&do=crash@5~{}', new TypeError('mine')],
  ])('is only blamed on a link with actions that do not fit: %s', async (what, error) => {
    vi.spyOn(Run.prototype, 'finish').mockImplementation(throwing(error))
    await expect(runScenario(terminal(), { what, excess: [] })).rejects.toBe(error)
  })
})

test('JSON is all that is printed, whatever else was asked for', async () => {
  for (const more of ['', ' --why 1', ' --check']) {
    const { out } = await typed(`run peerlab:gossip?seed=3&size=20&fanout=1&at=5 --json${more}`)
    expect(Object.keys(JSON.parse(out) as object).includes('check')).toBe(more === ' --check')
  }
})

test('the nodes that were left out are only named until somebody asks why', async () => {
  const says = async (more: string) =>
    (await typed(`run peerlab:gossip?seed=3&size=20&fanout=1${more}`)).out.match(/^(?:Nodes that|Why|Around|Check)/gm)
  expect(await says('')).toEqual(['Nodes that'])
  expect(await says(' --why 1')).toEqual(['Why'])
})

test('a large network is announced on a terminal, and the line is gone before an error is told', async () => {
  vi.spyOn(findScenario('gossip'), 'create').mockImplementation(() => {
    throw new Error('too large')
  })
  const errOf = async (size: number): Promise<string[]> =>
    (await typed(`run gossip --set size=${size}`, { isTTY: true })).err.split('\r\x1b[K')
  const error = expect.stringMatching(/^Error: too large/) as string
  expect(await errOf(49_999)).toEqual([error])
  expect(await errOf(50_000)).toEqual(['', 'Setting up 50,000 nodes …', error])
})

test('a lab has to belong to the scenario', async () => {
  expect(await withLab({ scenario: 'hello', seed: 1, lab: 'hel' })).toEqual({
    scenario: 'hello',
    seed: 1,
    lab: '00-hello',
  })
  expect(await refusalOf(() => withLab({ scenario: 'hello', seed: 1, lab: 'design' }))).toMatch(/^2 .* it chooses runs/)
  expect(await refusalOf(() => withLab({ scenario: 'gossip', seed: 1, lab: 'hello' }))).toMatch(
    /^2 .*\nIt runs in hello/,
  )
})
