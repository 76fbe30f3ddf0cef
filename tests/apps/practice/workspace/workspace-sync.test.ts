import fc from 'fast-check'
import { expect, test } from 'vitest'
import { WorkspaceSync } from '../../../../apps/practice/workspace/workspace-sync.ts'
import type {
  LabSnapshot,
  LabWorkspace,
  LabWrite,
  SharedWork,
  WriteResult,
} from '../../../../stage/protocol/lab-workspace.ts'
import { WorkStore } from '../../../../ui/labs/code/work-store.ts'
import { editFiles, withStarter, type Work } from '../../../../ui/labs/code/work.ts'

const lab = { id: 'one', starter: { 'a.ts': 'starter a', 'b.ts': 'starter b' } }
type FileName = keyof typeof lab.starter
const fileNames: FileName[] = ['a.ts', 'b.ts']

class FakeDisk implements LabWorkspace {
  readonly id = 'disk'
  work: SharedWork = { files: lab.starter, passed: [], hints: {} }
  isDown = false
  beforeWrite = (): void => {}

  edit(name: FileName, text: string): void {
    this.work = { ...this.work, files: { ...this.work.files, [name]: text } }
  }

  async read(): Promise<LabSnapshot[]> {
    if (this.isDown) return [{ kind: 'failed', reason: 'down' }]
    return [{ kind: 'linked', revision: JSON.stringify(this.work), work: this.work }]
  }

  async write({ revision, work }: LabWrite): Promise<WriteResult> {
    this.beforeWrite()
    if (revision !== JSON.stringify(this.work)) return { kind: 'outdated' }
    this.work = { ...work, files: { ...this.work.files, ...work.files } }
    return { kind: 'written' }
  }
}

function openStore(items: Map<string, string>, workspace?: string): WorkStore {
  const store = new WorkStore(() => ({
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, text) => void items.set(key, text),
  }))
  store.selectWorkspace(workspace)
  return store
}

/** Every sync is a newly loaded tab, so nothing can depend on a page's memory. */
function openWorkspace(items = new Map<string, string>(), id = 'first') {
  const disk = new FakeDisk()
  const store = openStore(items, id)
  const read = (): Work => withStarter(store.read(lab.id), lab.starter)
  return {
    disk,
    read,
    history: () => (read().versions ?? []).flatMap(({ files }) => Object.values(files)),
    change: (changes: Partial<Work>) => store.write(lab.id, { ...read(), ...changes }),
    type: (name: FileName, text: string) =>
      store.write(lab.id, editFiles(read(), { ...read().files, [name]: text }, lab.starter)),
    async sync(starter = lab.starter): Promise<void> {
      const sync = new WorkspaceSync(disk, openStore(items, id))
      sync.importStandalone(lab, openStore(items))
      await sync.sync([{ ...lab, starter }])
    },
  }
}

type Workspace = ReturnType<typeof openWorkspace>

/** The files that both sides last agreed on, and each side's edits since. */
interface Model {
  agreed: Record<FileName, string>
  typed: Partial<Record<FileName, string>>
  saved: Partial<Record<FileName, string>>
  displaced: string[]
  editCount: number
}

type Step = (model: Model, workspace: Workspace, name: FileName) => void | Promise<void>

const steps: Record<string, Step> = {
  typeInBrowser(model, workspace, name) {
    model.editCount++
    model.typed[name] = `typed ${model.editCount}`
    workspace.type(name, model.typed[name])
  },
  saveOnDisk(model, { disk }, name) {
    model.editCount++
    model.saved[name] = `saved ${model.editCount}`
    disk.edit(name, model.saved[name])
  },
  async syncWhileDown(model, workspace) {
    workspace.disk.isDown = true
    await workspace.sync()
    workspace.disk.isDown = false
    expect(workspace.read().files).toEqual({ ...model.agreed, ...model.typed })
  },
  async sync(model, workspace) {
    const conflicts = fileNames.filter((name) => name in model.typed && name in model.saved)
    model.displaced.push(...conflicts.map((name) => model.typed[name]!))
    model.agreed = { ...model.agreed, ...model.typed, ...model.saved }
    model.typed = {}
    model.saved = {}
    workspace.change({ syncNotice: undefined })
    await workspace.sync()
    expect(workspace.disk.work.files).toEqual(model.agreed)
    expect(workspace.read().files).toEqual(model.agreed)
    expect(workspace.history()).toEqual(expect.arrayContaining(model.displaced))
    expect(workspace.read().syncNotice).toBe(conflicts.length > 0 ? 'conflict' : undefined)
  },
}

