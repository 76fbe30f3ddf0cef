import type { Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/06b-kademlia-challenge/contract/index.ts'
import {
  toHex,
  type RouterOptions,
  type StartLookup,
} from '../../../../solutions/06b-kademlia-challenge/peer-router.ts'
import { Kademlia } from '../../../../solutions/06b-kademlia/kademlia.ts'
import { medalFailure } from '../../medal-failure.ts'

test("the Kademlia lab's solution earns a bronze medal, as the hints promise", async () => {
  expect(await medalFailure(contract, 'bronze', { PeerRouter: Kademlia })).toBeUndefined()
})

test('a submission fails if its nodes share addresses through a variable, even if they also send a packet to the target', async () => {
  const directory = new Map<string, Host['address']>()
  class Telepath {
    readonly #host: Host
    constructor(host: Host, { id }: RouterOptions) {
      this.#host = host
      directory.set(toHex(id), host.address)
    }
    onCommand({ target }: StartLookup): void {
      this.#host.send(directory.get(toHex(target))!, { type: 'hello' })
      this.#host.setTimer(toHex(target), 400)
    }
    onMessage(): void {}
    onTimer(target: string): void {
      this.#host.report('lookup', { target, closest: [directory.get(target)!] })
    }
  }
  expect(await medalFailure(contract, 'bronze', { PeerRouter: Telepath })).toContain('before any such round trip')
})
