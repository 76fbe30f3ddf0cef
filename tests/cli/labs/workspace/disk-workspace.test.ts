import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert, expect, test } from 'vitest'
import type * as Disk from '../../../../cli/labs/workspace/disk-workspace.ts'
import type { LabWrite, SharedWork } from '../../../../stage/protocol/lab-workspace.ts'
import { beginWithLabs, inWorkspace, progress, workspace } from '../../support/workspace.ts'

const { DiskWorkspace } = await inWorkspace<typeof Disk>('labs/workspace/disk-workspace.ts')
const disk = new DiskWorkspace()
const lab = '03-gossip'
const path = join(workspace, 'labs', lab, 'gossip.ts')

beginWithLabs(lab)

async function prepareWrite(changes: Partial<SharedWork> = {}): Promise<LabWrite> {
  const [snapshot] = await disk.read([lab])
  assert(snapshot?.kind === 'linked')
  const work = { ...snapshot.work, files: { 'gossip.ts': 'née\n' }, ...changes }
  return { lab, revision: snapshot.revision, work, needsBackup: false }
}

test.each([
  ['LF', Buffer.from('old\n'), 'née\n'],
  ['CRLF and a byte order mark', Buffer.from('\uFEFFold\r\n'), '\uFEFFnée\r\n'],
  ['UTF-16, which becomes UTF-8', Buffer.from('\uFEFFold\r\n', 'utf16le'), 'née\r\n'],
])('reads and writes a file with %s', async (_, before, after) => {
  writeFileSync(path, before)
  expect(await disk.read([lab])).toMatchObject([{ work: { files: { 'gossip.ts': 'old\n' } } }])
  await disk.write(await prepareWrite())
  expect(readFileSync(path, 'utf8')).toBe(after)
})

test('saves progress where lab watch continues from it', async () => {
  await disk.write(await prepareWrite({ passed: ['once', 'unknown'], hints: { once: 2 } }))
  expect(progress.of(lab)).toMatchObject({ passed: ['once'], hints: { once: 2 } })
  expect(progress.last).toBe(lab)
})

test("doesn't overwrite a save that the browser hasn't seen", async () => {
  const change = await prepareWrite()
  writeFileSync(path, 'saved')
  expect(await disk.write(change)).toEqual({ kind: 'outdated' })
  expect(readFileSync(path, 'utf8')).toBe('saved')
})

test('backs up the code that a reset replaces', async () => {
  writeFileSync(path, 'solved')
  await disk.write({ ...(await prepareWrite()), needsBackup: true })
  expect(readFileSync(join(workspace, '.peerlab', 'backups', `${lab}-1`, 'gossip.ts'), 'utf8')).toBe('solved')
})

test.each(['manifest.json', 'contract/index.ts', '../../package.json'])(
  'refuses a whole write that includes %s',
  async (name) => {
    const change = await prepareWrite({ files: { 'gossip.ts': 'changed', [name]: '' } })
    expect(await disk.write(change)).toEqual({ kind: 'failed', reason: `"${name}" isn't a file of this lab.` })
    expect(readFileSync(path, 'utf8')).not.toBe('changed')
  },
)

test.each(['00-hello', '..', `../labs/${lab}`])('has no lab called %s', async (name) => {
  expect(await disk.read([name])).toEqual([{ kind: 'absent' }])
})

test.skipIf(process.platform === 'win32')("doesn't follow a link out of the lab", async () => {
  writeFileSync(join(workspace, 'notes.txt'), 'private')
  rmSync(path)
  symlinkSync(join(workspace, 'notes.txt'), path)
  expect(await disk.read([lab])).toEqual([{ kind: 'failed', reason: expect.stringContaining('outside the lab') }])
})

test('leaves a lab alone once the student switches to Rust', async () => {
  const change = await prepareWrite()
  writeFileSync(join(workspace, 'labs', lab, 'language.txt'), 'rust\n')
  expect(await disk.read([lab])).toEqual([{ kind: 'other-language', language: 'Rust' }])
  expect(await disk.write(change)).toEqual({ kind: 'outdated' })
})
