/** Tests the arena's player discovery, resource limits, and result output, without running any submissions. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { ArenaResult, ArenaRow, ArenaTable, NodeSetup } from '@peerlab/engine/judging'
import { expect, onTestFinished, test } from 'vitest'
import { fileLimits, MeteredSubject } from '../../../cli/simulate/arena/metered-subject.ts'
import { readFiles } from '../../../cli/simulate/arena/read-files.ts'
import { showResult } from '../../../cli/simulate/arena/show-result.ts'
import { serialize } from '../../../cli/grading/sandbox/serialize.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'
import { gossip, captureOutput, writeFiles } from '../support/class.ts'

test('names each player after its file or directory, and numbers duplicate names', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-arena-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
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

test('prints ranks, rule violations, and failed players as a table, or as sentences with --plain', () => {
  const row = (file: number, name: string, more: Partial<ArenaRow>): ArenaRow => ({
    ...{
      file,
      name,
      isSample: false,
      place: file + 1,
      places: [file + 1, file + 1],
      score: 10 - file,
      facts: { sent: 3 },
    },
    ...{ beats: {}, breaks: [], problem: null, seed: 1 },
    ...more,
  })
  const rule = { rule: 'sends too much', times: 4, harm: 2, first: 0, seed: 1 }
  const table: ArenaTable = {
    ...{ role: 'a', title: 'Players', certainty: 'Ann is first for sure.' },
    score: { name: 'time', label: 'time', unit: 's', better: 'less' },
    facts: [{ name: 'sent', label: 'messages', unit: '' }],
    rows: [
      row(0, 'ann', { places: [1, 2], margin: 0.52 }),
      row(1, 'bob', { isSample: true, breaks: [rule, { ...rule, harm: 0 }] }),
      row(2, 'cem', { score: null, problem: 'it threw' }),
      row(3, 'dan', { problem: 'it stopped' }),
    ],
  }
  const result: ArenaResult = {
    ...{ lab: 'a', title: 'Game', rule: 'Be quick.', seeds: [1, 2, 3], tables: [table], replays: [], limits: [] },
    copies: { file: 0, measure: table.score, own: 10, copied: 12.34 },
  }
  const linesOf = (plain: boolean): readonly string[] => {
    const { context, said: outputChars } = captureOutput()
    showResult({ ...context, plain }, result)
    return outputChars().trimEnd().split('\n')
  }
  const tableLines = linesOf(false)
  const plainLines = linesOf(true)
  const cells = tableLines.slice(3, 8).map((line) => line.trim().split(/ {2,}/))
  expect(cells).toEqual([
    ['rank', 'file', 'time (s)', 'messages'],
    ['1–2', 'ann', '10 ± 0.5', '3'],
    ['2', 'bob (bot)', '9', '3'],
    ['3', 'cem', 'out'],
    ['4', 'dan', '7', '3'],
  ])
  expect(plainLines.slice(3, 6)).toEqual([
    'Rank 1 to 2: ann, time 10 plus or minus 0.5 s.',
    'Rank 2: bob, time 9 s.',
    'cem was disqualified.',
  ])
  const end = [
    ...['', 'Ann is first for sure.', 'If everyone copies ann: time 12.3 instead of 10.', ''],
    'bob sends too much (4 times in 3 runs), harming other players 2 times.',
    'bob sends too much (4 times in 3 runs).',
    "cem couldn't play: it threw",
    'dan failed during a run: it stopped',
  ]
  expect(tableLines.slice(8)).toEqual(end)
  expect(plainLines.slice(7)).toEqual(end)
})
