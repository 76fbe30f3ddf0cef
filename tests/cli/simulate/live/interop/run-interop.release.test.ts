/** Runs the Kademlia solution, and code that fails by timing out, against third-party implementations. */
import type { Message, SubstituteProtocol } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { testBittorrentInterop } from '../../../../../cli/simulate/live/interop/lab-with-bittorrent.ts'
import { testGossipsubInterop } from '../../../../../cli/simulate/live/interop/lab-with-gossipsub.ts'
import { testKademliaInterop } from '../../../../../cli/simulate/live/interop/lab-with-kademlia.ts'
import { testWireInterop } from '../../../../../cli/simulate/live/interop/lab-with-wire.ts'
import * as kademlia from '../../../../../solutions/06b-kademlia/kademlia.ts'
import { runChecks } from './run-checks.ts'

test('the Kademlia solution finds a js-libp2p node and routes another node to it', async () => {
  const substitute = substituteWith(new LocalSubject({ ...kademlia }), { class: 'Kademlia' })
  const { passed, lines } = await runChecks(testKademliaInterop, substitute)
  expect(passed).toEqual([true, true])
  expect(
    lines.some((line) => /^your node queried …\w{6} for peers close to …\w{6} and got \d+ peers$/.test(line)),
  ).toBe(true)
  expect(lines.some((line) => /^…\w{6} queried your node, which returned \d+ peers$/.test(line))).toBe(true)
})

test('a silent wire node fails to agree on Yamux in both roles', async () => {
  const { passed } = await runChecks(testWireInterop, () => ({ onMessage() {} }), { timeoutMs: 200 })
  expect(passed).toEqual([false, false])
})

test('a gossip node that never forwards fails the forwarding check', async () => {
  const substitute: SubstituteProtocol = (host) => ({
    onMessage: (_from, message) => host.report('delivered', { ...message }),
    onCommand() {},
  })
  expect((await runChecks(testGossipsubInterop, substitute, { timeoutMs: 1000 })).passed[2]).toBe(false)
})

test("a swarm peer gets no credit for reporting or sending pieces that it hasn't downloaded", async () => {
  const pieces = Array.from({ length: 24 }, (_, piece) => piece)
  const substitute: SubstituteProtocol = (host) => ({
    onMessage(from, message) {
      if (message.type === 'request') return host.send(from, { ...message, type: 'piece' })
      for (const piece of pieces) host.report('piece', { piece })
      host.send(from, { type: 'have', pieces } as Message)
      host.send(from, { type: 'unchoke' })
    },
  })
  expect((await runChecks(testBittorrentInterop, substitute, { timeoutMs: 500 })).passed).toEqual([false, false])
})
