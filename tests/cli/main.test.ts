/** Each command gets its words and options: a wrong one is refused by name. And the manners that all commands share. */
import { homedir } from 'node:os'
import { describe, expect, test, vi } from 'vitest'
import { createContext } from '../../cli/shared/context.ts'
import { WrongUse } from '../../cli/shared/failure.ts'
import { expandHome, main } from '../../cli/main.ts'
import { printFailure } from '../../cli/shared/print-failure.ts'
import { writeFiles } from './support/class.ts'
import { fakePorts, fakeProcesses, replace, restoreAfterEach } from './support/fakes.ts'
import { terminal } from './support/terminal.ts'
import { beginWithLabs, typed, workspace } from './support/workspace.ts'

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip')

test.each([
  ['build --out labs', "labs isn't a Peerlab site"],
  ['class new labs --key key', 'labs'],
  ['class grade work --out marks --labs nope', 'no lab "nope"'],
  ['class set ann gossip 1 --why a --out nowhere', 'nowhere'],
  ['class withdraw ann --out nowhere', 'nowhere'],
  ['class regrade nowhere --task a', 'nowhere'],
  ['class merge one', 'needs a folder'],
  ['class merge one --out one', 'is one of the shards'],
  ['export element nope', 'no scenario "nope"'],
  ['grade nope', 'no lab "nope"'],
  ['systems nope', 'no system "nope"'],
  ['lab join --room ftp://a', '--room cannot be'],
  ['lab show --room ftp://a', '--room cannot be'],
  ['lab watch --room ftp://a', '--room cannot be'],
  ['live gossip more', '"more" is one word too many'],
  ['live gossip --set fanout=1 --set fanout=2', 'fanout is set twice'],
  ['live hello --with nobody', 'lab 00-hello cannot meet "nobody"'],
  ['open peerlab:hello?seed=1 --port high', '--port cannot be'],
  ['practice --port high', '--port cannot be'],
  ['rehearse nope', 'no deck "nope"'],
  ['rehearse --plan nope', 'no plan "nope"'],
  ['rehearse --room 5 --port high', '--port cannot be'],
  ['room report', 'No room is saved'],
  ['run gossip more', '"more" is one word too many'],
  ['sweep gossip more', '"more" is one word too many'],
  ['sweep gossip --set fanout=1 --set fanout=2', 'fanout is set twice'],
  ['sweep merge a --seeds 1', 'merge has no option --seeds'],
  ['trace a --open --port high', '--port cannot be'],
  ['trace a --open', 'No files found at a.'],
])('%s is refused: %s', async (line, says) => {
  fakePorts()
  fakeProcesses((child) => child.end())
  process.chdir(workspace)
  expect(await typed(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(says) })
})

test.each([
  ['export element nope --output a.js', '"export element" ignores --output.\nTo choose where to write, use --out.'],
  ['export --plan half-day gradescope nope', '"export gradescope" ignores --plan.'],
  ['export classroom50 nope --with-clicks --with-notes', 'ignores --with-clicks and --with-notes.'],
  ['live hello --with nobody --nodes 5 --seed 1 --set a=1 --lab a', 'ignores --nodes, --seed, --set, and --lab.'],
  ['live hello more --with nobody', '"live --with" ignores "more".'],
])('%s warns about the input that it ignores', async (line, warning) => {
  expect((await typed(line)).err).toContain(warning)
})

test.each(['export element nope --out a.js', 'export nope --with-notes', 'live hello --with nobody --json'])(
  '%s prints no warning',
  async (line) => expect((await typed(line)).err).not.toContain('Warning'),
)

test('a room is reported by its date', async () => {
  writeFiles(workspace, { '.peerlab/rooms/2026-01-02-10-00.jsonl': '' })
  expect((await typed('room report 1999')).err).toContain('No room began on "1999"')
})

describe('a failure', () => {
  test.each([
    ['lab wach', 'There is no command "wach". Did you mean "watch"?\nSee all commands with: npx peerlab lab --help'],
    ['hlep', 'There is no command "hlep". Did you mean "help"?\nSee all commands with: npx peerlab --help'],
    [
      'course',
      '"peerlab course" needs one of these after it: check, starter.\nSee what they do with: npx peerlab course --help',
    ],
    ['lab reset', "Missing required argument 'lab'.\nSee its options with: npx peerlab lab reset --help"],
    ['doctor --jsn', "Unknown option '--jsn'. Did you mean --json?\nSee its options with: npx peerlab doctor --help"],
  ])('of "%s" is told in whole sentences', async (line, says) =>
    expect((await typed(line)).err).toBe(`Error: ${says}\n`),
  )

  const missing = (code: string): Error => Object.assign(new Error('no x\nmore'), { code })

  test.each<[error: unknown, code: number, says: RegExp]>([
    [new WrongUse('Wrong.'), 2, /^Error: Wrong\.\n$/],
    [missing('ERR_MODULE_NOT_FOUND'), 3, /^Error: The installation is not complete: no x\nRun "npm ci".*\n$/],
    [missing('MODULE_NOT_FOUND'), 3, /^Error: The installation is not complete/],
    [missing('OTHER'), 3, /^Error: no x\n.*PEERLAB_DEBUG=1.*\n$/],
    ['ENOSPC: no space left on device, write', 3, /^Error: The disk is full.*\nDelete something/],
  ])('has its exit code and a way out: %s', async (error, code, says) => {
    vi.stubEnv('PEERLAB_DEBUG', '')
    const context = terminal()
    expect(await printFailure(error, context)).toEqual(code)
    expect(context.said.err).toEqual(expect.stringMatching(says))
  })

  test('shows the stack of its cause with PEERLAB_DEBUG=1', async () => {
    vi.stubEnv('PEERLAB_DEBUG', '1')
    const context = terminal()
    await printFailure(new WrongUse('Wrong.', 'Try.', new TypeError('the cause')), context)
    expect(context.said.err).toMatch(/\nTry\.\nTypeError: the cause\n {4}at /)
  })
})

test('a reader that has seen enough ends the command quietly; other errors of the output do not', async () => {
  const streams = { stdout: { on: vi.fn(), write: vi.fn() }, stderr: { on: vi.fn(), write: vi.fn() } }
  replace(process, streams)
  const exit = vi.spyOn(process, 'exit').mockImplementation(() => {
    throw new Error('exit')
  })
  expect(await main(['--version'])).toBe(0)
  expect(streams.stdout.write.mock.calls).toHaveLength(1)
  for (const { on } of Object.values(streams)) {
    const hear = on.mock.lastCall![1] as (error: Error) => void
    for (const [code, end] of [
      ['EPIPE', 'exit'],
      ['EIO', 'broken'],
    ])
      expect(() => hear(Object.assign(new Error('broken'), { code }))).toThrow(end)
  }
  expect(exit.mock.calls).toEqual([[], []])
  expect(createContext(['run', '--plain']).plain).toBe(true)
  expect(createContext(['run']).plain).toBe(false)
})

test('only a ~ that begins a path is the home folder', () => {
  expect(['--out-csv=~/a', 'a~/b', '~ann/b'].map(expandHome)).toEqual([`--out-csv=${homedir()}/a`, 'a~/b', '~ann/b'])
})
