import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { solutionText } from '../../../cli/labs/starter/solution-text.ts'
import { InspectorClient } from '../support/inspector-client.ts'
import { waitForExit } from '../support/peerlab.ts'
import { unusedPort } from '../support/ports.ts'
import { hello, helloFile, StudentWorkspace, taskResults } from './student-workspace.ts'

/** Returns a function that waits for the next match in a process's output. */
function follow(child: ChildProcess, name: 'stdout' | 'stderr'): (pattern: RegExp) => Promise<string> {
  const stream = child[name]!
  let unread = ''
  stream.on('data', (chunk) => (unread += chunk))
  return async (pattern) => {
    while (!pattern.test(unread)) await once(stream, 'data')
    const [match] = pattern.exec(unread)!
    unread = unread.slice(unread.indexOf(match) + match.length)
    return match
  }
}

test('runs only the named lab, with one test per task, and agrees with "lab check" on a partial solution', async () => {
  const workspace = new StudentWorkspace('03-gossip', '03-gossip-challenge')
  const withoutRepair = solutionText('03-gossip', 'gossip.ts').replace('onTimer(', 'unusedTimer(')
  workspace.write({ 'labs/03-gossip/gossip.ts': withoutRepair })
  await workspace.checkLab('03-gossip')
  const inLabCheck = taskResults('03-gossip', workspace.passed('03-gossip'))
  const inVitest = await workspace.runTasks('03-gossip')
  expect(inVitest).toEqual(inLabCheck)
  expect(new Set(inVitest.map(([, status]) => status))).toEqual(new Set(['passed', 'failed']))

  workspace.solve('03-gossip')
  const { output } = await workspace.runVitest('labs/03-gossip', '-t', '/repair')
  expect(output).toMatch(/Test Files +1 passed \(1\)\s+Tests +1 passed/)
  expect(workspace.passed('03-gossip')).toContain('repair')
})

test("watch mode reruns a lab when a new helper changes, and also another lab's test that imports it", async () => {
  const workspace = new StudentWorkspace('00-hello', '06a-multiaddr')
  const helper = (reply: string) => ({ 'labs/00-hello/lib/reply.ts': `export const reply = '${reply}'` })
  workspace.write({
    [helloFile]: `import { reply } from './lib/reply.ts'\n${hello("if (message.type === 'hello') this.host.send(from, { type: reply })")}`,
    'labs/00-hello/hello.test.ts': `import { openLab } from 'peerlab/vitest'
import { test } from 'vitest'
const lab = openLab(import.meta.url)
test.for(lab.tasks)('$id', lab.check)`,
    'labs/06a-multiaddr/multiaddr.test.ts': `import { expect, test } from 'vitest'
import { reply } from '../00-hello/lib/reply.ts'
test('reply', () => expect(reply).toBe('welcome'))`,
    ...helper('goodbye'),
  })
  const next = follow(workspace.startVitest('watch'), 'stdout')
  const nextSummary = async () => /Tests .*/.exec(await next(/ Tests .*[^]*?(?:Waiting|Watching) for file/))![0]
  expect(await nextSummary()).toMatch(/2 failed \(2\)/)
  workspace.write(helper('welcome'))
  expect(await nextSummary()).toMatch(/2 passed \(2\)/)
})

test("a breakpoint in the student's code stops, and the pause doesn't count against the test's time limit", async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.write({ [helloFile]: hello("if (message.type === 'hello') this.host.send(from, { type: 'welcome' })") })
  const inspect = `--inspect-brk=127.0.0.1:${await unusedPort()}`
  const child = workspace.startVitest('run', '-t', '/answer', '--testTimeout=1', '--no-file-parallelism', inspect)
  const exit = waitForExit(child)
  const client = await InspectorClient.attach(await follow(child, 'stderr')(/ws:\S+(?=\s)/))
  onTestFinished(() => client.close())
  await client.runToLine(join(workspace.dir, helloFile), 6)
  expect(await client.evaluate('typeof message.type')).toBe('string')
  await client.send('Debugger.disable')
  client.close()
  expect((await exit).stdout).toMatch(/Tests +1 passed/)
})

test('the example and a test copied from "lab fuzz" fail with a diagram until the bug is fixed', async () => {
  const workspace = new StudentWorkspace('00-hello')
  const answersAnything = hello("this.host.send(from, { type: 'welcome' })")
  workspace.write({ [helloFile]: answersAnything })
  const [, file, copied] = /paste this at the end of (\S+):\n([^]*\n\}\)\n)/.exec(await workspace.fuzz('00-hello'))!
  appendFileSync(join(workspace.dir, file!), copied!)
  const ownTests = async () => (await workspace.runVitest('-t', '^(?!00-hello/)')).tests.slice(1)

  const [example, replay] = await ownTests()
  expect(example!.failureMessages!.join()).toMatch(/still busy[^]*node a +node b[^]*─ welcome ─/)
  expect(replay!.failureMessages!.join()).toMatch(/^CheckFailure: If [^]*│/)
  workspace.solve('00-hello')
  expect((await ownTests()).map(({ status }) => status)).toEqual(['passed', 'passed'])
})
