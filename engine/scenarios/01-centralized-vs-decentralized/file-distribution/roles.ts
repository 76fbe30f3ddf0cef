import type { Message } from '../../../core/data.ts'
import type { Host } from '../../../core/host.ts'
import { sha256 } from '../../../crypto/hash.ts'
import { deriveStream } from '../../../core/random.ts'
import { hostWithSend } from '../../../layers/host-with-send.ts'

/** Returns the peers that send corrupt pieces in a `file-distribution` run. The server, node 0, is always honest. */
export function drawLiars(
  { size, way, liars }: { readonly size: number; readonly way: string; readonly liars: number },
  seed: number,
): ReadonlySet<number> {
  // Clients never upload, so they can't be malicious. In a swarm, at least one peer must stay honest.
  const count = way === 'server' ? 0 : Math.min(Math.round(liars * (size - 1)), size - 2)
  const peers = Array.from({ length: size - 1 }, (_, i) => i + 1)
  return new Set(deriveStream(seed, 'liars').sample(peers, count))
}

/** Wraps a host so that it corrupts every outgoing piece, regardless of the protocol that runs on it. */
export function corruptingHost(host: Host): Host {
  return hostWithSend(host, (to, message, options) => host.send(to, corruptMessage(message), options))
}

/** Wraps a host so that it drops every outgoing message except requests. */
export function freeRidingHost(host: Host): Host {
  return hostWithSend(host, (to, message, options) => {
    if (message.type === 'request') host.send(to, message, options)
  })
}

/** Corrupting a piece takes a brute-force search, and many peers send the same piece, so we cache the results. */
const corruptedCache = new WeakMap<Uint8Array, Uint8Array>()

function corruptMessage(message: Message): Message {
  const { data } = message as { readonly data?: unknown }
  if (message.type !== 'piece' || !(data instanceof Uint8Array)) return message
  let corrupted = corruptedCache.get(data)
  if (corrupted === undefined) {
    corrupted = corruptData(data)
    corruptedCache.set(data, corrupted)
  }
  return { ...message, data: corrupted } as Message
}

/** Returns different data whose hash has the same first byte, to catch peers that compare only a prefix of the hash. */
function corruptData(data: Uint8Array): Uint8Array {
  const corrupted = data.map((byte) => byte ^ 0xff)
  const [first] = sha256(data)
  const suffix = corrupted.subarray(-2)
  const prefixHash = sha256.create().update(corrupted.subarray(0, -2))
  for (let i = 0; i < 65_536 && prefixHash.clone().update(suffix).digest()[0] !== first; i++)
    suffix.set([i & 0xff, i >> 8])
  return corrupted
}
