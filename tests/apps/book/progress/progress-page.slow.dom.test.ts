import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import challenge from '../../../../labs/03-gossip-challenge/manifest.json'
import manifest from '../../../../labs/03-gossip/manifest.json'
import { workStorageKey } from '../../../../ui/labs/code/work.ts'
import { strings } from '../../../../apps/book/strings.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { captureDownloads, chooseFile, click, notifyStorageChange, settle, textOf } from '../../../ui/support/page.ts'

const solved = JSON.stringify({ files: { 'gossip.ts': '// mine' }, passed: manifest.tasks.map(({ id }) => id) })
const file = JSON.stringify({ peerlab: 1, read: { read: { '03-gossip': 5 } }, labs: { '03-gossip': solved } })

const outline = [1, 4, 9].map((number) => ({ anchor: `from-${number}`, replaces: [number] }))

async function open(chapters = [{ id: manifest.module, module: manifest.module, title: 'Gossip', outline }]) {
  mockModules({
    'virtual:course': { chapters },
    '/apps/book/progress/right-answers.ts': {
      isRight: (question, option) => (question === 'removed' ? undefined : option === 1),
    },
  })
  return mount((await import('../../../../apps/book/progress/ProgressPage.vue')).default)
}

const firstRow = (page) => textOf(page.get('tbody tr'))

test('imported progress replaces an earlier error, survives a reload, and is in the next export', async () => {
  localStorage.setItem('peerlab.read', JSON.stringify({ answers: { first: 1, second: 0, removed: 1 } }))
  const page = await open()
  expect(textOf(page)).toMatch(/^My progress 1 of 2 questions answered correctly\./)
  const messages = () => / Print (.*) Your progress is stored/.exec(textOf(page))[1]
  await chooseFile(page, 'broken.json', '{')
  expect(messages()).toBe(
    'Couldn’t load broken.json: it isn’t a complete progress file. Choose a file that you exported from this page.',
  )
  await chooseFile(page, 'progress.json', file)
  expect(messages()).toBe(
    'Merged the reading progress and answers from the file into your current progress. 03-gossip: loaded your code.',
  )
  expect(firstRow(page)).toBe(
    `Gossip 2 of 3 ${challenge.title} no medal ${manifest.title} 100 of 100 points (not checked)`,
  )
  vi.resetModules()
  const reloaded = await open()
  expect(firstRow(reloaded)).toBe(firstRow(page))
  const downloads = captureDownloads()
  await click(reloaded, strings.record.save)
  expect(JSON.parse(await downloads[0].blob.text())).toMatchObject({
    read: { read: { '03-gossip': 5 } },
    labs: { '03-gossip': expect.stringContaining('// mine') },
  })
})

test('lists a lab and its challenge under the chapter that embeds it', async () => {
  const chapter = (id, lab) => ({ id, module: '06-libp2p', title: id, outline, labs: [lab] })
  const page = await open([chapter('06-libp2p', '06a-multiaddr'), chapter('06-kademlia', '06b-kademlia')])
  const labs = page.findAll('td.labs').map((cell) =>
    cell
      .findAll('a')
      .map(({ element }) => element.hash)
      .sort(),
  )
  expect(labs.slice(0, 2)).toEqual([
    ['#06a-multiaddr', '#06c-wire'],
    ['#06b-kademlia', '#06b-kademlia-challenge'],
  ])
})

test('lists the labs of a module that has no chapter, without a link to the book', async () => {
  const row = (await open()).findAll('tbody tr').find((each) => each.text().includes('Eclipse attacks'))!
  expect(row.findAll('a').map((link) => link.attributes('href'))).toContain('http://localhost/practice/#05-eclipse')
  expect(row.html()).not.toContain('read/05-eclipse')
})

test('updates the points when a lab is solved in another tab', async () => {
  const page = await open()
  localStorage.setItem(workStorageKey('03-gossip'), solved)
  notifyStorageChange(workStorageKey('03-gossip'))
  await settle()
  expect(firstRow(page)).toBe(
    `Gossip 0 of 3 ${challenge.title} no medal ${manifest.title} 100 of 100 points (not checked)`,
  )
})
