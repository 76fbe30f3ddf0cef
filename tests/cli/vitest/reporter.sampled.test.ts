import { expect, test } from 'vitest'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { answerVersions } from '../../../cli/labs/course/answer-versions.ts'
import { maskTitles } from '../../support/mask-titles.ts'
import { releaseTest } from '../../support/sample.ts'
import { hello, helloFile, StudentWorkspace } from './student-workspace.ts'

test("a run ends with its first failing task, after one line for each of the others and the student's own failure", async () => {
  const output = await new StudentWorkspace('03-gossip').output('run')
  const masked = maskTitles(output, '03-gossip')
    .replace(/(?<=AssertionError: .*\n)[^]*\[1\/1\].*\n/, '…\n')
    .replace(/(?<=^Task 1 .*\n)\S[^✗]+/m, "<the task's text>\n\n")
    .replace(/gossip\.ts:(\d+)\n> \1/, 'gossip.ts:NN\n> NN')
  await expect(masked).toMatchFileSnapshot('snapshots/first-run.txt')
})

releaseTest('a finished core says so below the first stretch task, and so does a finished lab', async () => {
  const workspace = new StudentWorkspace('00-hello', '06a-multiaddr')
  const lab = findManifest('06a-multiaddr')
  const core = answerVersions(lab)[lab.tasks.findLastIndex(({ tier }) => tier === 'core')]!.get('multiaddr.ts')!.text
  workspace.solve('00-hello')
  workspace.write({ 'labs/06a-multiaddr/multiaddr.ts': core })
  expect((await workspace.output('run')).match(/^(?:Every task|Core done|Task \d).*/gm)).toEqual([
    "Every task of 00-hello passes. To see what's next, run: npx peerlab lab next",
    `Task 6 of 9: (stretch) ${lab.tasks[5]!.title}`,
    'Core done. Only stretch tasks remain in 06a-multiaddr.',
  ])
})

releaseTest(
  'a test that fails after its task has passed is explained like any other, and named again at the end',
  async () => {
    const workspace = new StudentWorkspace('00-hello')
    workspace.write({
      [helloFile]: hello("if (message.type === 'hello') this.host.send(from, { type: 'welcome' })"),
      'labs/00-hello/hello.test.ts': `import { openLab } from 'peerlab/vitest'
import { test } from 'vitest'
const lab = openLab(import.meta.url)
test('own', async () => { await lab.check(lab.tasks[0]); throw new Error('my own check') })`,
    })
    const output = await workspace.output('run')
    expect(output).toContain('Error: my own check')
    expect(output).toContain('Your own test fails (see above): own\n')
  },
)

releaseTest("a run of several labs ends with a started lab's failure, and gives a starter one line", async () => {
  const workspace = new StudentWorkspace('00-hello', '06a-multiaddr')
  const [firstAnswer] = answerVersions(findManifest('06a-multiaddr'))
  workspace.write({ 'labs/06a-multiaddr/multiaddr.ts': firstAnswer!.get('multiaddr.ts')!.text })
  expect((await workspace.output('run')).match(/.*00-hello.*|^Task \d+ of \d+|^To run.*/gm)).toEqual([
    ' · labs/00-hello/hello.test.ts (not started)',
    'Task 2 of 9',
    'To run only this lab: npx vitest labs/06a-multiaddr',
  ])
})
