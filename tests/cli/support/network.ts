import { deriveStream, drawKeyPair, sign, type Message } from '@peerlab/engine'
import { FullNode, type FullNodeOptions } from '@peerlab/engine/protocols'
import { onTestFinished, vi } from 'vitest'
import { decodeMessage, encodeMessage } from '../../../network/wire/codec.ts'
import { joinProof, type Dial } from '../../../network/wire/frames.ts'
import { builtInProgram, NodeStore } from '../../../network/node/live-node.ts'
import { NodeClient, type NodeClientOptions, type NodeStatus } from '../../../network/node/node-client.ts'
import type { Network } from '../../../network/host/network.ts'

/** Gives the current test a fake clock and seeded randomness. */
export function useVirtualTime(): void {
  vi.useFakeTimers({ now: 0 })
  const random = deriveStream(1, 'network')
  const spy = vi.spyOn(crypto, 'getRandomValues').mockImplementation((array) => {
    for (const i of (array as Uint8Array).keys()) array[i] = Math.floor(random.next() * 2 ** 32)
    return array
  })
  onTestFinished(() => {
    spy.mockRestore()
    vi.useRealTimers()
  })
}

export const advanceSeconds = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000)

export const keysOf = (name: string) => drawKeyPair(deriveStream(1, name))

export function joinFrame(nonce: Uint8Array, name: string) {
  const { publicKey, secretKey } = keysOf(name)
  return { type: 'join', version: 1, name, key: publicKey, signature: sign(joinProof(nonce), secretKey) }
}

/** Starts a built-in node whose key depends on its name. */
export function startClient(dial: Dial, name: string, options: Partial<NodeClientOptions> = {}) {
  const seen: { status?: NodeStatus; failure?: Error; notices: string[] } = { notices: [] }
  const client = new NodeClient({
    dial,
    name,
    secretKey: keysOf(name).secretKey,
    program: builtInProgram((host, nodeOptions) => new FullNode(host, nodeOptions as FullNodeOptions)),
    openStore: () => new NodeStore(),
    onStatus: (status) => (seen.status = status),
    onNotice: (text) => seen.notices.push(text),
    onFailure: (failure) => (seen.failure = failure),
    ...options,
  })
  client.start()
  onTestFinished(() => client.stop())
  return Object.assign(seen, { client })
}

/** Connects a peer that sends only the frames that the test gives it. */
export function rawPeer(network: Pick<Network, 'accept'>, source = 'test') {
  const peer = { frames: [] as (Message & Record<string, never>)[], isClosed: false, backlogBytes: 0 }
  const handler = network.accept(
    {
      send: (frame) => peer.frames.push(decodeMessage(frame) as never),
      backlogBytes: () => peer.backlogBytes,
      close: () => (peer.isClosed = true),
    },
    source,
  )
  const send = (frame: Message | Uint8Array) =>
    handler.onFrame(frame instanceof Uint8Array ? frame : encodeMessage(frame))
  const last = (type: string) => peer.frames.findLast((frame) => frame.type === type)
  /** Returns the peer's address, or undefined if the switch refuses it. */
  const joinAs = (name: string, overrides = {}): number | undefined => {
    send({ ...joinFrame(last('challenge')!['nonce']!, name), ...overrides })
    return last('welcome')?.['address']
  }
  return Object.assign(peer, { send, last, joinAs, handler })
}
