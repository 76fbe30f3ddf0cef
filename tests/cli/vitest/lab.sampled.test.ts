import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { labVitestFile } from '../../../cli/labs/workspace/workspace-files.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { releaseTest } from '../../support/sample.ts'
import { hello, helloFile, StudentWorkspace } from './student-workspace.ts'

test("a pass is recorded, and a failure has the sentence, the diagram, the console output, and the student's line", async () => {
  const workspace = new StudentWorkspace('00-hello', '06a-multiaddr')
  workspace.solve('06a-multiaddr')
  workspace.write({
    [helloFile]: hello("console.log('got', message.type); this.host.send(from, { type: 'goodbye' })"),
    'labs/00-hello/hello.test.ts': `import { openLab } from 'peerlab/vitest'
import { test } from 'vitest'
import './hello.ts'
const lab = openLab(import.meta.url)
test.for(lab.tasks)('$id', lab.check)`,
  })
  const { output } = await workspace.runVitest('-t', '^answer|^06a-multiaddr/parse:')
  expect(output).toMatch(/Tests +1 failed \| 1 passed/)
  expect(workspace.passed('06a-multiaddr')).toEqual(['parse'])
  expect(output).toMatch(/^CheckFailure: .*should.*, but .*\.$/m)
  expect(output).toContain('npx peerlab lab hint 00-hello --task answer')
  expect(output).toMatch(/│.*goodbye/)
  expect(output).toContain('got hello')
  expect(output).toContain(`❯ onMessage ${helloFile}:6:`)
})

test("an infinite loop fails with its line, both in a task and in the student's own test", async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.write({
    [helloFile]: hello('while (from !== -1) {}'),
    'labs/00-hello/own.test.ts': `import { test } from 'vitest'
import { Hello } from './hello.ts'
test('own', () => new Hello({}).onMessage(1, { type: 'hello' }))`,
  })
  const { tests, output } = await workspace.runVitest('-t', '^own|/answer')
  const messageOf = (title: string) => tests.find((each) => each.title.includes(title))!.failureMessages!.join()
  expect(messageOf('/answer')).toMatch(/loop[^]*hello\.ts:6/)
  expect(messageOf('own')).toContain(`the loop in ${helloFile}, line 6 was still running`)
  expect(/InfiniteLoopError[^]*?(❯ .*)/.exec(output)![1]).toBe(`❯ Hello.onMessage ${helloFile}:6:5`)
})

releaseTest(
  "in a lab's directory, only that lab runs, an infinite loop still fails, and no cache is left behind",
  async () => {
    const workspace = new StudentWorkspace('00-hello', '06a-multiaddr')
    workspace.write({ 'package.json': '{}', [helloFile]: hello('while (from !== -1) {}') })
    workspace.cd('labs/00-hello')
    const { tests } = await workspace.runVitest('labs', '-t', 'welcomes')
    expect(tests.map(({ status }) => status)).toEqual(['skipped', 'failed'])
    expect(tests[1]!.failureMessages!.join()).toContain('the loop in hello.ts, line 6 was still running')
    expect(existsSync(join(workspace.dir, 'labs/00-hello/node_modules'))).toBe(false)
  },
)

releaseTest('without the plugin, a lab still runs, and warns that nothing stops an infinite loop', async () => {
  const workspace = new StudentWorkspace('06a-multiaddr')
  workspace.solve('06a-multiaddr')
  rmSync(join(workspace.dir, 'vitest.config.mts'))
  const { output } = await workspace.runVitest('-t', '/parse:')
  expect(output).toMatch(/Tests +1 passed/)
  expect(output).toContain("Vitest is running without Peerlab's plugin")
})

releaseTest('a task that passes again after an edit counts for the new code', async () => {
  const workspace = new StudentWorkspace('00-hello')
  for (const comment of ['first', 'second']) {
    workspace.write({
      [helloFile]: hello(`if (message.type === 'hello') this.host.send(from, { type: 'welcome' }) // ${comment}`),
    })
    await workspace.runVitest('-t', '/answer')
    expect(workspace.passed('00-hello')).toEqual(['answer'])
  }
})

test('each lab in a clone has the same configuration as in a workspace', () => {
  for (const [path, text] of readManifests().map(labVitestFile))
    expect(readFileSync(join(projectRoot, path), 'utf8'), path).toBe(text)
})

test("a student's own test imports a TypeScript source instead of its compiled output", async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.write({
    'labs/00-hello/rank.ts': "export default 'source'",
    'labs/00-hello/rank.js': "export default 'stale'",
    'labs/00-hello/own.test.ts': `import { expect, test } from 'vitest'
import withExtension from './rank.js'
import withoutExtension from './rank'
test('own', () => expect([withExtension, withoutExtension]).toEqual(['source', 'source']))`,
  })
  expect((await workspace.runVitest('own.test')).tests).toMatchObject([{ status: 'passed' }])
})
