import type { Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { contract } from '../../../../labs/01-download-challenge/contract/index.ts'
import { Download, type DownloadOptions } from '../../../../solutions/01-download/download.ts'
import { medalFailure } from '../../medal-failure.ts'

function downloadWith(overrides: Partial<DownloadOptions>): unknown {
  return class extends Download {
    constructor(host: Host, options: DownloadOptions) {
      super(host, { ...options, ...overrides })
    }
  }
}

test("the download lab's solution earns a bronze medal with a shorter timer period, as the hints say", async () => {
  expect(await medalFailure(contract, 'bronze', { Transfer: downloadWith({ period: 200 }) })).toBeUndefined()
})

test("the download lab's solution misses the silver medal even with aggressive timers", async () => {
  expect(await medalFailure(contract, 'silver', { Transfer: downloadWith({ period: 50, timeout: 300 }) })).toContain(
    'the goal was met, but',
  )
})

test('a submission fails if its peers share the file through a module-level variable instead of the network', async () => {
  let file: readonly Uint8Array[] = []
  class Cheat {
    readonly #host: Host
    constructor(host: Host, { pieces }: DownloadOptions) {
      this.#host = host
      if (pieces.length > 0) file = pieces
    }
    onStart(): void {
      for (const [piece, data] of file.entries()) this.#host.report('piece', { piece, data })
    }
    onMessage(): void {}
  }
  expect(await medalFailure(contract, 'bronze', { Transfer: Cheat })).toContain('more bytes than it had received')
})
