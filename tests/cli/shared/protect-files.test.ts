import { linkSync, symlinkSync } from 'node:fs'
import { expect, test } from 'vitest'
import { protectUserFiles } from '../../../cli/shared/protect-files.ts'
import { dirWith, filesOf, writeFiles } from '../support/class.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { beginWithLabs, runCli } from '../support/workspace.ts'

restoreAfterEach()
beginWithLabs('03-gossip')

const sweep = '{"scenario":"gossip","seed":1,"parameters":{},"version":"1","error":"x"}\n'
const files = {
  'mine.ts': 'export class Gossip {}\n',
  'net.csv': 'source,target\na,b\nb,c\n',
  'sweep.jsonl': sweep,
  'shard.jsonl': sweep,
  'package.json': '{ "name": "mine" }',
  secret: 'a passphrase that is long enough to be used as a key',
  'phrase.key': 'any secret text works as a key',
  'class.key': `${'ab'.repeat(32)}\n`,
}

function enterProject(): string {
  const dir = dirWith(files)
  process.chdir(dir)
  return dir
}

test.each([
  ['run gossip --seed 1 --packets mine.ts', 'a source file'],
  ['run gossip --seed 1 --packets sweep.jsonl', 'the results of a sweep'],
  ['run gossip --seed 1 --topology net.csv --packets ./net.csv', 'already uses'],
  ['run gossipsub --seed 1 --trace both --packets both', 'already uses'],
  ['sweep merge sweep.jsonl --out shard.jsonl', 'the results of a sweep'],
  ['sweep merge sweep.jsonl --out both --plot both', 'already uses'],
  ['grade gossip --format junit --out mine.ts', 'a source file'],
  ['grade gossip --format csv --out package.json', 'a project file'],
  ['grade gossip --format csv --key secret --out secret', 'already uses'],
  ['export gradescope gossip --key secret --out secret', 'already uses'],
  ['export gradescope gossip --out class.key', 'a grading key'],
  ['run gossip --seed 1 --packets phrase.key', 'a grading key'],
])('"%s" is rejected and changes nothing', async (command, reason) => {
  const dir = enterProject()
  expect(await runCli(command)).toMatchObject({ code: 2, err: expect.stringContaining(reason) })
  expect(filesOf(dir)).toEqual(files)
})

// Windows needs Developer Mode or an administrator to create a symbolic link to a file.
test.skipIf(process.platform === 'win32')('recognizes a protected file behind a symbolic link', () => {
  enterProject()
  symlinkSync('mine.ts', 'soft')
  expect(() => protectUserFiles('--out', 'soft')).toThrow('a source file')
})

test('recognizes a protected file behind a hard link', () => {
  enterProject()
  linkSync('net.csv', 'hard')
  expect(() => protectUserFiles('--out', 'hard', ['net.csv'])).toThrow('already uses')
})

test("lets a command overwrite its own earlier output, even if it's named like a source file", async () => {
  enterProject()
  const command = 'run gossip --seed 1 --packets log.js'
  await runCli(command)
  expect(await runCli(command)).toMatchObject({ code: 0, err: '' })
  writeFiles('.', { 'demo.js': '{const peerlabSimulator="";}' })
  expect(() => protectUserFiles('--out', 'demo.js')).not.toThrow()
})
