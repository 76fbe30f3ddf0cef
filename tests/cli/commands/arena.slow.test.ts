/** Tests the arena's player discovery, resource limits, and result output, without running any submissions. */
import { basename, join } from 'node:path'
import type { NodeSetup } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { fileLimits, MeteredSubject } from '../../../cli/simulate/arena/metered-subject.ts'
import { readFiles } from '../../../cli/simulate/arena/read-files.ts'
import { serialize } from '../../../compiler/runtime/serialize.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'
import { gossip, writeFiles } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test('names each player after its file or directory, and numbers duplicate names', async () => {
  const folder = createTempDir()
  const paths = [
    ...[
      'all/ann/gossip.ts',
      'all/bob/03-gossip/gossip.ts',
      'all/bob/03-gossip/attacker.ts',
      'all/cem/labs/03-gossip/gossip.ts',
    ],
    ...[
      'all/dan.ts',
      'all/eve.mjs',
      'all/notes.txt',
      'all/.fay.ts',
      'all/gus/other.ts',
      'more/ann.ts',
      'more/hal/gossip.ts',
    ],
    'empty/notes.txt',
  ]
  writeFiles(folder, Object.fromEntries(paths.map((path) => [path, ''])))
  const playersIn = async (...inputs: readonly string[]) =>
    (
      await readFiles(
        gossip,
        inputs.map((place) => join(folder, place)),
        folder,
      )
    ).files.map(({ name, file }) => `${name}: ${file}`)
  const all = [
    'ann: gossip.ts',
    'bob: gossip.ts',
    'bob (attacker): attacker.ts',
    'cem: gossip.ts',
    'dan: dan.ts',
    'eve: eve.mjs',
  ]
  expect(await playersIn('all')).toEqual(all)
  expect(await playersIn('all', 'more')).toEqual([...all, 'ann 2: ann.ts', 'hal: gossip.ts'])
  expect(await playersIn('all/ann', 'more/hal/gossip.ts')).toEqual(['ann: gossip.ts', 'hal: gossip.ts'])
  expect(
    (await readFiles(gossip, [join(labsFolder, gossip.id)], folder)).files.map(({ name, folder: own }) => [
      name,
      basename(own),
    ]),
  ).toEqual([['yours', gossip.id]])
  writeFiles(folder, { 'copies/ann 2.ts': '' })
  expect(await playersIn('all/ann', 'more/ann.ts', 'copies')).toEqual([
    'ann: gossip.ts',
    'ann 3: ann.ts',
    'ann 2: ann 2.ts',
  ])
  await expect(playersIn('empty')).rejects.toThrow('No files for lab 03-gossip found in')
  await expect(playersIn('all/notes.txt')).rejects.toThrow('No files for lab 03-gossip found in')
  await expect(playersIn('nobody')).rejects.toThrow('No such file or directory')
})

test('once a submission exceeds a resource limit, all of its nodes fail without further sandbox calls', () => {
  const setup: NodeSetup = { class: 'A', node: 0, address: 0, neighbors: [], stream: [1], storage: [], options: {} }
  const play = (answer: object) => {
    let sandboxCalls = 0
    const outputChars = serialize({ ok: true, effects: [], ...answer })
    const sourceMap = { version: 3, file: '', sourceRoot: '', sources: [], sourcesContent: [], names: [], mappings: '' }
    const subject = new MeteredSubject({ ask: () => (sandboxCalls++, outputChars), sourceMap })
    // The first call also starts the run, so it counts toward the limits twice.
    const replies = [
      subject.create(setup),
      subject.deliver(0, { kind: 'start', now: 0 }),
      subject.deliver(0, { kind: 'start', now: 1 }),
    ]
    subject.remove(0)
    return [replies.map((reply) => (reply.ok ? 'plays' : reply.error.message)), sandboxCalls]
  }
  const { steps, outputChars } = fileLimits
  expect(play({ steps: steps / 4 })).toEqual([['plays', 'plays', 'plays'], 5])
  const tooMany = 'its nodes exceeded the limit of 500 million steps'
  expect(play({ steps: steps / 4 + 1 })).toEqual([['plays', 'plays', tooMany], 4])
  expect(play({ steps: steps / 2 + 1 })).toEqual([[tooMany, tooMany, tooMany], 2])
  expect(play({ padding: 'x'.repeat(outputChars / 2) })).toEqual([
    Array(3).fill('its nodes exceeded the output limit of 16 MB'),
    2,
  ])
  const endless = { ok: false, error: { name: 'EndlessLoop', message: 'it took more than 100 million steps' } }
  expect(play(endless)[0]).toEqual(Array(3).fill(expect.stringMatching(/^infinite loop .*: it took more/)))
})
