import type { Command, Message } from '../../core/data.ts'
import { sign, verify, type KeyPair } from '../../crypto/signatures.ts'
import type { ReplyMessage, RequestMessage } from '../../layers/requests.ts'
import { bytes, bytesOf, messages, whole, type MessageOf } from '../../layers/shapes.ts'

/** "This is my half of the key." The dialer's is a request, the listener's is the reply. */
const hello = messages({
  hello: {
    /** X25519, for this connection only. */
    exchangeKey: bytesOf(32),
    /** Ed25519: who says so. */
    identity: bytesOf(32),
    /** Of the exchange key, by the identity. */
    signature: bytesOf(64),
  },
})

/** Something that is said, encrypted. It is counted from 0, for each direction on its own. */
const sealed = messages({ sealed: { count: whole(), bytes } })

export type ChannelHello = MessageOf<typeof hello.kinds>
export type SealedText = MessageOf<typeof sealed.kinds>

/** "I do not talk to you." */
export interface CloseChannel extends Message {
  readonly type: 'close'
}

export type ChannelMessage = (ChannelHello & (RequestMessage | ReplyMessage)) | SealedText | CloseChannel

export const isChannelHello = hello.has
export const isSealedText = sealed.has

/**
 * - `dial`: connect to the neighbor.
 * - `say`: send a text, of ASCII.
 * - `compare`: somebody has read out the code that the other end shows; if it is another one, the channel is closed.
 */
export type ChannelCommand = Command &
  (
    | { readonly type: 'dial' }
    | { readonly type: 'say'; readonly text: string }
    | { readonly type: 'compare'; readonly code: string }
  )

export function helloOf(exchangeKey: Uint8Array, identity: KeyPair): ChannelHello {
  const signature = sign(exchangeKey, identity.secretKey)
  return { type: 'hello', exchangeKey, identity: identity.publicKey, signature }
}

/** Whether the identity has signed the exchange key. It may be anybody's identity. */
export function isSigned({ exchangeKey, identity, signature }: ChannelHello): boolean {
  return verify(signature, exchangeKey, identity)
}
