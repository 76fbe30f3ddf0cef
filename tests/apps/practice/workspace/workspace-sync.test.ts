import { describe, expect, test } from 'vitest'
import { maxDiskVersions } from '../../../../apps/practice/workspace/disk-versions.ts'
import { describeLocation, describeProblem, listWarnings } from '../../../../apps/practice/workspace/save-status.ts'
import { strings } from '../../../../apps/practice/workspace/strings.ts'
import { lab, openStore, openWorkspace } from './fake-workspace.ts'

type Workspace = ReturnType<typeof openWorkspace>

describe('when a write fails', () => {
  test('the page recognizes the files that it did save, and saves newer edits on top', async () => {
    const { disk, type, sync, read, status } = openWorkspace()
    type('a.ts', 'first a')
    type('b.ts', 'first b')
    disk.failsAt = 'b.ts'
    await sync()
    expect(describeProblem(lab.id, status())).toBe(strings.failed(lab.id, 'The file is read-only.'))
    await sync()
    expect(await sync(), 'a retry starts no further sync').toBe(0)
    type('a.ts', 'second a')
    disk.failsAt = undefined
    await sync()
    expect(disk.work.files).toEqual({ 'a.ts': 'second a', 'b.ts': 'first b' })
    expect(read().syncNotice).toBeUndefined()
  })

  test("a reset that the student has undone doesn't make a later reset on disk look like our own", async () => {
    const { disk, type, replace, sync, read, history } = openWorkspace()
    type('a.ts', 'mine')
    await sync()
    disk.failsAt = 'a.ts'
    replace(lab.starter)
    await sync()
    expect(disk.writes.map(({ needsBackup }) => needsBackup)).toEqual([false, true])
    type('a.ts', 'mine')
    await sync()
    disk.edit('a.ts', 'starter a')
    await sync()
    expect(read().files).toEqual(lab.starter)
    expect(history()).toEqual(['mine'])
  })

  test('only for progress, the code counts as saved, and the points wait in the browser', async () => {
    const { disk, type, change, sync, status, location } = openWorkspace()
    disk.failsAt = 'progress'
    type('a.ts', 'mine')
    await sync()
    expect(listWarnings(status()), 'there is no progress to save yet').toEqual([])
    change({ passed: ['x'] })
    expect(await sync(), 'a retry starts no further sync').toBe(0)
    expect(location()).toBe(strings.savedOnDisk)
    expect(listWarnings(status())).toEqual([strings.progressFailed('The disk is full.')])
    disk.failsAt = undefined
    await sync()
    expect(disk.work.passed).toEqual(['x'])
    expect(listWarnings(status())).toEqual([])
  })
})

describe('when a file is deleted', () => {
  async function deleteFile() {
    const workspace = openWorkspace()
    workspace.disk.edit('a.ts', 'mine')
    await workspace.sync()
    workspace.disk.remove('a.ts')
    await workspace.sync()
    return workspace
  }

  test('the page says so, and writes it again only on request', async () => {
    const { disk, sync, status, location } = await deleteFile()
    expect(location()).toBe(strings.savedInBrowser)
    expect(describeProblem(lab.id, status())).toBe(strings.missing(lab.id, ['a.ts']))
    expect(disk.writes).toEqual([])
    await sync({ isRestoring: true })
    expect(disk.writes.map(({ work }) => work.files)).toEqual([{ 'a.ts': 'mine' }])
    expect(location()).toBe(strings.savedOnDisk)
    expect(describeProblem(lab.id, status())).toBeUndefined()
  })

  test('and comes back as the starter, its code goes to the history with a notice', async () => {
    const { disk, sync, read, history } = await deleteFile()
    disk.edit('a.ts', 'starter a')
    await sync()
    expect(read()).toMatchObject({ files: lab.starter, syncNotice: 'reset' })
    expect(history()).toEqual(['mine'])
  })
})

