import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert, expect, test } from 'vitest'
import { WorkspaceSync } from '../../../../apps/practice/workspace/workspace-sync.ts'
import { readPassedInBrowser, saveBrowserProgress } from '../../../../course/labs/browser-progress.ts'
import type * as BackUp from '../../../../cli/labs/workspace/back-up.ts'
import type * as Disk from '../../../../cli/labs/workspace/disk-workspace.ts'
import { hashFile } from '../../../../course/labs/hash-file.ts'
import type { LabWrite, SharedWork } from '../../../../stage/protocol/lab-workspace.ts'
import { overlayFiles, withStarter } from '../../../../ui/labs/code/work.ts'
import { openStore } from '../../../apps/practice/workspace/fake-workspace.ts'
import { beginWithLabs, inWorkspace, namesIn, progress, workspace } from '../../support/workspace.ts'

const { backUp } = await inWorkspace<typeof BackUp>('labs/workspace/back-up.ts')
const { DiskWorkspace } = await inWorkspace<typeof Disk>('labs/workspace/disk-workspace.ts')
const disk = new DiskWorkspace()
const lab = '03-gossip'
const path = join(workspace, 'labs', lab, 'gossip.ts')
const stateDir = join(workspace, '.peerlab')
const readBackup = (name: string): Buffer => readFileSync(join(stateDir, 'backups', name, 'gossip.ts'))

beginWithLabs(lab, '05-eclipse')

async function prepareWrite(changes: Partial<SharedWork> = {}): Promise<LabWrite> {
  const [snapshot] = await disk.read([lab])
  assert(snapshot?.kind === 'linked')
  const work = { ...snapshot.work, files: { 'gossip.ts': 'née\n' }, ...changes }
  return { lab, revision: snapshot.revision, work, needsBackup: false }
}

test.each<[string, (text: string) => Buffer]>([
  ['LF', (text) => Buffer.from(text)],
  ['CRLF and a byte order mark', (text) => Buffer.from(`\uFEFF${text}`.replaceAll('\n', '\r\n'))],
])('reads and writes a file with %s, without a backup', async (_, encode) => {
  writeFileSync(path, encode('übrig\nöld\n'))
  expect(await disk.read([lab])).toMatchObject([
    { work: { files: { 'gossip.ts': 'übrig\nöld\n' } }, legacyEncoded: [] },
  ])
  expect(await disk.write(await prepareWrite({ files: { 'gossip.ts': 'née\nübrig\n' } }))).toEqual({ kind: 'written' })
  expect(readFileSync(path)).toEqual(encode('née\nübrig\n'))
  expect(existsSync(join(stateDir, 'backups'))).toBe(false)
})

test.each([
  ['UTF-16', Buffer.from('\uFEFFübrig\nмир\n', 'utf16le'), '\uFEFF', []],
  ['mixed encodings', Buffer.concat([Buffer.from('übrig\n', 'latin1'), Buffer.from('мир\n')]), '', ['gossip.ts']],
])('backs up a file in %s, and saves it as UTF-8', async (_, bytes, mark, legacyEncoded) => {
  writeFileSync(path, bytes)
  expect(await disk.read([lab])).toMatchObject([{ work: { files: { 'gossip.ts': 'übrig\nмир\n' } }, legacyEncoded }])
  await disk.write(await prepareWrite({ files: { 'gossip.ts': 'übrig\nмир\nnée\n' } }))
  expect(readFileSync(path, 'utf8')).toBe(`${mark}übrig\nмир\nnée\n`)
  expect(namesIn('.peerlab', 'backups').map(readBackup)).toEqual([bytes])
})

test("doesn't convert a file in a code page until it's edited", async () => {
  writeFileSync(path, 'née\r\n', 'latin1')
  await disk.write(await prepareWrite())
  expect(readFileSync(path, 'latin1')).toBe('née\r\n')
})

test('leaves a missing file out of the snapshot, and can write it again', async () => {
  rmSync(path)
  expect(await disk.read([lab])).toMatchObject([{ work: expect.objectContaining({ files: {} }) }])
  await disk.write({ ...(await prepareWrite()), needsBackup: true })
  expect(readFileSync(path, 'utf8')).toBe('née\n')
  expect(existsSync(join(stateDir, 'backups'))).toBe(false)
})

test('reports a deleted lab directory as absent', async () => {
  await prepareWrite()
  rmSync(join(path, '..'), { recursive: true })
  expect(await disk.read([lab])).toEqual([{ kind: 'absent' }])
})

test("saves progress where lab watch continues from it, in place of the browser's own results", async () => {
  for (const id of [lab, '05-eclipse']) saveBrowserProgress(workspace, id, ['deliver'])
  await disk.write(await prepareWrite({ passed: ['once', 'unknown'], hints: { once: 2 }, guesses: { hops: 3 } }))
  expect(progress.of(lab)).toMatchObject({ passed: ['once'], hints: { once: 2 }, guesses: { hops: 3 } })
  expect(progress.last).toBe(lab)
  expect(readPassedInBrowser(workspace)).toEqual({ [lab]: [], '05-eclipse': ['deliver'] })
})

