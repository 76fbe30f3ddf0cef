import { test } from 'vitest'
import { dirWith } from './support/class.ts'
import { expectCommands } from './support/commands.ts'
import { fakePorts, fakeProcesses } from './support/fakes.ts'

test('invalid usage exits with code 2, and prints the problem and the fix', async () => {
  // A command that misses its mistake mustn't start a server or a build.
  fakePorts()
  fakeProcesses((child) => child.end())
  const dir = dirWith({ 'notes/mine.txt': '' })
  await expectCommands(import.meta.dirname, 'usage-errors.txt', dir)
})
