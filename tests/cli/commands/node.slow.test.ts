import { expect, test } from 'vitest'
import { startNode } from '../support/node-process.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const flagsFor = (name: string): string[] => ['--built-in', '--name', name, '--data', createTempDir()]

test('listens on loopback by default, and accepts a node from the same computer', async () => {
  const ada = startNode([...flagsFor('Ada'), '--listen', '0'])
  const address = await ada.prints(/--connect (\S+)\n/)
  expect(address).toMatch(/^\/ip4\/127\.0\.0\.1\//)
  await ada.prints(/Only this computer/)
  await startNode([...flagsFor('Bo'), '--connect', address]).prints(/Joined as Bo/)
}, 120_000)
