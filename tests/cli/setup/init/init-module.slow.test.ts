/** Checks that the module from `module new` works, and that other commands find it in its own workspace. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { peerlab as inNewProcess } from '../../support/peerlab.ts'
import { useNewModule } from './new-module.ts'

const { folder, inFolder, peerlab } = useNewModule()

test("the new module's scenario runs by its ID, and the printed link replays the same run", async () => {
  const first = await peerlab('run', 'two-hops', '--seed', '7')
  expect(first).toMatchObject({ code: 0, stdout: expect.stringContaining('posts seen by the apps  100%') })
  const link = /"(peerlab:two-hops[^"]*)"/.exec(first.stdout)![1]!
  expect((await peerlab('run', link, '--json')).stdout).toContain(/Fingerprint (\w+)/.exec(first.stdout)![1])
  expect((await peerlab('scenarios')).stdout).toContain('two-hops: Two hops')
})

test('the solution earns full points, "lab reset" restores the starter, and "module check" passes', async () => {
  const file = inFolder('labs/two-hops/relay.ts')
  const starter = readFileSync(file, 'utf8')
  cpSync(inFolder('solutions/two-hops/relay.ts'), file)
  expect((await peerlab('grade', 'two-hops')).stdout).toContain('100 of 100 points')
  await peerlab('lab', 'reset', 'two-hops')
  expect(readFileSync(file, 'utf8')).toBe(starter)
  expect((await peerlab('module', 'check', 'two-hops')).stdout).toContain('19 passed, 0 failed')
})

test('"lab solution --beside" leaves out the markers', async () => {
  const { stdout } = await peerlab('lab', 'solution', 'two-hops', '--beside')
  expect(stdout).toContain('reference solution')
  expect(stdout).not.toContain('student:')
})

test('the first lab check saves a copy of the starter code without git, and prints a replay link for the failure', async () => {
  rmSync(inFolder('.peerlab/starters'), { recursive: true })
  const { code, stdout } = await peerlab('lab', 'check', 'two-hops')
  expect(existsSync(inFolder('.peerlab/starters'))).toBe(true)
  expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringContaining('to 0 of 3 subscribers') })
  const replay = /npx peerlab run "([^"]+)"/.exec(stdout)![1]!
  expect(await peerlab('run', replay)).toMatchObject({ code: 0 })
})

test('"module check" fails after an edit to the unmarked code, until "module starter" generates the starter again', async () => {
  const solution = inFolder('solutions/two-hops/relay.ts')
  const starter = inFolder('labs/two-hops/relay.ts')
  writeFileSync(solution, `\uFEFF${readFileSync(solution, 'utf8')}// A new comment.\n`.replaceAll('\n', '\r\n'))
  writeFileSync(starter, '// My own attempt.')
  expect(await peerlab('module', 'check', 'two-hops')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('To generate it, run: npx peerlab module starter two-hops'),
  })
  const [, backup] = /are saved in (.*)\.$/m.exec((await peerlab('module', 'starter', 'two-hops')).stdout)!
  expect(readFileSync(join(folder, backup!, 'relay.ts'), 'utf8')).toBe('// My own attempt.')
  expect(readFileSync(starter, 'utf8')).toMatch(/^import [^\r]*Track the subscribers[^\r]*A new comment\.\n$/)
})

test.each(['run two-hops --seed 7', 'grade two-hops'])(
  "a scenario's log stays out of the JSON from %s",
  async (line) => {
    const scenario = inFolder('scenarios/two-hops.ts')
    writeFileSync(scenario, `${readFileSync(scenario, 'utf8')}\nconsole.log('loading')`)
    const { stdout, stderr } = await inNewProcess([...line.split(' '), '--json'], {
      env: { PEERLAB_WORKSPACE: folder },
    })
    expect(() => JSON.parse(stdout)).not.toThrow()
    expect(stderr).toContain('loading')
  },
)

test('"module check" names the known-wrong solution whose failure has no place in the run', async () => {
  const contract = inFolder('labs/two-hops/contract/index.ts')
  const withPlace = readFileSync(contract, 'utf8')
  const placeless = `{ title: 'posts arrive', check: (run) => reachesSubscribers.check(run) && { expected: 'should get post', happened: 'no' } }`
  writeFileSync(contract, withPlace.replace('[dropsDuplicates, reachesSubscribers]', `[dropsDuplicates, ${placeless}]`))
  const { stdout } = await inNewProcess(['module', 'check', 'two-hops'], { env: { PEERLAB_WORKSPACE: folder } })
  expect(stdout).toContain('drops-first-posts is caught\n    the failure of "posts arrive" has no place in the run')
  expect(stdout).toContain('18 passed, 0 failed, 1 warning')
})
