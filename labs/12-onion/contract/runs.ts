/** The runs that the tasks and the search share. */
import { bytes, type ActionInput, type Data, type Message, type Recorded, type RunSpec } from '@peerlab/engine'
import type { CapturedMessage } from '@peerlab/engine/judging'

/** By default, one client sends a few requests through the smallest allowed network. */
export function run(
  seed: number,
  parameters: { readonly [name: string]: Data } = {},
  actions: readonly Recorded<ActionInput>[] = [],
): RunSpec {
  const small = { clients: 1, relays: 5, sites: 1, owned: 0, pause: 1000, duration: 4000 }
  return { scenario: 'onion', seed, parameters: { ...small, ...parameters }, actions }
}

/** Flips one bit of a cell, as line noise or a malicious relay might. */
export function corrupt(captured: CapturedMessage): CapturedMessage {
  const { bytes } = captured.message as Message & { readonly bytes?: Uint8Array }
  return bytes === undefined
    ? captured
    : { ...captured, message: { ...captured.message, bytes: bytes.with(60, bytes[60]! ^ 1) } as Message }
}
