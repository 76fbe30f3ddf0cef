import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { readFiles } from '../../../../cli/simulate/arena/read-files.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { gossip, gossipWith, writeClass, type Files } from '../../support/graded-class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const code = gossipWith('deliver')
const zip = (...paths: readonly string[]): Uint8Array =>
  zipSync(Object.fromEntries(paths.map((path) => [path, Buffer.from(code)])))

async function playersIn(files: Files, path = ''): Promise<{ names: string[]; notes: string }> {
  const { submissions } = writeClass(createTempDir(), files)
  const players = await readFiles(gossip, [join(submissions, path)], createTempDir())
  return { names: players.files.map(({ name }) => name), notes: players.notes.join('\n') }
}

test('finds renamed, nested, and zipped submissions, like the "class grade" command', async () => {
  const files = {
    'ann/gossip (1).ts': code,
    'bob/course-main/labs/03-gossip/gossip.ts': code,
    'Cem Cedar_7_assignsubmission_file/src/gossip.ts': code,
    'dan.zip': zip('03-gossip/gossip.ts'),
  }
  expect((await playersIn(files)).names).toEqual(['Cem Cedar', 'ann', 'bob', 'dan'])
})

test.each([
  ['bob/gossip.ts', starterText(gossip, 'gossip.ts'), "bob doesn't play: gossip.ts contains only the starter code"],
  ['bob_7_text.html', code, "bob doesn't play: gossip.ts is missing (found text.html)"],
  ['bob.rar', '', "bob.rar doesn't play"],
  ['gossip.ts', code, "ann doesn't play"],
])('explains who was excluded and why when the submissions include %s', async (path, text, note) => {
  expect((await playersIn({ 'ann/gossip.ts': code, [path]: text })).notes).toContain(note)
})

test.each([
  ['a class', zip('ann/gossip.ts', 'bob/gossip.ts', 'cem.ts'), ['ann', 'bob', 'cem']],
  ['one file', zip('gossip.ts'), ['upload']],
  ['a copy of the course', zip('main/labs/03-gossip/gossip.ts', 'main/solutions/03-gossip/gossip.ts'), ['upload']],
])('finds the players in a ZIP file of %s', async (_, bytes, names) => {
  expect((await playersIn({ 'upload.zip': bytes }, 'upload.zip')).names).toEqual(names)
})

test("follows a symbolic link to a player's directory", async () => {
  const { submissions } = writeClass(createTempDir(), { 'elsewhere/gossip.ts': code, 'all/ann.ts': code })
  symlinkSync(join(submissions, 'elsewhere'), join(submissions, 'all', 'bob'), 'junction')
  const { files } = await readFiles(gossip, [join(submissions, 'all')], createTempDir())
  expect(files.map(({ name }) => name)).toEqual(['ann', 'bob'])
})
