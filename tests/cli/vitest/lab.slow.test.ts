import { expect, test } from 'vitest'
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
  expect(output).toMatch(/✗ .*should[^]*but /)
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
