import { deriveStream, type Command, type Data, type Message } from '@peerlab/engine'
import { wire } from '@peerlab/engine/protocols'
import type { InteropContext } from './interop-context.ts'
import { LabNode } from './lab-node.ts'
import { startNoiseEndpoint, type EncryptedConnection, type NoiseEndpoint } from './noise-endpoint.ts'

/** The lab's address for the other end of the connection. */
const remoteAddress = 1

/** The wire lab's code behind TCP and Noise. It handles one connection, and logs the decoded conversation. */
export class WirePeer {
  readonly endpoint: NoiseEndpoint
  readonly #node: LabNode
  readonly #onLine: InteropContext['onLine']
  readonly #reports: { readonly event: string; readonly detail: Data | undefined }[] = []
  readonly #decoders = { you: new wire.ConversationDecoder(), peer: new wire.ConversationDecoder() }
  #stream: EncryptedConnection['stream'] | undefined
  #isStopped = false

  static async start(context: InteropContext): Promise<WirePeer> {
    const endpoint = context.stack.use(await startNoiseEndpoint((connection) => peer.#attach(connection)))
    const peer: WirePeer = context.stack.use(new WirePeer(endpoint, context))
    return peer
  }

  private constructor(endpoint: NoiseEndpoint, { substitute, onLine, failure }: InteropContext) {
    this.endpoint = endpoint
    this.#onLine = onLine
    const local = { ...wire.sampleLocal, publicKey: endpoint.publicKey, listenAddresses: [endpoint.address.bytes] }
    this.#node = new LabNode({
      substitute,
      options: { layer: 'stack', local },
      neighbors: 1,
      onSend: (_to, message) => this.#send(message),
      onReport: (event, detail) => this.#reports.push({ event, detail }),
      onFailure: failure.reject,
    })
  }

  /** Returns the details of the reports with this name. */
  reported<Detail>(name: string): Detail[] {
    return this.#reports.filter(({ event }) => event === name).map(({ detail }) => detail as Detail)
  }

  command<C extends Command>(command: C): void {
    this.#node.command(command)
  }

  stop(): void {
    this.#isStopped = true
    this.#node.stop()
  }

  #attach({ stream, isDialer, remote }: EncryptedConnection): void {
    if (this.#stream !== undefined) return stream.abort(new Error('already connected'))
    this.#stream = stream
    this.#receive({ type: 'open', isDialer, remote })
    const random = deriveStream(0, 'cuts')
    stream.addEventListener('close', () => this.#receive({ type: 'reset' }))
    stream.addEventListener('message', ({ data }) => {
      const bytes = Uint8Array.from(data.subarray())
      this.#log('peer', bytes)
      // js-libp2p encrypts each frame separately, which would hide a parser that takes a chunk for a frame.
      const cuts = wire.drawCuts(random, bytes.length, 1)
      for (const chunk of wire.cutBytes(bytes, cuts)) this.#receive({ type: 'bytes', bytes: chunk })
    })
  }

  #receive<M extends Message>(message: M): void {
    if (!this.#isStopped) this.#node.receive(remoteAddress, message)
  }

  #send({ type, bytes }: Message & { readonly bytes?: Uint8Array }): void {
    const stream = this.#stream
    if (stream?.status !== 'open') return
    if (type === 'close') stream.close().catch((error: Error) => stream.abort(error))
    if (bytes === undefined) return
    this.#log('you', bytes)
    stream.send(bytes)
  }

  #log(sender: 'you' | 'peer', bytes: Uint8Array): void {
    if (this.#isStopped) return
    for (const { frame, contents } of this.#decoders[sender].push(bytes)) {
      const channel = frame?.id ? `stream ${frame.id}` : ''
      const name = frame === undefined ? '' : wire.frameName(frame)
      this.#onLine(`  ${sender.padEnd(5)} ${channel.padEnd(10)} ${name.padEnd(18)} ${contents.join(' ')}`.trimEnd())
    }
  }
}
