/** Runs the field guide's code sample against real DHT nodes on localhost. */
import { expect, onTestFinished, test } from 'vitest'
import { announce, findPeers, startNode } from '../../../../course/field-guide/code/bittorrent-dht.ts'

function stopAfterTest(stop: (done: () => void) => void): void {
  onTestFinished(() => new Promise<void>(stop))
}

test('the BitTorrent DHT sample finds a peer that another node announced', async () => {
  const first = await startNode([])
  const bootstrap = [`127.0.0.1:${first.address().port}`]
  const alice = await startNode(bootstrap)
  const bob = await startNode(bootstrap)
  for (const node of [first, alice, bob]) stopAfterTest((done) => node.destroy(done))
  const infoHash = 'ab'.repeat(20)
  await announce(alice, infoHash, 6881)
  await expect(findPeers(bob, infoHash)).resolves.toEqual(['127.0.0.1:6881'])
  await expect(findPeers(bob, 'cd'.repeat(20))).resolves.toEqual([])
})
