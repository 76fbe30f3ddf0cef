/** Tests how the practice page starts sandboxes, builds links, and downloads files. */
import { unzipSync } from 'fflate'
import { expect, test, vi } from 'vitest'
import { strings } from '../../../apps/practice/strings.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { captureDownloads, pass } from '../../ui/support/page.ts'

class Sandboxes {
  take = (request: object): object => request
}

function open() {
  mockModules({
    '/ui/sandbox/sandboxes.ts': { Sandboxes },
    '/ui/labs/code/worker.ts?script': { default: undefined },
  })
  return import('../../../apps/practice/run-place.ts')
}

test('starts every practice run in a sandbox with the editor’s latest code', async () => {
  const { runWith, startWorker, startLabWorker, wayOut, embedAddress } = await open()
  for (const source of ['old', 'new']) {
    const code = { lab: 'a', class: 'A', source, scripts: {} }
    runWith(code)
    expect(startWorker()).toEqual({ kind: 'runs', code })
    expect(startLabWorker()).toEqual({ kind: 'runs', code })
  }
  expect(wayOut()).toEqual(strings.run.wayOut)
  expect(embedAddress()).toBeUndefined()
})

test.each([
  ['https://example.org/p2p/practice/#/03-gossip', 'https://example.org/p2p/#/playground'],
  ['http://room:3030/practice/index.html?from=slides', 'http://room:3030/#/playground'],
  ['https://example.org/practice/other.html', undefined],
  ['file:///stick/https:/practice/index.html', undefined],
])('resolves the playground URL for %s to %s', async (href, address) => {
  vi.stubGlobal('location', { href })
  expect((await open()).playgroundAddress()).toBe(address)
})

test('downloads a lab with its challenge as a ZIP archive, and revokes the object URL after 10 seconds', async () => {
  const downloads = captureDownloads()
  const revoke = vi.spyOn(URL, 'revokeObjectURL').mockReturnValue()
  const labs = [{ id: 'one' }, { id: 'one-challenge', challengeOf: 'one', starter: { 'b.ts': '' } }]
  mockModules({ '/ui/labs/code/labs.ts': { labs } })
  localStorage.setItem('peerlab.practice.one-challenge', JSON.stringify({ files: { 'b.ts': 'gold' } }))
  const { downloadLab } = await import('../../../apps/practice/files.ts')
  await downloadLab(labs[0], { files: { 'a.ts': 'mine' } })
  await pass(9999)
  const { name, blob: archive } = downloads[0]!
  expect(name).toBe('peerlab-one.zip')
  expect(archive.type).toBe('application/zip')
  expect(Object.keys(unzipSync(new Uint8Array(await archive.arrayBuffer())))).toEqual([
    'one/a.ts',
    'one-challenge/b.ts',
  ])
  expect(revoke).not.toHaveBeenCalled()
  await pass(1)
  expect(revoke).toHaveBeenCalledOnce()
})