test('two workspaces on one origin each converge, lose no edit, and report only real conflicts', async () => {
  const command = fc
    .tuple(fc.constantFrom(...Object.keys(steps)), fc.nat(1), fc.constantFrom(...fileNames))
    .map(([step, index, name]): fc.AsyncCommand<Model[], Workspace[]> => ({
      check: () => true,
      run: async (models, workspaces) => steps[step]!(models[index]!, workspaces[index]!, name),
      toString: () => `${step}(workspace ${index}, ${name})`,
    }))
  function setUp(): { model: Model[]; real: Workspace[] } {
    const items = new Map<string, string>()
    const real = [openWorkspace(items, 'first'), openWorkspace(items, 'second')]
    return { real, model: real.map(() => ({ agreed: lab.starter, typed: {}, saved: {}, displaced: [], editCount: 0 })) }
  }
  const commands = fc.commands([command], { maxCommands: 40, size: 'max' })
  await fc.assert(
    fc.asyncProperty(commands, (run) => fc.asyncModelRun(setUp, run)),
    { seed: 1, numRuns: 60 },
  )
})

test('typing during a write is sent by the next sync', async () => {
  const { disk, type, sync } = openWorkspace()
  type('a.ts', 'first')
  disk.beforeWrite = () => type('a.ts', 'second')
  await sync()
  await sync()
  expect(disk.work.files['a.ts']).toBe('second')
})

test('a save on disk during a write is a conflict', async () => {
  const { disk, type, sync, read, history } = openWorkspace()
  type('a.ts', 'typed')
  disk.beforeWrite = () => disk.edit('a.ts', 'saved')
  await sync()
  await sync()
  expect(read()).toMatchObject({ files: { 'a.ts': 'saved' }, syncNotice: 'conflict' })
  expect(history()).toContain('typed')
})

test('the history keeps typed code that an editor overwrites, but not each later save', async () => {
  const { disk, type, sync, history } = openWorkspace()
  type('a.ts', 'typed')
  await sync()
  for (const text of ['first save', 'second save']) {
    disk.edit('a.ts', text)
    await sync()
  }
  expect(history()).toEqual(['typed', 'starter b'])
})

test('merges progress from both sides, including a task that no longer passes', async () => {
  const { disk, change, sync, read } = openWorkspace()
  change({ passed: ['x', 'y'] })
  await sync()
  change({ passed: ['x', 'y', 'z'], hints: { x: 1, y: 3 }, guesses: { hops: 4 } })
  disk.work = { ...disk.work, passed: ['x'], hints: { x: 2, y: 1 }, guesses: { copies: 9 } }
  await sync()
  const expected = { passed: ['x', 'z'], hints: { x: 2, y: 3 }, guesses: { hops: 4, copies: 9 } }
  expect(read()).toMatchObject(expected)
  expect(disk.work).toMatchObject(expected)
})

test("a page with newer starter code doesn't write it to disk", async () => {
  const { disk, change, sync } = openWorkspace()
  change({ hints: { x: 1 } })
  await sync()
  await sync({ ...lab.starter, 'a.ts': 'newer starter' })
  expect(disk.work.files).toEqual(lab.starter)
})

function storageWithStandaloneWork(): Map<string, string> {
  return new Map([['peerlab.practice.one', JSON.stringify({ files: { 'a.ts': 'standalone' }, passed: ['x'] })]])
}

test("standalone code replaces the first workspace's starter, and goes to a second workspace's history", async () => {
  const items = storageWithStandaloneWork()
  const first = openWorkspace(items, 'first')
  const second = openWorkspace(items, 'second')
  await first.sync()
  await second.sync()
  expect(first.disk.work).toMatchObject({ files: { 'a.ts': 'standalone' }, passed: ['x'] })
  expect(second.disk.work.files).toEqual(lab.starter)
  expect(second.history()).toContain('standalone')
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
