import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { resolveLab } from '../../../cli/labs/resolve-lab.ts'
import { readManifests, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import { nextLab } from '../../../cli/labs/next-step.ts'
import { ProgressFile } from '../../../cli/labs/progress.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'
import { saveBrowserProgress } from '../../../course/labs/browser-progress.ts'
import { digestOfDirectory } from '../../../course/labs/lab-directory.ts'
import { readLabProgress } from '../../../stage/labs/lab-progress.ts'
import { gossip, writeFiles } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let dir: string
let progress: ProgressFile
beforeEach(() => {
  let minute = 10
  vi.spyOn(Date.prototype, 'toISOString').mockImplementation(() => `2026-12-21T10:${minute++}:00.000Z`)
  dir = createTempDir()
  progress = new ProgressFile(join(dir, '.peerlab', 'progress.json'))
})
afterEach(() => vi.restoreAllMocks())

/** Records that all tasks passed, or all but the last. Each call is timestamped one minute after the previous one. */
function recordProgress({ id, tasks }: Manifest, isComplete: boolean): void {
  const passed = tasks.slice(0, isComplete ? undefined : -1).map((task) => task.id)
  progress.update(id, (before) => ({ ...before, passed }))
}

test('defaults to the most recently used incomplete lab, or else the first incomplete lab', () => {
  const labs = readManifests()
  const defaultLabIndex = (): number => labs.findIndex(({ id }) => id === resolveLab(undefined, progress).id)
  expect(defaultLabIndex()).toBe(0)
  recordProgress(labs[4]!, false)
  recordProgress(labs[2]!, false)
  expect(defaultLabIndex()).toBe(2)
  recordProgress(labs[0]!, true)
  expect(defaultLabIndex()).toBe(1)
  for (const lab of labs) recordProgress(lab, true)
  expect(defaultLabIndex()).toBe(labs.findLastIndex(({ id }) => !id.endsWith('-challenge')))
})

test("the next lab is never one that's installed but missing from the workspace", () => {
  expect(nextLab([{ ...gossip, id: 'not-copied' }, gossip], progress)).toBe(gossip)
})

test('backs up each corrupt progress file before writing a new one', () => {
  recordProgress(gossip, false)
  const corrupt = { broken: '{"03-gossip":', 'broken-2': 'null', 'broken-3': '{"03-gossip":{"passed":7}}' }
  for (const text of Object.values(corrupt)) {
    writeFileSync(progress.path, text)
    expect(progress.of(gossip.id)).toEqual({ passed: [], hints: {} })
    expect(progress.last).toBeUndefined()
    recordProgress(gossip, true)
    expect(progress.last).toBe(gossip.id)
  }
  for (const [suffix, text] of Object.entries(corrupt))
    expect(readFileSync(`${progress.path}.${suffix}`, 'utf8')).toBe(text)
})

test('an update keeps the other labs and unknown fields, and fills in missing ones', () => {
  progress.update('a', (before) => before)
  expect(readdirSync(join(dir, '.peerlab'))).toEqual(['progress.json'])
  writeFileSync(progress.path, '{"a":{"passed":["x"],"notes":"newer"},"b":{}}')
  progress.update('b', (before) => before)
  expect(progress.of('a')).toEqual({ passed: ['x'], hints: {}, notes: 'newer' })
  expect(progress.of('b').passed).toEqual([])
  progress.update('a', (before) => before)
  expect(progress.last).toBe('a')
})

test("the practice site's own results count only if more tasks pass there", () => {
  progress.update('a', () => ({ passed: ['x'], hints: { x: 1 } }))
  expect(progress.bestOf('b').passed).toEqual([])
  saveBrowserProgress(dir, 'a', ['y'])
  expect(progress.bestOf('a')).toEqual(progress.of('a'))
  saveBrowserProgress(dir, 'a', ['y', 'z'])
  expect(progress.bestOf('a')).toMatchObject({ passed: ['y', 'z'], hints: { x: 1 }, isFromBrowser: true })
})

test('a grade records its digest, without changing the most recent lab', () => {
  progress.record('a', ['x'], 'digest')
  expect([progress.of('a'), progress.last]).toEqual([{ passed: ['x'], digests: { x: 'digest' }, hints: {} }, undefined])
})

describe('stored results for an untouched starter', () => {
  const edit = (file) => appendFileSync(join(dir, 'labs', file), '// edited')
  beforeEach(() => {
    for (const lab of ['00-hello', '03-gossip']) copyDirectory(join(labsFolder, lab), join(dir, 'labs', lab))
    progress.record('00-hello', ['answer'], '')
    progress.record('03-gossip', ['deliver'], '')
  })

  test("don't count, while an edited lab keeps its results", () => {
    edit('00-hello/hello.ts')
    expect(readLabProgress(dir).labs).toMatchObject({ '00-hello': { passed: 1 }, '03-gossip': { passed: 0 } })
    expect(progress.of('00-hello').passed).toEqual(['answer'])
    expect(progress.of('03-gossip').passed).toEqual([])
  })

  test("don't come back with the student's first edit", () => {
    progress.update('03-gossip', (before) => before)
    progress.of('00-hello')
    edit('00-hello/hello.ts')
    expect(progress.of('00-hello').passed).toEqual([])
    edit('03-gossip/gossip.ts')
    expect(progress.of('03-gossip').passed).toEqual([])
  })

  test('come back with stashed code that the student had checked', () => {
    progress.update('03-gossip', () => ({ passed: ['deliver'], hints: { deliver: 1 } }))
    expect(progress.of('03-gossip')).toMatchObject({ passed: [], hints: { deliver: 1 } })
    progress.update('03-gossip', (before) => before)
    edit('03-gossip/gossip.ts')
    expect(progress.of('03-gossip').passed).toEqual(['deliver'])
  })

  test("the server compares a pass in Rust with the student's Rust files", () => {
    const labDir = join(dir, 'labs', '03-gossip')
    writeFiles(labDir, { 'rust/src/gossip.rs': 'mine' })
    progress.record('03-gossip', ['deliver'], digestOfDirectory(labDir, gossip, 'rust'))
    expect(readLabProgress(dir).labs['03-gossip'].outdated).toBeUndefined()
    edit('03-gossip/rust/src/gossip.rs')
    expect(readLabProgress(dir).labs['03-gossip'].outdated).toBe('changed')
  })

  test('count if the student works in another language', () => {
    mkdirSync(join(dir, 'labs', '03-gossip', 'rust'))
    expect(progress.of('03-gossip').passed).toEqual(['deliver'])
  })
})
