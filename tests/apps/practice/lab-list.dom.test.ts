import { mount } from '@vue/test-utils'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { pack, unpack } from '../../../apps/practice/lab-archive.ts'
import { strings } from '../../../apps/practice/strings.ts'
import { digestOf } from '../../../course/labs/passes.ts'
import { workStorageKey } from '../../../ui/labs/code/work.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { captureDownloads, chooseFile, click, notifyStorageChange, settle } from '../../ui/support/page.ts'
import { labs, mockPracticeSite } from '../../ui/support/practice.ts'

const [alpha, beta] = labs

const unpackDownload = async ({ name, blob }) => (await unpack([new File([blob], name)], labs)).found

async function open() {
  mockPracticeSite()
  mockModules({ '/apps/practice/workspace/connect.ts': { syncStatus: () => undefined } })
  return mount((await import('../../../apps/practice/LabList.vue')).default)
}

test("the lab list updates the student's points when a task passes in another browser tab", async () => {
  const page = await open()
  const digests = { receive: digestOf(alpha, { 'alpha.ts': alpha.starter['alpha.ts'] }) }
  localStorage.setItem(workStorageKey('alpha'), JSON.stringify({ files: alpha.starter, passed: ['receive'], digests }))
  notifyStorageChange(workStorageKey('alpha'))
  await settle()
  expect(page.findAll('.lab-mark').map((mark) => mark.text())).toEqual([
    '7 of 10 points, 1 task not checked',
    '0 of 10 points',
  ])
})

test("loads the edited labs from an archive, without overwriting the student's work with starter code", async () => {
  const work = {
    alpha: { ...alpha.starter, 'alpha.ts': '// from the archive' },
    beta: { ...beta.starter, 'beta.ts': '// from this browser' },
  }
  localStorage.setItem(workStorageKey('beta'), JSON.stringify({ files: work.beta }))
  const page = await open()
  await chooseFile(page, 'labs.zip', pack({ alpha: work.alpha, beta: beta.starter }))
  expect(page.get('[role=status]').text()).toBe(`${strings.list.loaded(['alpha'])} ${strings.list.skipped(['beta'])}`)
  expect(page.get('.lab-mark').text()).toBe('not checked')
  const downloads = captureDownloads()
  await click(page, strings.list.download)
  expect(await unpackDownload(downloads[0])).toEqual(work)
})

test('reports replaced work only for the archive that replaced it', async () => {
  const page = await open()
  for (const text of ['// first', '// second'])
    await chooseFile(page, 'labs.zip', pack({ alpha: { ...alpha.starter, 'alpha.ts': text } }))
  expect(page.get('[role=status]').text()).toContain(strings.list.replaced(['alpha']))
  await chooseFile(page, 'labs.zip', pack({ beta: beta.starter }))
  expect(page.get('[role=status]').text()).toBe(strings.list.skipped(['beta']))
})

test('marks the lab whose code has changed since it passed', async () => {
  for (const lab of labs) {
    const digest = digestOf(lab, { [lab.files[0]]: '// passed' })
    const files = { ...lab.starter, [lab.files[0]]: lab === alpha ? '// edited' : '// passed' }
    const work = { files, passed: ['send', 'receive'], digests: { send: digest, receive: digest } }
    localStorage.setItem(workStorageKey(lab.id), JSON.stringify(work))
  }
  const stops = (await open()).findAll('.lab-stop')
  expect(stops.map((stop) => [stop.get('.lab-mark').text(), stop.classes('is-done')])).toEqual([
    ['code changed', false],
    ['10 of 10 points', true],
  ])
})

test("the download has the workspace's helpers, and names an imported file that it lacks", async () => {
  const files = {
    ...alpha.starter,
    'alpha.ts': "import './lib/mine.ts'\nimport './lost.ts'",
  }
  localStorage.setItem(workStorageKey('alpha'), JSON.stringify({ files, helpers: { 'lib/mine.ts': '// mine' } }))
  const page = await open()
  const downloads = captureDownloads()
  await click(page, strings.list.download)
  const archive = unzipSync(new Uint8Array(await downloads[0].blob.arrayBuffer()))
  expect(Object.keys(archive)).toEqual(['alpha/alpha.ts', 'alpha/alpha-helper.ts', 'alpha/lib/mine.ts'])
  expect(page.get('[role=status]').text()).toBe(strings.files.missing('alpha', ['./lost.ts']))
})

const withHelpers = {
  ...alpha.starter,
  'alpha.ts': "import './lib/mine'",
  'lib/mine.ts': "import type { Peer } from '../types.js'",
  'types.ts': '// types',
}

test('Load takes back the helpers that Download wrote', async () => {
  const page = await open()
  await chooseFile(page, 'labs.zip', pack({ alpha: withHelpers }))
  const downloads = captureDownloads()
  await click(page, strings.list.download)
  expect(await unpackDownload(downloads[0])).toEqual({ alpha: withHelpers })
})

test('History keeps a helper that Load replaces', async () => {
  const page = await open()
  for (const types of ['// types', '// older types'])
    await chooseFile(page, 'labs.zip', pack({ alpha: { ...withHelpers, 'types.ts': types } }))
  const { versions } = JSON.parse(localStorage.getItem(workStorageKey('alpha')))
  expect(versions.map(({ files }) => files)).toEqual([withHelpers])
  expect(page.get('[role=status]').text()).toBe(`${strings.list.loaded(['alpha'])} ${strings.list.replaced(['alpha'])}`)
})

test("a lab's own Load leaves the archive's other labs alone, and says how to load them", async () => {
  await open()
  const { saveLoaded } = await import('../../../apps/practice/files.ts')
  const status = saveLoaded({ alpha: { 'alpha.ts': '// mine' }, beta: { 'beta.ts': '// mine' } }, alpha)
  expect(status).toBe(`${strings.list.loaded(['alpha'])} ${strings.list.other(['beta'])}`)
  expect(localStorage.getItem(workStorageKey('beta'))).toBeNull()
})
