/** The small commands of a student: list, next, hint, reset and solution. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type * as List from '../../../cli/labs/list-labs.ts'
import { findManifest, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import type * as Reset from '../../../cli/labs/reset-lab.ts'
import type * as Hint from '../../../cli/labs/show-hint.ts'
import type * as Next from '../../../cli/labs/show-next.ts'
import type * as Solution from '../../../cli/labs/show-solution.ts'
import { indented, mark } from '../../../cli/labs/show-task.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { gossip, writeFiles } from '../support/class.ts'
import { refusalOf, restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'
import { beginWithLabs, inWorkspace, namesIn, progress, typed, workspace } from '../support/workspace.ts'

const { listLabs } = await inWorkspace<typeof List>('labs/list-labs.ts')
const { resetLab } = await inWorkspace<typeof Reset>('labs/reset-lab.ts')
const { showHint } = await inWorkspace<typeof Hint>('labs/show-hint.ts')
const { showNext } = await inWorkspace<typeof Next>('labs/show-next.ts')
const { showSolution } = await inWorkspace<typeof Solution>('labs/show-solution.ts')

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip')

const hello = findManifest('00-hello')
const file = join(workspace, 'labs', gossip.id, 'gossip.ts')
const pass = ({ id, tasks }: Manifest, count = tasks.length): void =>
  progress.update(id, (before) => ({ ...before, passed: tasks.slice(0, count).map((task) => task.id) }))

function said(command: (context: ReturnType<typeof terminal>) => void, plain = true): string {
  const context = terminal({ plain })
  command(context)
  return context.said.out + context.said.err
}

test('list shows how far each lab is, in columns, and what is next', async () => {
  pass(hello)
  pass(gossip, 1)
  expect((await typed('lab list')).out.split('\n')).toEqual([
    ...[`✓ 00-hello   ${hello.title}`, '             1 of 1 task, not graded; 10 minutes'],
    `· 03-gossip  ${gossip.title}`,
    `             1 of 10 tasks, ${gossip.tasks[0]!.points} of 100 points; core ${gossip.minutes} minutes, stretch about the same`,
    ...['', 'Next: npx peerlab lab watch 03-gossip', ''],
  ])
  expect(said(listLabs).match(/^\w+: \d+/gm)).toEqual(['passed: 00', 'open: 03'])
  pass(gossip)
  expect(said(listLabs)).toMatch(/\n\nEvery lab is done\.\n$/)
})

test('next says what to read, what to edit and how to check; the path is short inside the workspace', async () => {
  pass(hello)
  pass(gossip, 1)
  const { out } = await typed('lab next')
  for (const part of [
    gossip.title,
    '1 of 10 tasks',
    gossip.tasks[1]!.title,
    'labs/03-gossip/README.md',
    ` ${file}\n`,
    'lab watch 03-gossip',
  ])
    expect(out).toContain(part)
  process.chdir(workspace)
  expect(said(showNext)).toContain(` ${join('labs', gossip.id, 'gossip.ts')}\n`)
  pass(gossip)
  expect(said(showNext)).toMatch(/^Every lab is done\..*\n$/)
})

describe('hint', () => {
  test('shows one more each time, and stops at the last', async () => {
    const next = (): string =>
      said((context) => showHint(context, 'hello', undefined))
        .match(/\d of 2|run this again|no more hints/g)!
        .join()
    expect([next(), next(), next()]).toEqual([
      '1 of 2,run this again',
      ...Array<string>(2).fill('1 of 2,2 of 2,no more hints'),
    ])
    expect(progress.of(hello.id).hints).toEqual({ answer: 2 })
    pass(hello)
    expect((await typed('lab hint hello')).out).toMatch(/^Every task of 00-hello has passed.*\n$/)
  })

  test('is for the first open task or the named one, and each task counts its own', async () => {
    const [first, second] = gossip.tasks as [Manifest['tasks'][0], Manifest['tasks'][0]]
    pass(gossip, 1)
    expect((await typed('lab hint labs/03-gossip/')).out).toContain(
      `${second.title} (03-gossip, task ${second.id})\n  hint 1 of ${second.hints.length}: ${second.hints[0]}`,
    )
    expect((await typed(`lab hint --task ${first.id}`)).out).toContain(first.hints[0])
    expect(progress.of(gossip.id)).toMatchObject({ passed: [first.id], hints: { [first.id]: 1, [second.id]: 1 } })
    expect((await typed('lab hint hello --task anser')).err).toBe(
      'Error: 00-hello has no task "anser". Did you mean "answer"?\nIts tasks are answer.\n',
    )
  })

  test('without a name is for the lab of the current folder', async () => {
    process.chdir(join(workspace, 'labs', gossip.id))
    expect((await typed('lab hint')).out).toContain('(03-gossip, task')
  })
})

test('reset brings the starter back, forgets what passed, and never writes over an older copy', async () => {
  process.chdir(workspace)
  pass(gossip)
  await typed(`lab hint gossip --task ${gossip.tasks[0]!.id}`)
  for (const number of [1, 2]) {
    writeFileSync(file, `// try ${number}`)
    expect((await typed('lab reset gossip')).out).toContain(
      `Your old files are in ${join('.peerlab', 'backups', `03-gossip-${number}`)}.`,
    )
  }
  const copy = (name: string): string => readFileSync(join(workspace, '.peerlab', 'backups', name, 'gossip.ts'), 'utf8')
  expect(progress.of(gossip.id)).toMatchObject({ passed: [], hints: { [gossip.tasks[0]!.id]: 1 } })
  rmSync(file)
  expect(said((context) => resetLab(context, 'gossip'))).toBe('03-gossip has its starter files again: gossip.ts.\n')
  expect(namesIn('.peerlab', 'backups').map(copy)).toEqual(['// try 1', '// try 2'])
  expect(readFileSync(file, 'utf8')).toBe(starterText(gossip, 'gossip.ts'))
})

test('solution prints the reference, alone or beside your file, and says that a hint shows less', async () => {
  const solution = readFileSync(join(projectRoot, 'solutions', gossip.id, 'gossip.ts'), 'utf8')
  expect(await typed('lab solution gossip')).toEqual({
    code: 0,
    out: solution,
    err: expect.stringContaining('0 of 100 points. A hint shows less'),
  })
  pass(gossip)
  writeFileSync(file, 'one\r\ntwo\n\n')
  const { out, err } = await typed('lab solution gossip --beside', { columns: 400 })
  const rows = out
    .trimEnd()
    .split('\n')
    .map((row) => row.split(/ *│ ?/))
  expect(err).toBe('')
  expect(
    rows
      .map(([left]) => left)
      .join(' ')
      .trimEnd(),
  ).toBe('your gossip.ts one two')
  expect(rows.map(([, right]) => right).join('\n')).toBe(`the reference\n${solution.trimEnd()}`)
  rmSync(file)
  expect((await typed('lab solution gossip --beside')).out).toMatch(/^your gossip\.ts +│.*\n +│/)
  writeFiles(workspace, { 'labs/mine/manifest.json': JSON.stringify({ ...hello, id: 'mine' }) })
  expect(await refusalOf(() => showSolution(terminal(), 'mine', false))).toMatch(
    /^3 The solution .*hello\.ts is missing/,
  )
})

describe('the name of a lab', () => {
  test.each(['labs\\03-gossip\\\\', 'a/b/03-gossip', 'ssi'])('may be written as %s', (name) =>
    expect(findManifest(name).id).toBe(gossip.id),
  )

  test('is refused if it fits several labs or none, but an id always wins', async () => {
    for (const name of ['0', '/', 'xyzzy'])
      expect((await typed(`lab reset ${name}`)).err).toBe(
        `Error: There is no lab "${name}".\nThe labs are 00-hello, 03-gossip.\n`,
      )
    writeFiles(workspace, {
      'labs/hello/manifest.json': JSON.stringify({ ...hello, id: 'hello' }),
      'labs/notes/a.txt': '',
    })
    expect((await typed('lab hint hello')).out).toContain('(hello, task')
  })
})

test('a broken manifest and missing labs are named, with the way to get them back', async () => {
  const manifest = join(workspace, 'labs', hello.id, 'manifest.json')
  writeFileSync(manifest, '{ half')
  const { code, err } = await typed('lab hint gossip')
  expect([code, ...err.split('\n')]).toEqual([
    3,
    expect.stringContaining(`${manifest} cannot be read: `),
    'Restore it with: git checkout labs/00-hello/manifest.json',
    '',
  ])
  rmSync(join(workspace, 'labs'), { recursive: true })
  expect((await typed('lab next')).err).toMatch(/^Error: The labs are missing.*\n.*git checkout labs\n$/)
})

test('a broken progress file is set aside, and nothing else breaks', async () => {
  mkdirSync(join(workspace, '.peerlab'))
  writeFileSync(progress.path, '{ half')
  expect((await typed('lab list')).code).toBe(0)
  expect(existsSync(progress.path)).toBe(false)
})

test('a task has a sign for each status, and a failure is indented without blanks in empty lines', () => {
  expect((['passed', 'missing', 'crashed'] as const).map((status) => mark({ status }, terminal().out, false))).toEqual([
    '✓',
    '·',
    '✗',
  ])
  expect(indented('a\n\nb')).toBe('    a\n\n    b')
})
