/** What a student is told of all that TypeScript prints. lab.test.ts runs the real compiler. */
import childProcess from 'node:child_process'
import os from 'node:os'
import { expect, test, vi } from 'vitest'
import { checkTypes } from '../../../cli/labs/check-types.ts'
import { replace } from '../support/fakes.ts'

async function check(lines: readonly string[], pid?: number) {
  const execFile = vi.fn((_: string, _args: string[], _options: object, done: (error: null, said: string) => void) => {
    done(null, lines.join('\r\n').replace('\r', ''))
    return { pid }
  })
  const setPriority = vi.fn(() => {
    throw new Error('not allowed')
  })
  replace(childProcess, { execFile })
  replace(os, { setPriority })
  const { signal } = new AbortController()
  const complaints = await checkTypes('folder', ['a.ts', 'b.ts'], signal)
  const [, args, options] = execFile.mock.lastCall!
  expect(args.slice(-3)).toEqual([expect.stringMatching(/globals\.d\.ts$/), 'a.ts', 'b.ts'])
  expect(options).toEqual({ cwd: 'folder', signal })
  return { complaints, priorities: setPriority.mock.calls }
}

test('only errors in the folder of the lab are told, with their lines', async () => {
  const { complaints } = await check([
    'a.ts(12,15): error TS2304: Cannot find name.',
    '  a line that explains it',
    '../engine/a.ts(1,1): error TS2304: Not yours.',
    "parts/b.ts(3,1): error TS2322: Type 'ArrayLike<Address>' is not an array.",
    "b.ts(4,1): error TS1: No Property of 'ArrayLike<Address>'.",
    "b.ts(5,1): error TS1: Type '(message: Message) => message is Nodes' does not fit.",
    '',
  ])
  expect(complaints).toEqual([
    'a.ts:12: Cannot find name.',
    expect.stringMatching(/^parts\/b\.ts:3: .* array\. Make an array of it first/),
    "b.ts:4: No Property of 'ArrayLike<Address>'.",
    expect.stringMatching(/^b\.ts:5: .* fit\. Say what it finds/),
  ])
})

test('nothing is told if the types of the engine are not found', async () => {
  const lines = ["a.ts(1,1): error TS2307: Cannot find module '@peerlab/engine/lab'.", 'a.ts(2,1): error TS1: More.']
  expect(await check(lines)).toEqual({ complaints: [], priorities: [] })
})

test('the compiler gets a low priority, if the system allows it', async () => {
  expect((await check([], 77)).priorities).toEqual([[77, os.constants.priority.PRIORITY_LOW]])
})
