import type { Address, Data, Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/03-gossip-challenge/contract/index.ts'
import { Gossip } from '../../../../solutions/03-gossip/gossip.ts'
import { medalFailure } from '../../medal-failure.ts'

test("the gossip lab's solution earns a bronze medal, as the hints promise", async () => {
  expect(await medalFailure(contract, 'bronze', { Broadcast: Gossip })).toBeUndefined()
})

test('pushing to fewer neighbors with slower repair rounds earns silver, as the hints promise', async () => {
  function Tuned(...[host, options]: ConstructorParameters<typeof Gossip>) {
    return new Gossip(host, { ...options, fanout: 2, repairInterval: 500, repairRounds: 6 })
  }
  expect(await medalFailure(contract, 'silver', { Broadcast: Tuned })).toBeUndefined()
})

test('flooding misses silver even if it packs each rumor as tightly as possible', async () => {
  type Packed = { type: string; '': Uint8Array }
  function Flood(host: Host<Packed>) {
    const seen = new Set<string>()
    function onMessage(from: Address | undefined, message: Packed): void {
      if (seen.has(message.type)) return
      seen.add(message.type)
      const payload = { nonce: Buffer.from(message['']).toString('hex', 0, 4), body: message[''].slice(4) }
      host.report('delivered', { id: `m${Number.parseInt(message.type, 36)}`, payload })
      for (const peer of Array.from(host.neighbors)) if (peer !== from) host.send(peer, message)
    }
    function onCommand({ id, payload }: { id: string; payload: { nonce: string; body: Uint8Array } }): void {
      const bytes = Uint8Array.of(...Buffer.from(payload.nonce, 'hex'), ...payload.body)
      onMessage(undefined, { type: Number(id.slice(1)).toString(36), '': bytes })
    }
    return { onMessage, onCommand }
  }
  expect(await medalFailure(contract, 'silver', { Broadcast: Flood })).toContain('the goal was met, but')
})

test('a submission fails if its nodes share payloads through a variable, and the replay link uses the full-size network', async () => {
  const shared: Data[] = []
  class Telepath {
    readonly #host: Host
    #delivered = 0
    constructor(host: Host) {
      this.#host = host
    }
    onStart(): void {
      this.#host.setTimer('poll', 200)
    }
    onCommand({ id, payload }: { id: string; payload: Data }): void {
      shared.push({ id, payload })
    }
    onMessage(): void {}
    onTimer(): void {
      while (this.#delivered < shared.length) this.#host.report('delivered', shared[this.#delivered++])
      this.onStart()
    }
  }
  const message = await medalFailure(contract, 'bronze', { Broadcast: Telepath })
  expect(message).toContain('more bytes than it had received')
  expect(message).toMatch(/peerlab:gossip\?.*size=30/)
  expect(message).not.toContain('smallest')
})