test('reports a checkout that resets one file and changes another', async () => {
  const { disk, sync, read, history } = openWorkspace()
  for (const name of ['a.ts', 'b.ts']) disk.edit(name, 'mine')
  await sync()
  disk.edit('a.ts', 'starter a')
  disk.edit('b.ts', 'theirs')
  await sync()
  expect(read().syncNotice).toBe('reset')
  expect(history('b.ts')).toEqual(['mine'])
})

describe('after changes on disk, the history', () => {
  async function saveEach({ disk, sync }: Workspace, texts: readonly string[]): Promise<void> {
    for (const text of texts) {
      disk.edit('a.ts', text)
      await sync()
    }
  }
  const autosaves = Array.from({ length: maxDiskVersions + 5 }, (_, index) => `shared\nattempt ${index};`)

  test('keeps each version once, unless the next one only adds to it', async () => {
    const workspace = openWorkspace()
    await saveEach(workspace, ['one\ntwo', 'zero\none!\ntwo', 'two\none!\nzero', 'other', 'two\none!\nzero', 'last'])
    expect(workspace.history()).toEqual(['other', 'two\none!\nzero', 'zero\none!\ntwo'])
    expect(workspace.read().syncNotice).toBeUndefined()
  })

  test('keeps a version that loses one of two identical lines', async () => {
    const workspace = openWorkspace()
    await saveEach(workspace, ['send\nsend', 'send'])
    expect(workspace.history()).toEqual(['send\nsend'])
  })

  test('drops old autosaves first, rather than the solution that a checkout replaced', async () => {
    const workspace = openWorkspace()
    await saveEach(workspace, ['my\nsolution', ...autosaves])
    const recent = autosaves.slice(-maxDiskVersions, -1).toReversed()
    expect(workspace.history()).toEqual([...recent, 'my\nsolution'])
  })

  test.each([undefined, 'answer'] as const)('never drops typed code (failure: %s)', async (failure) => {
    const workspace = openWorkspace()
    workspace.disk.failsAt = failure
    workspace.type('a.ts', 'shared')
    await workspace.sync()
    workspace.disk.failsAt = undefined
    workspace.change({ hints: { x: 1 } })
    await workspace.sync()
    await saveEach(workspace, autosaves)
    expect(workspace.history().slice(maxDiskVersions)).toEqual(['shared'])
  })

  test('never drops a version that the student has since reset', async () => {
    const workspace = openWorkspace()
    await saveEach(workspace, ['shared', 'other', 'shared', 'starter a', ...autosaves])
    expect(workspace.history().slice(maxDiskVersions)).toEqual(['shared'])
  })
})

test.each([
  [{ kind: 'absent' }, strings.absent(lab.id)],
  [{ kind: 'other-language', language: 'Go' }, strings.otherLanguage(lab.id, 'Go')],
  [{ kind: 'remote' }, strings.remote],
  [undefined, undefined],
] as const)('with the status %j, the page says that the code is in the browser', (status, problem) => {
  expect(describeLocation(lab.starter, status, true)).toBe(strings.savedInBrowser)
  expect(describeLocation(lab.starter, status, false), 'with full storage').toBeUndefined()
  expect(describeProblem(lab.id, status) ?? listWarnings(status)[0]).toBe(problem)
})

test('warns about a file in a legacy encoding', async () => {
  const { disk, sync, status } = openWorkspace()
  disk.snapshot = { kind: 'linked', revision: '', work: disk.work, legacyEncoded: ['b.ts'] }
  await sync()
  expect(listWarnings(status())).toEqual([strings.legacyEncoding('b.ts')])
})

test("doesn't send a stored file that the lab no longer has", async () => {
  const { disk, change, sync, location } = openWorkspace()
  change({ files: { 'a.ts': 'mine', 'old.ts': 'old' }, isUntouched: false })
  await sync()
  expect(disk.work.files).toEqual({ ...lab.starter, 'a.ts': 'mine' })
  expect(location()).toBe(strings.savedOnDisk)
})

