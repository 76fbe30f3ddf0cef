import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer, type WebSocket } from 'ws'
import { contain } from '../../shared/contain.ts'
import { closeGraceMs, type Link } from '../../network/wire/link.ts'
import {
  networkChainEntry,
  networkFaultsEntry,
  networkModerationEntry,
  networkRunningEntry,
  recoveriesTable,
} from '../protocol/network-messages.ts'
import type { Network, NetworkSnapshot, SessionState } from '../../network/host/network.ts'
import { UnreadableStore } from '../../network/node/unreadable-store.ts'
import type { Room } from './room.ts'
import type { Store } from './store.ts'

/**
 * Loads the network's code, and returns a function that starts a network. That function takes the directory for the
 * keys and the chain, or undefined to keep them in memory.
 */
export type LoadNetwork = () => Promise<(dir: string | undefined, state: SessionState) => Network>

/** This only bounds memory use. The network's own limit is lower, so that it can explain the problem to the sender. */
const maxPayloadBytes = 256 * 1024
const maxControlFramesPerCheck = 1000
const idleCheckIntervalMs = 60_000

/** Hosts the session's network of full nodes. It runs only while a node is connected or a window reads the feed. */
export class SessionNetwork {
  readonly #load: LoadNetwork
  readonly #room: Room
  readonly #store: Store
  readonly #sockets = new WebSocketServer({
    noServer: true,
    maxPayload: maxPayloadBytes,
    allowSynchronousEvents: false,
  })
  /** The pings and pongs from each socket since the last idle check. The network's rate limit doesn't see them. */
  #controlFrames = new WeakMap<WebSocket, number>()
  #network: Network | undefined
  #idleTimer: NodeJS.Timeout | undefined
  #chain: number
  #lastProblem = ''
  #wasUsed = false
  #hasEnded = false

  constructor(load: LoadNetwork, room: Room, store: Store) {
    this.#load = load
    this.#room = room
    this.#store = store
    this.#chain = room.get(networkChainEntry) ?? 0
    room.watch(networkChainEntry, () => this.#switchChain())
    room.watch(networkFaultsEntry, () => this.#applyControls())
    room.watch(networkModerationEntry, () => this.#applyControls())
  }

  /** Resolves to undefined if the saved network can't be loaded. */
  async snapshot(): Promise<NetworkSnapshot | undefined> {
    return (await this.#getOrStart())?.snapshot()
  }

  async upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const network = await this.#getOrStart()
    if (network === undefined) {
      socket.destroy()
      return
    }
    this.#sockets.handleUpgrade(request, socket, head, (webSocket) =>
      this.#attach(network, webSocket, request.socket.remoteAddress ?? ''),
    )
  }

  end(): void {
    this.#hasEnded = true
    this.#stop()
  }

  async #getOrStart(): Promise<Network | undefined> {
    const start = await this.#load()
    if (this.#hasEnded) throw new Error('the session has ended')
    this.#wasUsed = true
    if (this.#network !== undefined) return this.#network
    // A session's file is created on its first change, and a restarted server only resumes a session that has one.
    this.#store.table('network').set('isStarted', true)
    const { file } = this.#store
    try {
      this.#network = start(file === undefined ? undefined : `${file}.network`, {
        chain: this.#chain,
        recoveries: this.#store.table(recoveriesTable),
      })
    } catch (error) {
      if (!(error instanceof UnreadableStore)) throw error
      // Every request tries again, so the presenter can repair the files without restarting the server.
      if (error.message !== this.#lastProblem) console.error(`${error.message}\n${error.fix}`)
      this.#lastProblem = error.message
      return undefined
    }
    this.#idleTimer = setInterval(
      contain('pause the network', () => this.#stopIfIdle()),
      idleCheckIntervalMs,
    )
    this.#applyControls()
    this.#room.publishEntry(networkRunningEntry, true)
    return this.#network
  }

  /** The nodes redial by themselves, which starts the network on the new chain. */
  #switchChain(): void {
    const chain = this.#room.get(networkChainEntry) ?? 0
    if (chain === this.#chain) return
    this.#chain = chain
    this.#stop()
    this.#store.table(recoveriesTable).clear()
  }

  #applyControls(): void {
    this.#network?.control(this.#room.get(networkFaultsEntry) ?? {}, this.#room.get(networkModerationEntry) ?? {})
  }

  #stopIfIdle(): void {
    // Stopping would discard the blocks that a full disk has left in memory.
    if (!this.#wasUsed && this.#sockets.clients.size === 0 && this.#network!.snapshot().isSaved) this.#stop()
    this.#wasUsed = false
    this.#controlFrames = new WeakMap()
  }

  #stop(): void {
    clearInterval(this.#idleTimer)
    this.#network?.stop()
    this.#network = undefined
    this.#room.publishEntry(networkRunningEntry, null)
    for (const socket of this.#sockets.clients) socket.terminate()
  }

  #attach(network: Network, socket: WebSocket, source: string): void {
    const handler = network.accept(toLink(socket), source)
    const onMessage = (data: Buffer, isBinary: boolean): void =>
      isBinary ? handler.onFrame(data) : handler.onViolation('malformed', 'expected a binary message, but got text')
    const onError = ({ code, message }: NodeJS.ErrnoException): void =>
      handler.onViolation(code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH' ? 'oversized' : 'malformed', message)
    const onControlFrame = (): void => {
      const count = (this.#controlFrames.get(socket) ?? 0) + 1
      this.#controlFrames.set(socket, count)
      if (count > maxControlFramesPerCheck) handler.onViolation('flooding', 'too many WebSocket pings or pongs')
    }
    const onClose = (): void => handler.onClose()
    const task = "handle a node's connection"
    socket.on('message', contain(task, onMessage)).on('error', contain(task, onError))
    socket.on('ping', contain(task, onControlFrame)).on('pong', contain(task, onControlFrame))
    socket.on('close', contain(task, onClose))
  }
}

function toLink(socket: WebSocket): Link {
  return {
    send: (frame) => socket.send(frame),
    backlogBytes: () => socket.bufferedAmount,
    close() {
      socket.close()
      setTimeout(() => socket.terminate(), closeGraceMs).unref()
    },
  }
}
