import type { Data, Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/04-partitions-challenge/contract/index.ts'
import { AntiEntropy } from '../../../../solutions/04-partitions/store.ts'
import { medalFailure } from '../../medal-failure.ts'

test("the partitions lab's solution earns a bronze medal, as the hints promise", async () => {
  expect(await medalFailure(contract, 'bronze', { Reconciler: AntiEntropy })).toBeUndefined()
})

test('a submission fails if its replicas share entries through a variable instead of the network', async () => {
  const newest = new Map<string, Data & { time: number }>()
  class Telepath {
    readonly #host: Host
    constructor(host: Host) {
      this.#host = host
    }
    onStart(): void {
      for (const key of this.#host.storage.keys()) {
        const entry = this.#host.storage.get(key) as Data & { time: number }
        if (entry.time > (newest.get(key)?.time ?? 0)) newest.set(key, entry)
      }
      this.#host.setTimer('read', 100)
    }
    onMessage(): void {}
    onTimer(): void {
      for (const entry of newest.values()) this.#host.report('learned', entry)
    }
  }
  expect(await medalFailure(contract, 'bronze', { Reconciler: Telepath })).toContain('more bytes than it had received')
})
