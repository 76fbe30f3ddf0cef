/** Tests that progress isn't lost across tabs, browsers, or releases. */
import { expect, test, vi } from 'vitest'
import { workStorageKey } from '../../../../ui/labs/code/work.ts'
import { strings } from '../../../../apps/book/strings.ts'
import { notifyStorageChange } from '../../../ui/support/page.ts'

async function openTab(storedItems: Record<string, string> = {}) {
  for (const [key, value] of Object.entries(storedItems)) localStorage.setItem(key, value)
  vi.resetModules()
  return {
    ...(await import('../../../../apps/book/progress/progress.ts')),
    ...(await import('../../../../ui/labs/code/work-store.ts')),
    ...(await import('../../../../apps/book/progress/progress-file.ts')),
  }
}

const workOf = (code: string, editedAt?: number): string => JSON.stringify({ files: { 'a.ts': code }, editedAt })

test('merges the quiz answers and reading progress from two browser tabs', async () => {
  const first = await openTab()
  const second = await openTab()
  first.saveProgress({ read: { gossip: 9 }, answers: { a: 1 } })
  second.saveProgress({ read: { gossip: 2 } })
  second.answer('b', 2)
  notifyStorageChange('peerlab.read')
  expect(first.progress.now).toEqual({ read: { gossip: 9 }, answers: { a: 1, b: 2 } })
})

test.each(['{"read":{"gos', '{"bookmarks":["gos"]}'])(
  'preserves corrupt or unknown stored progress when saving: %s',
  async (text) => {
    const tab = await openTab({ 'peerlab.read': text })
    tab.answer('a', 1)
    expect(localStorage.getItem('peerlab.read')).toContain('gos')
  },
)

test('imports and exports progress when the storage is blocked, with a warning', async () => {
  vi.stubGlobal('localStorage', undefined)
  const tab = await openTab()
  tab.answer('a', 1)
  const file = JSON.stringify({ peerlab: 1, read: { read: { gossip: 3 } }, labs: { one: workOf('mine') } })
  expect(tab.importRecord(file)).toContain(strings.record.notSaved)
  expect(JSON.parse(tab.exportRecord())).toMatchObject({
    read: { read: { gossip: 3 }, answers: { a: 1 } },
    labs: { one: expect.stringContaining('mine') as string },
  })
})

test.each([
  { local: 1, imported: 2, current: 'imported', earlier: 'local', message: strings.record.labReplaced },
  { local: 2, imported: 1, current: 'local', earlier: 'imported', message: strings.record.labKept },
  { local: undefined, imported: 2, current: 'local', earlier: 'imported', message: strings.record.labKept },
  { local: 1, imported: undefined, current: 'local', earlier: 'imported', message: strings.record.labKept },
])(
  'importing opens the $current code and archives the other version (local edit at $local, imported edit at $imported)',
  async ({ local, imported, current, earlier, message }) => {
    const tab = await openTab({ [workStorageKey('one')]: workOf('local', local) })
    const messages = tab.importRecord(JSON.stringify({ peerlab: 1, labs: { one: workOf('imported', imported) } }))
    expect(messages).toContain(message('one'))
    expect(tab.workStore.read('one')).toMatchObject({
      files: { 'a.ts': current },
      versions: [{ files: { 'a.ts': earlier } }],
    })
  },
)

test('importing progress reports the answers and labs that were skipped', async () => {
  const tab = await openTab()
  tab.answer('a', 1)
  const messages = tab.importRecord(JSON.stringify({ peerlab: 1, read: { answers: { a: 2 } }, labs: { one: '{' } }))
  expect(messages).toEqual([strings.record.loaded, strings.record.keptAnswers(1), strings.record.labSkipped('one')])
  expect(tab.progress.now.answers).toEqual({ a: 1 })
})

test.each([
  ['{"peerlab":1,"re', strings.record.notARecord],
  ['null', strings.record.notARecord],
  ['{"peerlab":2}', strings.record.newerFormat(2)],
])('rejects the file %s without changing anything', async (text, message) => {
  const tab = await openTab()
  expect(() => tab.importRecord(text)).toThrow(message)
  expect(Object.keys(localStorage)).toEqual([])
})
