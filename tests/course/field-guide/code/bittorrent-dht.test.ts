/** The code that the field guide shows of other packages does what it says, between real nodes on this computer. */
import { expect, onTestFinished, test } from 'vitest'
import { announce, findPeers, startNode } from '../../../../course/field-guide/code/bittorrent-dht.ts'

/** Each is stopped after the test. */
function stopLater(stop: (done: () => void) => void): void {
  onTestFinished(() => new Promise<void>(stop))
}

test('bittorrent-dht.ts: a peer that was announced to one node is found from another', async () => {
  const first = await startNode([])
  const bootstrap = [`127.0.0.1:${first.address().port}`]
  const [alice, bob] = [await startNode(bootstrap), await startNode(bootstrap)]
  for (const node of [first, alice, bob]) stopLater((done) => node.destroy(done))
  const infoHash = 'ab'.repeat(20)
  await announce(alice, infoHash, 6881)
  await expect(findPeers(bob, infoHash)).resolves.toEqual(['127.0.0.1:6881'])
  await expect(findPeers(bob, 'cd'.repeat(20))).resolves.toEqual([])
})
