/** The frames that a node and a switch exchange, on any transport. network/wire-protocol.md is the specification. */
import {
  address,
  bytesOf,
  describe,
  listOf,
  messages,
  oneOf,
  optional,
  orNull,
  record,
  shapeOf,
  text,
  whole,
  type Fields,
  type Message,
  type MessageOf,
} from '@peerlab/engine'
import type { Link, LinkHandler } from './link.ts'
import { defenses, finalePhases, setbacks, type Outcome } from './standing.ts'

/** The lab whose code runs as a node, and the class that it exports. */
export const nodeLab = '17-full-node'
export const nodeClass = 'FullNode'

export const protocolVersion = 1
export const maxFrameBytes = 64 * 1024
/** Packets are lost while a link has more unsent data than this. */
export const maxBacklogBytes = 256 * 1024
export const tickIntervalMs = 1000
/** Either side closes a link on which it has received nothing for this long. */
export const silenceTimeoutMs = 30_000

/** These limits keep the `welcome` and `directory` frames below {@link maxFrameBytes}. */
export const maxAccounts = 400
export const maxNameLength = 24
export const maxHiddenPosts = 400

/** Opens a link to a switch. It must not call the handler before it has returned. */
export type Dial = (handler: LinkHandler) => Link

const hex = shapeOf<string>('64 hex digits', (value) => typeof value === 'string' && /^[\da-f]{64}$/.test(value))
const message = shapeOf<Message>('a map with a text "type"', record({ type: text(Infinity) }))
/** Optional in wire protocol 1. */
const optionalHeight = shapeOf<number | undefined>('a height', (value) => value === undefined || whole()(value))
const optionalFlag = shapeOf<boolean | undefined>(
  'a boolean',
  (value) => value === undefined || typeof value === 'boolean',
)
const outcome = shapeOf<Outcome>('seconds or a setback', (value) => whole()(value) || oneOf(setbacks)(value))
const standing = record({
  phase: oneOf(finalePhases),
  partition: orNull(outcome),
  attack: orNull(outcome),
  defense: orNull(oneOf(defenses)),
})
const packet = { peer: address, message }

export const nodeFrames = messages({
  join: { version: whole(), name: text(200), key: bytesOf(32), signature: bytesOf(64), isBot: optionalFlag },
  packet,
  tick: {},
})

export const switchFrames = messages({
  challenge: { nonce: bytesOf(32) },
  welcome: {
    address,
    time: whole(),
    bootnodes: listOf(address, 1, 16),
    genesis: record({ name: text(100), validators: listOf(hex, 1, 100), accounts: listOf(hex, 1, maxAccounts) }),
    account: whole(0, maxAccounts - 1),
    secretKey: hex,
  },
  packet,
  tick: { time: whole(), height: optionalHeight, finale: optional(standing) },
  directory: {
    names: listOf(orNull(text(200)), 0, maxAccounts),
    addresses: listOf(address, 0, maxAccounts),
    hidden: listOf(hex, 0, maxHiddenPosts),
  },
  drop: { reason: text(40), detail: text(1000) },
})

export type NodeFrame = MessageOf<typeof nodeFrames.kinds>
export type SwitchFrame = MessageOf<typeof switchFrames.kinds>
export type JoinFrame = MessageOf<typeof nodeFrames.kinds, 'join'>
export type WelcomeFrame = MessageOf<typeof switchFrames.kinds, 'welcome'>
export type DirectoryFrame = MessageOf<typeof switchFrames.kinds, 'directory'>

/** The bytes that a node signs to join. The prefix keeps a switch from getting anything else signed. */
export function joinProof(nonce: Uint8Array): Uint8Array {
  return Uint8Array.of(...new TextEncoder().encode('peerlab-join'), ...nonce)
}

/** Names the first thing that's wrong with a frame that failed validation. */
export function explainInvalidFrame(kinds: { readonly [type: string]: Fields }, frame: Message): string {
  if (!Object.hasOwn(kinds, frame.type))
    return `unknown frame type ${describe(frame.type)} (expected ${Object.keys(kinds).join(', ')})`
  const [name, shape] = Object.entries(kinds[frame.type]!).find(([key, isValid]) => !isValid(Reflect.get(frame, key)))!
  const expected = shape === address ? 'an address' : (shape.description ?? 'well formed')
  return `${frame.type}.${name} must be ${expected}, but got ${describe(Reflect.get(frame, name))}`
}
