import type { Address } from '../../core/address.ts'
import type { Command, Message } from '../../core/data.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { bytes, bytesOf, flag, messages, record, text } from '../message-schema.ts'
import type { LocalPeer, Mount, PeerEntry, PeerStore, RemotePeer, WireLayers } from './layers.ts'
import { mountFunction } from './mount-function.ts'
import { mountSession } from './mount-session.ts'
import { mountStack } from './mount-stack.ts'
import { Pipe, ProtocolViolation } from './pipe.ts'

/** Whether a node runs the whole stack, only its Yamux session, or only the function that a command names. */
export type WireLayer = 'stack' | 'session' | 'function'

/** Options for {@link WireNode}. */
export type WireNodeOptions = {
  readonly layer: WireLayer
  readonly local: LocalPeer
}

const mounts = { stack: mountStack, session: mountSession, function: mountFunction }

/**
 * A libp2p node above its encryption. A connection is the messages `open`, `bytes`, and `close` (or `reset`), which the
 * network must deliver once and in order. `lastBytes` is `bytes` and `close` in one. A command applies to every
 * connection. The peer store is `host.storage`.
 */
export class WireNode implements Protocol {
  readonly #host: Host
  readonly #options: WireNodeOptions
  readonly #layers: WireLayers
  readonly #connections = new Map<Address, { readonly pipe: Pipe; readonly mount: Mount }>()
  readonly #messages = messages({
    open: { isDialer: flag, remote: record({ id: text(128), publicKey: bytesOf(1, 2048), address: bytesOf(1, 256) }) },
    bytes: { bytes },
    lastBytes: { bytes },
    close: {},
    reset: {},
  })

  constructor(host: Host, options: WireNodeOptions, layers: WireLayers) {
    this.#host = host
    this.#options = options
    this.#layers = layers
  }

  /** @internal Shows this object's state to the debugger, but not to the checks. */
  'peerlab:debugState'(): object {
    // A simulated node has only one connection.
    const [connection] = this.#connections.values()
    const session = connection?.mount.session
    return session === undefined ? { pipe: connection?.pipe } : { session }
  }

  onCommand(command: Command): void {
    for (const [peer, { mount }] of this.#connections) this.#guard(peer, () => mount.onCommand(command))
  }

  onMessage(from: Address, message: Message): void {
    const connection = this.#connections.get(from)
    this.#guard(from, () => {
      if (!this.#messages.has(message)) connection?.mount.onMessage?.(message)
      else if (message.type === 'open') this.#open(from, message)
      else if (message.type === 'bytes') connection?.pipe.receive(message.bytes)
      else if (message.type === 'lastBytes') connection?.pipe.receiveEnd(message.bytes)
      else if (message.type === 'close') connection?.pipe.receiveEnd()
      else connection?.pipe.receiveReset()
    })
  }

  #open(peer: Address, { isDialer, remote }: { readonly isDialer: boolean; readonly remote: RemotePeer }): void {
    const host = this.#host
    const { layer, local } = this.#options
    const send = <M extends Message>(message: M): void => host.send(peer, message)
    const report: Host['report'] = (event, detail) => host.report(event, detail)
    const pipe = new Pipe({
      onWrite: (chunk) => send({ type: 'bytes', bytes: chunk }),
      onClose: () => send({ type: 'close' }),
    })
    const preload: PeerStore['set'] = (id, entry) => host.storage.set(id, entry)
    const peerStore: PeerStore = {
      get: (id) => host.storage.get(id) as PeerEntry | undefined,
      set(id, { protocols, listenAddresses }) {
        host.storage.set(id, { protocols, listenAddresses })
        report('stored', { id, protocols, listenAddresses })
      },
    }
    const mount = mounts[layer](this.#layers, { pipe, isDialer, local, remote, peerStore, preload, send, report })
    this.#connections.set(peer, { pipe, mount })
  }

  #guard(peer: Address, work: () => void): void {
    try {
      work()
    } catch (error) {
      if (!(error instanceof ProtocolViolation)) throw error
      const connection = this.#connections.get(peer)
      this.#connections.delete(peer)
      this.#host.report('violation', { reason: error.message })
      connection?.mount.onViolation?.()
      connection?.pipe.close()
    }
  }
}