test('merges progress from both sides, including a task that no longer passes', async () => {
  const { disk, change, sync, read } = openWorkspace()
  change({ passed: ['x', 'y'] })
  await sync()
  change({ passed: ['x', 'y', 'z'], hints: { x: 1, y: 3, z: 1 }, guesses: { hops: 4 } })
  disk.work = { ...disk.work, passed: ['x', 'w'], hints: { x: 2, y: 1 }, guesses: { copies: 9, hops: 7 } }
  await sync()
  const expected = { passed: ['x', 'z', 'w'], hints: { x: 2, y: 3, z: 1 }, guesses: { hops: 4, copies: 9 } }
  expect(read()).toMatchObject(expected)
  expect(disk.work).toMatchObject(expected)

  change({ passed: ['w', 'x'] })
  disk.work = { ...disk.work, guesses: { copies: 9, hops: 2 } }
  await sync()
  expect(read()).toMatchObject({ passed: ['w', 'x'], guesses: { copies: 9, hops: 2 } })
  change({ passed: ['x', 'w'] })
  expect(await sync(), 'the order of the tasks is no change').toBe(0)
  change({ hints: { ...read().hints, x: 3 } })
  await sync()
  expect(disk.work.hints['x']).toBe(3)
})

test("a page with newer starter code doesn't write it to disk", async () => {
  const { disk, change, sync } = openWorkspace()
  change({ hints: { x: 1 } })
  await sync()
  await sync({ starter: { ...lab.starter, 'a.ts': 'newer starter' } })
  expect(disk.work.files).toEqual(lab.starter)
})

function storageWithStandaloneWork(rest = {}): Map<string, string> {
  return new Map([
    ['peerlab.practice.one', JSON.stringify({ files: { 'a.ts': 'standalone' }, passed: ['x'], ...rest })],
  ])
}

test("standalone code replaces the first workspace's starter, and goes to a second workspace's history", async () => {
  const items = storageWithStandaloneWork()
  const first = openWorkspace(items, 'first')
  const second = openWorkspace(items, 'second')
  await first.sync()
  await second.sync()
  expect(first.disk.work).toMatchObject({ files: { 'a.ts': 'standalone' }, passed: ['x'] })
  expect(second.disk.work.files).toEqual(lab.starter)
  expect(first.read().syncNotice).toBe('imported')
  expect(second.history()).toEqual(['standalone'])
  expect(await second.sync(), 'imports once').toBe(0)
  expect(openStore(items).read(lab.id)?.files).toEqual({ 'a.ts': 'standalone' })
})

test("standalone code doesn't replace an edited file, or lend it any points", async () => {
  const { disk, sync, read, history } = openWorkspace(storageWithStandaloneWork())
  disk.edit('a.ts', 'saved')
  await sync()
  expect(disk.work).toMatchObject({ files: { 'a.ts': 'saved' }, passed: [] })
  expect(read().syncNotice).toBe('conflict')
  expect(history()).toContain('standalone')
})

test("an import brings the standalone work's history, and happens again after another standalone edit", async () => {
  const history = { before: { 'a.ts': 'replaced' }, versions: [{ files: { 'a.ts': 'older' } }], editedAt: 1 }
  const items = storageWithStandaloneWork(history)
  const workspace = openWorkspace(items)
  await workspace.sync()
  expect(workspace.history()).toEqual(['standalone', 'replaced', 'older'])
  const standalone = openStore(items)
  standalone.write(lab.id, { ...standalone.read(lab.id)!, files: { 'a.ts': 'later' }, editedAt: 2 })
  await workspace.sync()
  expect(workspace.read()).toMatchObject({ files: { 'a.ts': 'standalone' }, syncNotice: 'conflict' })
  expect(workspace.history()).toContain('later')
})

test('standalone hints are imported without a notice or a version if the code is the starter', async () => {
  const { disk, sync, read } = openWorkspace(storageWithStandaloneWork({ files: lab.starter, hints: { x: 2 } }))
  await sync()
  expect(disk.work.hints).toEqual({ x: 2 })
  expect(read().syncNotice).toBeUndefined()
  expect(read().versions).toBeUndefined()
})
