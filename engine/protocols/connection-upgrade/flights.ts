/**
 * The handshake messages that two peers exchange before application data can flow, in the order that the specs define.
 */

export type UpgradeSide = 'dialer' | 'listener'

export interface UpgradeStack {
  readonly transport: 'tcp' | 'quic'
  /**
   * The security protocol over TCP (QUIC has TLS 1.3 built in). `none` is libp2p's plaintext protocol, which is only
   * meant for tests. Default: `noise`.
   */
  readonly security?: 'noise' | 'tls' | 'none'
  /** Whether to negotiate the stream multiplexer inside the Noise or TLS handshake. Default: true. */
  readonly earlyMuxer?: boolean
  /** Whether the dialer waits for the listener to confirm a stream's protocol before sending data. Default: false. */
  readonly waitsForProtocol?: boolean
}

export const upgradeLayers = ['tcp', 'multistream', 'security', 'yamux', 'quic', 'application'] as const
export type UpgradeLayer = (typeof upgradeLayers)[number]

/** A single handshake or application message. */
export interface WireMessage {
  readonly layer: UpgradeLayer
  readonly text: string
  /** Whether the message is encrypted. */
  readonly isSealed: boolean
  /** Whether the message carries the sender's public key for the key exchange. */
  readonly hasKey: boolean
}

/** The messages that one side sends before it has to wait for a response. */
export interface Flight {
  readonly by: UpgradeSide
  readonly says: readonly WireMessage[]
}

/** The first application data sent on the connection. */
export const applicationRequest = 'GET /balance of account 4711'
export const applicationAnswer = '23.50'

/**
 * Returns a connection's flights, up to and including the first application response.
 *
 * Follows libp2p/specs: connections/README.md (multistream-select), connections/inlined-muxer-negotiation.md,
 * noise/README.md (XX), tls/tls.md, plaintext/README.md, and quic/README.md. See also RFC 9293 (TCP), RFC 8446 (TLS
 * 1.3), and RFC 9001 (QUIC with TLS).
 */
export function flightsOf(stack: UpgradeStack): Flight[] {
  const transcript = new Transcript()
  const { waitsForProtocol = false } = stack
  if (stack.transport === 'tcp') upgradeTcp(transcript, stack)
  else openQuic(transcript)
  transcript.send('dialer', stack.transport === 'tcp' ? 'yamux' : 'quic', 'a new stream')
  if (waitsForProtocol) {
    transcript.negotiate('/accounts/1.0.0')
    transcript.send('dialer', 'application', applicationRequest)
  } else {
    transcript.propose('/accounts/1.0.0')
    transcript.send('dialer', 'application', applicationRequest)
    transcript.confirm('/accounts/1.0.0')
  }
  transcript.send('listener', 'application', applicationAnswer)
  return transcript.flights
}

function upgradeTcp(transcript: Transcript, { security = 'noise', earlyMuxer = true }: UpgradeStack): void {
  transcript.send('dialer', 'tcp', 'SYN')
  transcript.send('listener', 'tcp', 'SYN, ACK')
  transcript.send('dialer', 'tcp', 'ACK')
  transcript.negotiate({ noise: '/noise', tls: '/tls/1.0.0', none: '/plaintext/2.0.0' }[security])
  const muxers = earlyMuxer ? ', multiplexer: /yamux/1.0.0' : ''
  if (security === 'noise') {
    transcript.sendWithKey('dialer', 'security', 'e')
    transcript.sendWithKey('listener', 'security', 'e, ee')
    transcript.startEncryption()
    transcript.send('listener', 'security', `s, es, identity${muxers}`)
    transcript.send('dialer', 'security', `s, se, identity${muxers}`)
  } else if (security === 'tls') {
    transcript.sendWithKey('dialer', 'security', `ClientHello${muxers}`)
    transcript.sendWithKey('listener', 'security', 'ServerHello')
    transcript.startEncryption()
    transcript.send('listener', 'security', `EncryptedExtensions${muxers}, CertificateRequest, Certificate, Finished`)
    transcript.send('dialer', 'security', 'Certificate, Finished')
  } else {
    // Each side sends its identity without waiting for the other's.
    transcript.send('listener', 'security', 'Exchange: identity')
    transcript.send('dialer', 'security', 'Exchange: identity')
  }
  if (!earlyMuxer || security === 'none') transcript.negotiate('/yamux/1.0.0')
}

function openQuic(transcript: Transcript): void {
  // Initial packets count as plaintext, because any observer can derive their keys from the packet itself.
  transcript.sendWithKey('dialer', 'quic', 'Initial: ClientHello')
  transcript.sendWithKey('listener', 'quic', 'Initial: ServerHello')
  transcript.startEncryption()
  transcript.send('listener', 'quic', 'Handshake: EncryptedExtensions, CertificateRequest, Certificate, Finished')
  transcript.send('dialer', 'quic', 'Handshake: Certificate, Finished')
}

/** Groups consecutive messages from the same side into flights. */
class Transcript {
  readonly flights: { readonly by: UpgradeSide; readonly says: WireMessage[] }[] = []
  #isEncrypted = false

  send(by: UpgradeSide, layer: UpgradeLayer, text: string, hasKey = false): void {
    let flight = this.flights.at(-1)
    if (flight?.by !== by) {
      flight = { by, says: [] }
      this.flights.push(flight)
    }
    flight.says.push({ layer, text, isSealed: this.#isEncrypted, hasKey })
  }

  sendWithKey(by: UpgradeSide, layer: UpgradeLayer, text: string): void {
    this.send(by, layer, text, true)
  }

  /** Marks all later messages as encrypted, now that both sides have the session keys. */
  startEncryption(): void {
    this.#isEncrypted = true
  }

  negotiate(protocol: string): void {
    this.propose(protocol)
    this.confirm(protocol)
  }

  propose(protocol: string): void {
    this.send('dialer', 'multistream', '/multistream/1.0.0')
    this.send('dialer', 'multistream', protocol)
  }

  confirm(protocol: string): void {
    this.send('listener', 'multistream', '/multistream/1.0.0')
    this.send('listener', 'multistream', protocol)
  }
}
