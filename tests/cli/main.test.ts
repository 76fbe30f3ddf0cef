/**
 * Checks that each command receives its arguments and options, and tests the error handling that all commands share.
 */
import { describe, expect, test, vi } from 'vitest'
import { createContext } from '../../cli/shared/context.ts'
import { UsageError } from '../../cli/shared/failure.ts'
import { main } from '../../cli/main.ts'
import { printFailure } from '../../cli/shared/print-failure.ts'
import { fakePorts, fakeProcesses, replace, restoreAfterEach } from './support/fakes.ts'
import { terminal } from './support/terminal.ts'
import { beginWithLabs, runCli, workspace } from './support/workspace.ts'

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip')

test.each([
  ['class new labs --key key', 'labs'],
  ['class grade work --out marks --labs nope', 'Unknown lab "nope"'],
  ['class set ann gossip 1 --why a --out nowhere', 'nowhere'],
  ['class withdraw ann --out nowhere', 'nowhere'],
  ['class regrade nowhere --task a', 'nowhere'],
  ['class grade nowhere --out x', "isn't a directory or a ZIP file"],
  ['class grade .', 'Missing required option --out'],
  ['class grade . --out x --late 10%/day', '--late requires --due'],
  ['class grade . --out x --due friday', 'Invalid --due: "friday"'],
  ['class merge one', 'Missing required option --out'],
  ['class merge one --out one', 'is one of the shards'],
  ['grade nope', 'Unknown lab "nope"'],
  ['grade 03-gossip ../', '--submission ../'],
  ['grade 03-gossip --submission nowhere', "nowhere doesn't exist"],
  ['grade 03-gossip --submission labs/03-gossip/gossip.ts', 'the directory that contains it'],
  ['lab join --session ftp://a', 'Invalid address "ftp://a" for --session'],
  ['lab send --session ftp://a', 'Invalid address "ftp://a" for --session'],
  ['lab watch --session ftp://a', 'Invalid address "ftp://a" for --session'],
])('"%s" exits with code 2 and reports: %s', async (line, expected) => {
  fakePorts()
  fakeProcesses((child) => child.end())
  process.chdir(workspace)
  expect(await runCli(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(expected) })
})

test.each([
  ['export --plan half-day gradescope nope', '"export gradescope" doesn\'t accept --plan.'],
  ['export classroom50 nope --with-clicks --with-notes', "doesn't accept --with-clicks or --with-notes."],
])('%s rejects the options that it would ignore', async (line, error) => {
  expect(await runCli(line)).toEqual({ code: 2, out: '', err: expect.stringContaining(error) })
})

test.each(['export element nope --out a.js', 'export nope --with-notes', 'live hello --with nobody --json'])(
  '%s accepts its options',
  async (line) => expect((await runCli(line)).err).not.toContain("doesn't accept"),
)

describe('an error message', () => {
  const errorWithCode = (code: string): Error => Object.assign(new Error('no x\nmore'), { code })

  test.each<[error: unknown, code: number, expected: RegExp]>([
    [new UsageError('Wrong.'), 2, /^Error: Wrong\.\n$/],
    [errorWithCode('ERR_MODULE_NOT_FOUND'), 3, /^Error: The installation is incomplete: no x\nRun "npm ci".*\n$/],
    [errorWithCode('MODULE_NOT_FOUND'), 3, /^Error: The installation is incomplete/],
    [errorWithCode('OTHER'), 3, /^Error: no x\n.*PEERLAB_DEBUG=1.*\n$/],
    ['ENOSPC: no space left on device, write', 3, /^Error: Can't write because the disk is full.*\nFree up/],
  ])('an error comes with the right exit code and suggested fix: %s', async (error, code, expected) => {
    vi.stubEnv('PEERLAB_DEBUG', '')
    const context = terminal()
    expect(await printFailure(error, context)).toEqual(code)
    expect(context.captured.err).toEqual(expect.stringMatching(expected))
  })

  test("includes the cause's stack trace with PEERLAB_DEBUG=1", async () => {
    vi.stubEnv('PEERLAB_DEBUG', '1')
    const context = terminal()
    await printFailure(new UsageError('Wrong.', 'Try.', new TypeError('the cause')), context)
    expect(context.captured.err).toMatch(/\nTry\.\nTypeError: the cause\n {4}at /)
  })
})

test('exits quietly on EPIPE, but rethrows other output errors', async () => {
  const streams = { stdout: { on: vi.fn(), write: vi.fn() }, stderr: { on: vi.fn(), write: vi.fn() } }
  replace(process, streams)
  const exit = vi.spyOn(process, 'exit').mockImplementation(() => {
    throw new Error('exit')
  })
  expect(await main(['--version'])).toBe(0)
  expect(streams.stdout.write.mock.calls).toHaveLength(1)
  for (const { on } of Object.values(streams)) {
    const onError = on.mock.lastCall![1] as (error: Error) => void
    for (const [code, thrown] of [
      ['EPIPE', 'exit'],
      ['EIO', 'broken'],
    ])
      expect(() => onError(Object.assign(new Error('broken'), { code }))).toThrow(thrown)
  }
  expect(exit.mock.calls).toEqual([[], []])
  expect(createContext(['run', '--plain']).plain).toBe(true)
  expect(createContext(['run']).plain).toBe(false)
})
