/** Breaks a new module in several ways. Each test runs a whole `module check`. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { CommandProcess } from '../../support/peerlab.ts'
import { useNewModule } from './new-module.ts'

const { folder, inFolder, peerlab } = useNewModule()

/** The start of a statement inside a marked part of the example solution. */
const markedCode = 'this.#latestByAuthor.set('

test('"module check" stops an infinite loop in the scenario, and names its line', async () => {
  const file = inFolder('scenarios/two-hops.ts')
  const original = readFileSync(file, 'utf8')
  onTestFinished(() => writeFileSync(file, original))
  writeFileSync(file, original.replace('onStart(): void {', '$& for (;;);'))
  const freshCommands = new CommandProcess({ PEERLAB_WORKSPACE: folder, PEERLAB_PATIENCE: '50' })
  onTestFinished(() => freshCommands.end())
  expect(await freshCommands.run(['module', 'check', 'two-hops'], { cwd: folder })).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/two-hops\.ts,\s+line\s+\d+\s+was\s+still\s+running/),
  })
})

test('"module check" points to the author\'s line if a known-wrong solution loops, throws, or has a syntax error', async () => {
  const file = inFolder('solutions/two-hops/mistakes.ts')
  const original = readFileSync(file, 'utf8')
  onTestFinished(() => writeFileSync(file, original))
  const { tasks } = JSON.parse(readFileSync(inFolder('labs/two-hops/manifest.json'), 'utf8'))
  const lines = readFileSync(inFolder('solutions/two-hops/relay.ts'), 'utf8').split('\n')
  const line = lines.findIndex((text) => text.includes(markedCode)) + 1
  const mistakes = Object.entries({ loops: 'for (;;);', throws: 'null.x;', invalid: ')' }).map(([name, code]) => {
    const changes = JSON.stringify([[markedCode, `${code} ${markedCode}`]])
    return `{ name: '${name}', changes: ${changes}, task: '${tasks[0].id}', says: /twice/ },`
  })
  writeFileSync(file, ['export const mistakes = [', ...mistakes, ']'].join('\n'))
  const freshCommands = new CommandProcess({ PEERLAB_WORKSPACE: folder })
  onTestFinished(() => freshCommands.end())
  const { code, stdout } = await freshCommands.run(['module', 'check', 'two-hops'], { cwd: folder })
  expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringContaining("doesn't finish: infinite loop") })
  expect(stdout.match(/\S*relay\.ts:\d+(?: \(.*?\))?/g)).toEqual(
    [2, 3, 4].map((at) => `solutions/two-hops/relay.ts:${line} (changed by solutions/two-hops/mistakes.ts:${at})`),
  )
})

test('"module check" names the line at which the solution throws in the scenario', async () => {
  const file = inFolder('solutions/two-hops/relay.ts')
  const original = readFileSync(file, 'utf8')
  onTestFinished(() => writeFileSync(file, original))
  const line = original.split('\n').findIndex((text) => text.includes(markedCode)) + 1
  writeFileSync(file, original.replace(markedCode, 'null.x; $&'))
  const freshCommands = new CommandProcess({ PEERLAB_WORKSPACE: folder })
  onTestFinished(() => freshCommands.end())
  const { stdout } = await freshCommands.run(['module', 'check', 'two-hops'], { cwd: folder })
  expect(stdout).toContain(`The error was thrown in ${join('solutions', 'two-hops', 'relay.ts')}, line ${line}.`)
})

test('a second module is unaffected by edits to the first module', async () => {
  const protocol = inFolder('solutions/two-hops/relay.ts')
  const text = readFileSync(protocol, 'utf8')
  writeFileSync(protocol, text.replace('message.number > ', 'message.number < '))
  await peerlab('module', 'new', 'second')
  expect((await peerlab('run', 'second', '--seed', '7')).stdout).toContain('posts seen by the apps  100%')
  writeFileSync(protocol, text)
})

test("a syntax error in the lab's checks is reported with its file and line", async () => {
  await peerlab('module', 'new', 'broken')
  const file = inFolder('labs/broken/contract/index.ts')
  const lines = readFileSync(file, 'utf8').split('\n')
  const line = lines.findIndex((each) => each.startsWith('export const contract'))
  writeFileSync(file, lines.with(line, 'export const contract = = labContract({').join('\n'))
  expect((await peerlab('grade', 'broken')).stderr).toContain(`labs/broken/contract/index.ts:${line + 1}`)
})
