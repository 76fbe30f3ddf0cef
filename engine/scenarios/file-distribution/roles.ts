import type { Message } from '../../core/data.ts'
import type { Host } from '../../core/host.ts'
import { sha256 } from '../../crypto/hash.ts'
import { deriveStream } from '../../core/random.ts'
import { hostWithSend } from '../../layers/host-with-send.ts'

/** The peers of a run of `file-distribution` that send wrong pieces. Node 0, the server, is none of them. */
export function drawLiars(
  { size, way, liars }: { readonly size: number; readonly way: string; readonly liars: number },
  seed: number,
): ReadonlySet<number> {
  // Clients of a server send nobody anything; and somebody must be there who wants the file.
  const count = way === 'server' ? 0 : Math.min(Math.round(liars * (size - 1)), size - 2)
  const peers = Array.from({ length: size - 1 }, (_, i) => i + 1)
  return new Set(deriveStream(seed, 'liars').sample(peers, count))
}

/** A peer that sends wrong bytes for every piece it is asked for, whatever protocol it runs. */
export function lyingHost(host: Host): Host {
  return hostWithSend(host, (to, message, options) => host.send(to, falsified(message), options))
}

/** A peer that takes and gives nothing: others hear of it only what it wants. */
export function takingHost(host: Host): Host {
  return hostWithSend(host, (to, message, options) => {
    if (message.type === 'request') host.send(to, message, options)
  })
}

/** Many peers lie about the same piece, and each lie takes some work. */
const lies = new WeakMap<Uint8Array, Uint8Array>()

function falsified(message: Message): Message {
  const { data } = message as { readonly data?: unknown }
  if (message.type !== 'piece' || !(data instanceof Uint8Array)) return message
  let lie = lies.get(data)
  if (lie === undefined) lies.set(data, (lie = lookalike(data)))
  return { ...message, data: lie } as Message
}

/**
 * Other bytes, whose hash begins with the same byte: a peer that compares only the beginning of two hashes takes them.
 */
function lookalike(data: Uint8Array): Uint8Array {
  const lie = data.map((byte) => byte ^ 0xff)
  const [first] = sha256(data)
  const ending = lie.subarray(-2)
  const begun = sha256.create().update(lie.subarray(0, -2))
  for (let i = 0; i < 65_536 && begun.clone().update(ending).digest()[0] !== first; i++) ending.set([i & 0xff, i >> 8])
  return lie
}
