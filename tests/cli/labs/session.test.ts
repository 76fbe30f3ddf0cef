/** Follows a student through the sample labs with a fake grader. session.slow.test.ts uses the real one. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { saveBrowserProgress } from '../../../course/labs/browser-progress.ts'
import { filesOf, writeFiles } from '../support/class.ts'
import { fakeGrader, type FakeResult } from '../support/fake-grader.ts'
import { progress, runCli, workspace } from '../support/workspace.ts'
import { pingStarter } from './sample-labs.ts'
import { Transcript } from './transcript.ts'
import { compiler, failing, fakeInput, setUpWatching } from './watching.ts'

setUpWatching()

const ping = 'labs/ping/ping.ts'

test('check, hint, list, and next follow a student from the starter to the last task', async () => {
  fakeInput()
  let found: FakeResult = failing('reply', 'backoff')
  fakeGrader(() => found)
  const session = new Transcript()
  for (const line of ['', 'lab hint', 'lab hint --task retry', 'lab hint']) await session.run(line)

  session.edit('An attempt that logs five lines and has a type error.', ping, 'first attempt')
  const timeout = { task: 'reply', status: 'timed-out', message: 'a loop\nin onMessage' } as const
  found = { verdicts: [timeout, ...found.verdicts], output: 'a\n'.repeat(5) }
  compiler.output = 'ping.ts(3,1): error TS1: No such name.'
  await session.run('lab check --plain')

  session.note('A syntax error keeps the last results, and hides the type errors.')
  found = { problem: 'ping.ts:1:7: a bracket is missing\nfirst attempt' }
  await session.run('lab check')

  session.note('Only the stretch task fails, and the code logs seven lines.')
  compiler.output = ''
  found = { ...failing('backoff'), output: '1\n2\n3\n4\n5\n6\n7\n\n' }
  for (const line of ['lab check', '', 'lab next']) await session.run(line)

  session.note('Every task passes. Of the tasks that measure a metric, the worst counts.')
  const packets = [2, 4, 3].map((value) => ({ name: 'Packets', value, limit: 5 }))
  found = { measured: [...packets, { name: 'Delay', value: 1, limit: 4 }] }
  await session.run('lab check', { isTTY: true })
  await session.run('lab hint labs/ping/')

  session.edit('The student solves and checks the last lab that counts.', 'labs/relay/relay.ts', 'solved')
  found = {}
  await runCli('lab check')
  for (const line of ['', 'lab next', 'lab list --plain']) await session.run(line)
  await expect(session.text).toMatchFileSnapshot('snapshots/check.txt')
})

test('an edit outdates a pass until it is undone or checked, and a backup never earns the score', async () => {
  fakeInput()
  fakeGrader(({ folder }, { files }) => {
    const code = readFileSync(join(folder, files[0]), 'utf8')
    return code.includes('{{') ? { problem: 'a bracket is missing' } : code.includes('bug') ? failing('retry') : {}
  })
  const session = new Transcript()
  const solved = "import './helper.ts'"
  writeFiles(workspace, { [ping]: solved, 'labs/ping/helper.ts': 'first', 'labs/relay/relay.ts': 'solved' })
  await runCli('lab check ping')

  session.edit('The lab passes, and then its helper changes.', 'labs/ping/helper.ts', 'second')
  for (const line of ['lab list', 'lab next', '', 'lab check --plain']) await session.run(line)
  session.edit('The edit is undone.', 'labs/ping/helper.ts', 'first')
  await session.run('lab next')
  session.edit("The file doesn't load.", ping, '{{')
  await session.run('lab check ping --plain')

  session.edit('The student backs up their solution.', 'labs/ping/ping copy.ts', solved)
  session.edit('An experiment adds a bug.', ping, 'bug')
  for (const line of ['grade ping', 'grade ping --submission labs/ping', 'lab next']) await session.run(line)
  session.edit('Only the backup is left, so "grade" scores that.', ping)
  for (const line of ['grade ping', 'lab list']) await session.run(line)
  await expect(session.text).toMatchFileSnapshot('snapshots/outdated.txt')
})

test('grade, solution, and reset keep the code and the progress that the student has', async () => {
  fakeInput()
  const grader = fakeGrader(() => failing('retry'))
  await runCli('lab check ping')
  const session = new Transcript()
  session.edit('The student also has tests.', 'labs/ping/ping.test.ts', 'my tests')
  session.edit('The first attempt has Windows line endings.', ping, 'first\r\nattempt\n\n')
  for (const line of ['grade', 'grade relay labs/ping --plain', 'lab solution ping']) await session.run(line)

  session.edit('git stash brings back the starter.', ping, pingStarter)
  for (const dir of ['labs/ping', 'labs/trace']) await session.run('lab hint', { dir })
  session.edit(
    'The workspace gets the message board, and a lab passes in a browser.',
    'labs/message-board/README.md',
    '',
  )
  saveBrowserProgress(workspace, 'relay', ['forward'])
  await session.run('lab list')

  session.edit('git stash pop brings back the attempt.', ping, 'first\r\nattempt\n\n')
  for (const line of ['lab solution ping --beside', 'lab reset ping']) await session.run(line)
  session.edit('A second attempt.', ping, 'second attempt')
  await session.run('lab reset ping', { dir: 'labs' })
  session.edit('A deleted file leaves nothing to back up.', ping)
  await session.run('lab reset ping')
  await expect(session.text).toMatchFileSnapshot('snapshots/reset.txt')

  expect(filesOf(join(workspace, '.peerlab', 'backups'))).toEqual({
    'ping-1/ping.ts': 'first\r\nattempt\n\n',
    'ping-2/ping.ts': 'second attempt',
  })
  expect(filesOf(workspace)).toMatchObject({ [ping]: pingStarter, 'labs/ping/ping.test.ts': 'my tests' })
  expect(progress.saved('ping')).toEqual({ passed: [], digests: {}, hints: { reply: 1 }, usedAt: expect.any(String) })
  expect(grader.close).toHaveBeenCalledTimes(3)
})

test('each mistake gets an error that names the fix', async () => {
  const { grade } = fakeGrader()
  const session = new Transcript()
  session.edit('A lab needs a manifest.', 'labs/notes/key', 'short')
  for (const lab of ['pimg', 'notes', 'ping/retry', 'message-board']) await session.run(`lab reset ${lab}`)
  for (const line of ['lab hint ping --task rety', 'lab solution trace', 'lab fuzz --seed 1.5']) await session.run(line)
  for (const line of [
    'solutions/ping',
    '--submission none',
    `--submission ${ping}`,
    '--key labs/notes/key',
    '--student=',
  ])
    await session.run(`grade ${line}`)
  session.edit('A manifest is empty.', 'labs/relay/manifest.json', '')
  await session.run('lab list')
  session.edit('The labs are gone.', 'labs')
  await session.run('lab next')
  await expect(session.text).toMatchFileSnapshot('snapshots/errors.txt')
  expect(grade).not.toHaveBeenCalled()
})

test('outside the workspace, the bare command prints the help instead of a status', async () => {
  vi.stubEnv('PEERLAB_WORKSPACE', undefined)
  vi.spyOn(process, 'cwd').mockReturnValue(`${workspace}-other`)
  const session = new Transcript()
  await session.run('')
  expect(session.text).toMatch(/^Usage: /m)
})
