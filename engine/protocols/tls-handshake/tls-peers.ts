/**
 * A TLS 1.3 handshake (RFC 8446) over TCP, with real keys and signatures. The client sends its key share, and the
 * server replies with its own share, its certificates, and a signature over both shares. The client can then send its
 * first request. The number of round trips depends on whether the server's flight fits in its initial congestion
 * window.
 *
 * Simplifications: we send only keys and signatures, with no headers, names, or dates. There's no algorithm negotiation
 * and no client authentication.
 */
import type { Address } from '../../core/address.ts'
import type { Command, Message } from '../../core/data.ts'
import { seal, unseal } from '../../crypto/encryption.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { keyExchanges, type KeyExchangeName } from '../../crypto/key-exchanges.ts'
import { signatureSchemes, type SignatureSchemeName } from '../../crypto/signature-schemes.ts'
import { reportMalformed } from '../rumor.ts'
import { certificateBytes, verifyChain, type Certificates } from './certificates.ts'
import { isTcpMessage, TcpStream, type TcpMessage, type TcpOptions } from './tcp-stream.ts'

export interface TlsOptions extends TcpOptions {
  readonly exchange: KeyExchangeName
  readonly scheme: SignatureSchemeName
}

/** A command to connect to the node's first neighbor. */
export interface Connect extends Command {
  readonly type: 'connect'
}

const request = Uint8Array.from('GET / HTTP/1.1', (character) => character.charCodeAt(0))
const sealedRequestBytes = request.length + 16
/** A fixed nonce is safe here because each key encrypts only one message. */
const nonce = new Uint8Array(12)

/** Reports `connecting`, then `secured` once it can send its first request, or `refused` if verification fails. */
export class TlsClient implements Protocol<TcpMessage, Connect> {
  readonly #host: Host<TcpMessage>
  readonly #options: TlsOptions & { readonly authority: Uint8Array }
  #stream: TcpStream | undefined

  constructor(host: Host<TcpMessage>, options: TlsOptions & { readonly authority: Uint8Array }) {
    this.#host = host
    this.#options = options
  }

  onCommand(): void {
    const exchange = keyExchanges[this.#options.exchange]
    const scheme = signatureSchemes[this.#options.scheme]
    const { publicKey, finish } = exchange.begin(this.#host.random)
    const stream = new TcpStream(this.#host, this.#host.neighbors[0]!, this.#options)
    this.#stream = stream
    this.#host.report('connecting')
    stream.open()
    stream.write(publicKey)
    const answerEnd = exchange.answerBytes
    const keysEnd = exchange.answerBytes + certificateBytes(scheme)
    stream.read(keysEnd + scheme.signatureBytes, (flight) => {
      const answer = flight.subarray(0, answerEnd)
      const server = verifyChain(scheme, flight.subarray(answerEnd, keysEnd), this.#options.authority)
      const secret = orUndefined(() => finish(answer))
      const signature = flight.subarray(keysEnd)
      const isAuthentic = server !== undefined && scheme.verify(signature, transcript(publicKey, answer), server)
      if (!isAuthentic || secret === undefined) return this.#host.report('refused')
      this.#host.report('secured', { publicKey: publicKey.length, answer: answer.length })
      stream.write(seal(request, sha256(secret), nonce))
    })
  }

  onMessage(from: Address, message: Message): void {
    if (isTcpMessage(message) && from === this.#host.neighbors[0]) this.#stream?.onMessage(message)
    else reportMalformed(this.#host as Host, message)
  }

  onTimer(name: string): void {
    this.#stream?.onTimer(name)
  }
}

/** The server side of the handshake. Reports `asked` once it has decrypted a client's first request. */
export class TlsServer implements Protocol<TcpMessage> {
  readonly #host: Host<TcpMessage>
  readonly #options: TlsOptions & { readonly certificates: Certificates }
  readonly #streams = new Map<Address, TcpStream>()

  constructor(host: Host<TcpMessage>, options: TlsOptions & { readonly certificates: Certificates }) {
    this.#host = host
    this.#options = options
  }

  onMessage(from: Address, message: Message): void {
    if (!isTcpMessage(message)) return reportMalformed(this.#host as Host, message)
    if (message.type === 'syn') this.#accept(from)
    this.#streams.get(from)?.onMessage(message)
  }

  onTimer(name: string): void {
    for (const stream of this.#streams.values()) if (stream.onTimer(name)) return
  }

  #accept(client: Address): void {
    const { certificates, scheme } = this.#options
    const exchange = keyExchanges[this.#options.exchange]
    const stream = new TcpStream(this.#host, client, this.#options)
    this.#streams.set(client, stream)
    stream.read(exchange.publicKeyBytes, (publicKey) => {
      const response = orUndefined(() => exchange.answer(publicKey, this.#host.random))
      if (response === undefined) return this.#host.report('refused')
      const { answer, secret } = response
      const signature = signatureSchemes[scheme].sign(transcript(publicKey, answer), certificates.server.secretKey)
      stream.write(Uint8Array.of(...answer, ...certificates.bytes, ...signature))
      stream.read(sealedRequestBytes, (sealed) => {
        this.#host.report(unseal(sealed, sha256(secret), nonce) === undefined ? 'refused' : 'asked')
      })
    })
  }
}

/** The server signs both key shares so that a man in the middle can't replace either share. */
function transcript(publicKey: Uint8Array, answer: Uint8Array): Uint8Array {
  return sha256(Uint8Array.of(...publicKey, ...answer))
}

/** The crypto library throws on malformed keys, which any peer can send us. */
function orUndefined<T>(compute: () => T): T | undefined {
  try {
    return compute()
  } catch {
    return undefined
  }
}
