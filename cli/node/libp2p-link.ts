/** Carries frames over js-libp2p (TCP, Noise, and Yamux), on one stream per node. */
import { noise } from '@libp2p/noise'
import { yamux } from '@libp2p/yamux'
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys'
import type { Connection, Stream } from '@libp2p/interface'
import { tcp } from '@libp2p/tcp'
import { multiaddr, type Multiaddr } from '@multiformats/multiaddr'
import { createLibp2p, type Libp2p } from 'libp2p'
import { FrameReader, MalformedFrame, withLengthPrefix } from '../../network/wire/codec.ts'
import { maxFrameBytes, type Dial } from '../../network/wire/frames.ts'
import { closeGraceMs, type Link, type LinkHandler } from '../../network/wire/link.ts'
import type { Network } from '../../network/host/network.ts'
import { maxPorts } from '../../network/host/switch.ts'
import { ExecutionError, UsageError } from '../shared/failure.ts'

const nodeProtocolId = '/peerlab/node/1.0.0'

/** @param flag the option that the text came from, for the error message */
export function parseMultiaddr(text: string, flag: '--listen' | '--connect'): Multiaddr {
  const isListener = flag === '--listen'
  const address = isListener && /^\d+$/.test(text) ? `/ip4/127.0.0.1/tcp/${text}` : undoPathConversion(text)
  const pattern = isListener ? /^\/ip[46]\/[^/]+\/tcp\/\d+$/ : /^\/(?:ip[46]|dns[46]?)\/[^/]+\/tcp\/\d+(?:\/p2p\/\w+)?$/
  try {
    if (pattern.test(address)) return multiaddr(address)
  } catch {
    // The IP address or the port is out of range.
  }
  throw new UsageError(
    `Invalid address "${text}" for ${flag}.`,
    isListener
      ? 'Use a port, such as 4001. To accept other computers too, use /ip4/0.0.0.0/tcp/4001.'
      : 'Use the multiaddr that the listening node printed, such as /ip4/192.168.1.5/tcp/4001/p2p/12D3KooW…',
  )
}

/**
 * Git Bash takes a multiaddr for a path, and passes on `C:/Program Files/Git/ip4/…`. If it takes an IPv6 address for a
 * list of paths, it also swaps the separators.
 */
function undoPathConversion(text: string): string {
  const [, address] = /^[A-Za-z]:.*([/\\](?:ip[46]|dns[46]?)[/\\].*)$/.exec(text) ?? []
  return address?.replaceAll('\\', '/').replaceAll(';', ':') ?? text
}

/** Accepts nodes into a network. The listener never dials. */
export async function listen(secretKey: Uint8Array, address: Multiaddr, accept: Network['accept']): Promise<Libp2p> {
  const libp2p = await create(secretKey, [address.toString()])
  const onStream = (stream: Stream, connection: Connection): void =>
    readFrames(stream, accept(toLink(stream, connection), connection.remoteAddr.getComponents()[0]?.value ?? ''))
  await libp2p.handle(nodeProtocolId, onStream, { maxInboundStreams: 1 })
  try {
    await libp2p.start()
  } catch (error) {
    const isInUse = String(error).includes('EADDRINUSE')
    throw new ExecutionError(
      `Couldn't listen on ${address.toString()}${isInUse ? ', because the port is in use' : ''}.`,
      "Choose a free port on one of this computer's addresses, as in --listen 4002.",
      error,
    )
  }
  return libp2p
}

/** Dials only `address`. There's no identify or discovery service, so a peer has no way to suggest another one. */
export async function createDialer(secretKey: Uint8Array, address: Multiaddr): Promise<{ dial: Dial; libp2p: Libp2p }> {
  const libp2p = await create(secretKey, [])
  await libp2p.start()
  const dial: Dial = (handler) => {
    const abort = new AbortController()
    const { signal } = abort
    let link: Link | undefined
    const open = async (): Promise<void> => {
      const connection = await libp2p.dial(address, { signal, force: true })
      signal.addEventListener('abort', () => connection.abort(signal.reason as Error))
      const stream = await connection.newStream(nodeProtocolId, { signal })
      link = toLink(stream, connection)
      readFrames(stream, handler)
    }
    open().catch((error: Error) => handler.onClose(error.message))
    return {
      send: (frame) => link?.send(frame),
      backlogBytes: () => link?.backlogBytes() ?? 0,
      close: () => abort.abort(),
    }
  }
  return { dial, libp2p }
}

/** Aborts the connections first, because a graceful close would wait for an unresponsive peer. */
export async function shutDown(libp2p: Libp2p): Promise<void> {
  for (const connection of libp2p.getConnections()) connection.abort(new Error('the node was stopped'))
  await libp2p.stop()
}

async function create(secretKey: Uint8Array, addresses: string[]): Promise<Libp2p> {
  return await createLibp2p({
    start: false,
    privateKey: await generateKeyPairFromSeed('Ed25519', secretKey),
    addresses: { listen: addresses },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    // libp2p resets a connection without saying why, so its limits must be looser than those of the switch.
    connectionManager: {
      maxConnections: 2 * maxPorts,
      maxIncomingPendingConnections: maxPorts,
      inboundConnectionThreshold: maxPorts,
    },
    // The tick frames already detect a dead connection.
    connectionMonitor: { enabled: false },
  })
}

function toLink(stream: Stream, connection: Connection): Link {
  return {
    send(frame) {
      try {
        stream.send(withLengthPrefix(frame))
      } catch (error) {
        stream.abort(error as Error)
      }
    },
    backlogBytes: () => stream.writeBufferLength,
    close: () => setTimeout(() => connection.abort(new Error('dropped')), closeGraceMs).unref(),
  }
}

function readFrames(stream: Stream, handler: LinkHandler): void {
  let reader: FrameReader | undefined = new FrameReader(maxFrameBytes)
  stream.addEventListener('close', () => handler.onClose())
  stream.addEventListener('message', ({ data }) => {
    try {
      for (const frame of reader?.push(data.subarray()) ?? []) handler.onFrame(frame)
    } catch (error) {
      if (!(error instanceof MalformedFrame)) throw error
      reader = undefined
      handler.onViolation('oversized', error.message)
    }
  })
}