test("saves the code even if it can't save progress, but doesn't reset code that it can't back up", async () => {
  writeFileSync(stateDir, 'not a directory')
  expect(await disk.write(await prepareWrite())).toEqual({ kind: 'written', progressError: expect.any(String) })
  const reset = { ...(await prepareWrite({ files: { 'gossip.ts': 'starter' } })), needsBackup: true }
  expect(await disk.write(reset)).toMatchObject({ kind: 'failed' })
  expect(readFileSync(path, 'utf8')).toBe('née\n')
})

test.skipIf(process.getuid?.() === 0)('leaves a read-only file alone, and makes no backup of it', async () => {
  chmodSync(path, 0o444)
  expect(await disk.write({ ...(await prepareWrite()), needsBackup: true })).toMatchObject({ kind: 'failed' })
  expect(existsSync(join(stateDir, 'backups'))).toBe(false)
})

test("doesn't overwrite a save that the browser hasn't seen", async () => {
  const change = await prepareWrite()
  writeFileSync(path, 'saved')
  expect(await disk.write(change)).toEqual({ kind: 'outdated' })
  expect(readFileSync(path, 'utf8')).toBe('saved')
})

test('backs up the code that a reset replaces, unless the latest backup has it', async () => {
  for (const text of ['first', 'first', 'second', 'first']) {
    writeFileSync(path, text)
    await disk.write({ ...(await prepareWrite()), needsBackup: true })
  }
  expect(namesIn('.peerlab', 'backups').map(readBackup).map(String)).toEqual(['first', 'second', 'first'])
})

test("saves the helpers that a page loads, and backs up a file that the page hasn't seen", async () => {
  const synced = { id: lab, starter: { 'gossip.ts': readFileSync(path, 'utf8') } }
  const loaded = { 'gossip.ts': "import './a.ts'", 'a.ts': "import './lib/b.ts'", 'lib/b.ts': 'loaded' }
  const store = openStore(new Map())
  const sync = new WorkspaceSync(disk, store)
  writeFileSync(join(path, '..', 'a.ts'), 'draft')
  store.write(lab, overlayFiles(withStarter(undefined, synced.starter), loaded, synced.starter))
  await sync.sync([synced])
  expect(readFileSync(join(path, '..', 'lib', 'b.ts'), 'utf8')).toBe('loaded')
  expect(readFileSync(join(stateDir, 'backups', `${lab}-1`, 'a.ts'), 'utf8')).toBe('draft')
  expect(sync.hasUnsentChanges(synced)).toBe(false)
})

test('a backup is reused only if it has every file, and is removed if it fails', () => {
  const extra = join(path, '..', 'extra.ts')
  const first = backUp(lab, ['gossip.ts'])
  expect(backUp(lab, ['extra.ts']), 'with nothing to copy').not.toBe(first)
  mkdirSync(extra)
  expect(() => backUp(lab, ['gossip.ts', 'extra.ts'])).toThrow(/directory/)
  expect(namesIn('.peerlab', 'backups')).toEqual([`${lab}-1`])
  rmSync(extra, { recursive: true })
  writeFileSync(extra, 'extra')
  backUp(lab, ['gossip.ts', 'extra.ts'])
  expect(namesIn('.peerlab', 'backups', `${lab}-2`)).toEqual(['extra.ts', 'gossip.ts'])
})

test.each(['manifest.json', 'Contract/index.ts', 'gossip.test.ts', '../../package.json'])(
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

test('a reset keeps the lab in TypeScript for a student who prefers Go, so that Undo reaches the disk', async () => {
  const starter = readFileSync(path, 'utf8')
  await disk.write(await prepareWrite())
  writeFileSync(join(stateDir, 'language.txt'), 'go\n')
  await disk.write(await prepareWrite({ files: { 'gossip.ts': starter } }))
  await disk.write(await prepareWrite({ files: { 'gossip.ts': 'undone\n' } }))
  expect(readFileSync(path, 'utf8')).toBe('undone\n')
})

test('replaces a file without a revision only if it exists and has one of the expected texts', async () => {
  const replace = (name: string, ...expected: string[]) => {
    const expectedHashes = expected.map((text) => hashFile(name, text))
    return disk.replace({ lab, files: { [name]: 'mine\n' }, expectedHashes, needsBackup: false })
  }
  writeFileSync(path, 'theirs\r\n')
  expect(await replace('gossip.ts', 'older\n')).toEqual({ kind: 'outdated' })
  expect(await replace('../gossip.ts', '')).toEqual({ kind: 'outdated' })
  expect(readFileSync(path, 'utf8')).toBe('theirs\r\n')
  expect(await replace('gossip.ts', 'older\n', 'theirs\n')).toEqual({ kind: 'written' })
  expect(readFileSync(path, 'utf8')).toBe('mine\r\n')
  rmSync(path)
  expect(await replace('gossip.ts', 'mine\n', '')).toEqual({ kind: 'outdated' })
})
