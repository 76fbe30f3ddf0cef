import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { publishStarters } from '../../../../cli/present/build/publish-starters.ts'
import { blobId } from '../../../../course/labs/starter.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { writeFiles } from '../../support/class.ts'

const starters = { 'node.ts': "export { text } from './helper.ts'\n", 'helper.ts': "export const text = 'starter'\n" }
const solved = "export const text = 'solved'\n"

let root: string
const published = (): string => readFileSync(join(root, 'site', 'lab-code', 'one.json'), 'utf8')
const publish = (workspace = root): Promise<readonly string[]> => publishStarters(join(root, 'site'), root, workspace)

const write = (path: string, text: string): void => writeFiles(root, { [path]: text })

beforeEach(() => {
  root = createTempDir()
  const files = Object.entries(starters)
  for (const [file, text] of files) write(`labs/one/${file}`, text)
  const starter = Object.fromEntries(files.map(([file, text]) => [file, blobId(text)]))
  write(
    'labs/one/manifest.json',
    JSON.stringify({ id: 'one', files: Object.keys(starters), exports: ['text'], starter }),
  )
})

test.each(['node.ts', 'helper.ts'])('publishes the starter when %s is solved in a clone', async (file) => {
  for (const command of ['init', 'add .']) execFileSync('git', command.split(' '), { cwd: root, stdio: 'ignore' })
  write(`labs/one/${file}`, solved)
  expect(await publish()).toEqual([`labs/one/${file}`])
  expect(published()).toContain('starter')
  expect(published()).not.toContain('solved')
})

test('the site publishes the starter code when the lab is solved in a separate workspace', async () => {
  write('workspace/labs/one/node.ts', solved)
  expect(await publish(join(root, 'workspace'))).toEqual(['labs/one/node.ts'])
  expect(published()).not.toContain('solved')
})

test("fails instead of publishing the solution when the starter code can't be recovered", async () => {
  write('labs/one/node.ts', solved)
  await expect(publish()).rejects.toThrow("Couldn't recover the starter code for labs/one/node.ts")
})
