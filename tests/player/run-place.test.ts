/** What the practice page hands out: code to its sandboxes, addresses to links, files to the student. */
import { resolveObjectURL } from 'node:buffer'
import { expect, test } from 'vitest'
import { download } from '../../slides/practice/files.ts'
import { unpack } from '../../slides/practice/hand-in.ts'
import type * as Source from '../../slides/practice/run-place.ts'
import { strings } from '../../slides/practice/strings.ts'
import { load } from './support/load.ts'
import { pass, stopTime, stubGlobals } from './support/page.ts'

class Sandboxes {
  take = (order: object): object => order
}

const open = () =>
  load<typeof Source>('practice/run-place.ts', {
    '../theme/sandbox/sandboxes.ts': { Sandboxes },
    './worker.ts?script': { default: undefined },
  })

test('every run of the practice site is made in a sandbox, with the newest code of the editor', async () => {
  const { runWith, startWorker, startLabWorker, wayOut, embedAddress } = await open()
  for (const source of ['old', 'new']) {
    const code = { lab: 'a', class: 'A', source, scripts: {} }
    runWith(code)
    expect([startWorker(), startLabWorker()]).toEqual(Array(2).fill({ kind: 'runs', code }))
  }
  expect([wayOut(), embedAddress()]).toEqual([strings.run.wayOut, undefined])
})

test.each([
  ['https://example.org/p2p/practice/#/03-gossip', 'https://example.org/p2p/#/playground'],
  ['http://room:3030/practice/index.html?from=slides', 'http://room:3030/#/playground'],
  ['https://example.org/practice/other.html', undefined],
  ['file:///stick/https:/practice/index.html', undefined],
])('the page %s links to the playground %s', async (href, address) => {
  stubGlobals({ location: { href } })
  expect((await open()).playgroundAddress()).toBe(address)
})

test('a download is a ZIP archive of the files, and its memory is freed later', async () => {
  stopTime()
  const clicked: { readonly href?: string; readonly download?: string }[] = []
  const link = { click: () => clicked.push({ ...link } as object) }
  stubGlobals({ document: { createElement: () => link } })
  const labs = { one: { 'a.ts': 'mine' } }
  download('work', labs)
  await pass(9999)
  const { href, download: name } = clicked[0]!
  const archive = resolveObjectURL(href!)!
  expect([name, archive.type]).toEqual(['work.zip', 'application/zip'])
  expect(unpack(name!, await archive.bytes(), [{ id: 'one', files: ['a.ts'] }])).toEqual(labs)
  await pass(1)
  expect(resolveObjectURL(href!)).toBeUndefined()
})
