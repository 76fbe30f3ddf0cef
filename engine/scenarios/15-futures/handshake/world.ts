import type { Message } from '../../../core/data.ts'
import type { Host, Protocol } from '../../../core/host.ts'
import { keyExchanges } from '../../../crypto/key-exchanges.ts'
import { constantLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import { drop, loss, pass } from '../../../core/rules.ts'
import { signatureSchemes } from '../../../crypto/signature-schemes.ts'
import type { Millis } from '../../../core/time.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import { History } from '../../../measures/history.ts'
import { slowStartRoundTrips } from '../../../measures/slow-start.ts'
import { drawCertificates } from '../../../protocols/tls-handshake/certificates.ts'
import type { TcpMessage } from '../../../protocols/tls-handshake/tcp-stream.ts'
import { TlsClient, TlsServer, type TlsOptions } from '../../../protocols/tls-handshake/tls-peers.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { newClient, nodes, todaysClient, type Values } from './parameters.ts'

/** The packet log, along with the start and end time of each client's handshake. */
export type HandshakeHistory = {
  readonly rtt: Millis
  readonly windowBytes: number
  readonly clients: readonly {
    readonly client: number
    readonly scheme: string
    readonly exchange: string
    readonly begun: Millis | null
    readonly secured: Millis | null
    readonly answerBytes: number
  }[]
  readonly packets: readonly {
    readonly from: number
    readonly type: string
    /** Payload size, which counts only keys and signatures. */
    readonly bytes: number
    readonly sent: Millis
    /** Null if the packet was dropped. */
    readonly arrives: Millis | null
  }[]
}

/** A client's handshake state, as seen in its reports. */
interface Connection {
  readonly begun: Millis
  readonly state: 'connecting' | 'secured' | 'refused'
  readonly secured?: Millis
  readonly sizes?: { readonly publicKey: number; readonly answer: number }
}

/** Packets beyond this limit aren't logged. */
const maxPackets = 2000
const segmentBytes = 1460

export function handshakeWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { window, rtt } = values
  // The retransmission timeout must exceed the RTT, or every segment would be sent twice.
  const tcp = { initialWindow: window, timeout: Math.max(1000, 2 * rtt) }
  const classical = pairWith(todaysClient, { scheme: 'ecdsa-p256', exchange: 'X25519', ...tcp }, seed)
  const chosen = pairWith(newClient, { scheme: values.scheme, exchange: values.exchange, ...tcp }, seed)
  const pairs = [classical, chosen]
  const pairOf = (node: number): Pair => (node < newClient ? classical : chosen)

  const simulation = simulate({
    topology: topologyFromEdges(
      nodes,
      pairs.map(({ client }) => [client, client + 1] as const),
    ),
    latency: constantLatency(rtt / 2),
    protocol(host, node) {
      const { client, options, certificates } = pairOf(node)
      const end = host as Host<TcpMessage>
      return (
        node === client
          ? new TlsClient(end, { ...options, authority: certificates.authority })
          : new TlsServer(end, { ...options, certificates })
      ) as Protocol
    },
  })
  const dropNextFrom = new Set<number>()
  simulation.addRule({ name: 'lost by hand', judge: ({ from }) => (dropNextFrom.delete(from) ? drop : pass) })
  if (values.loss > 0) simulation.addRule(loss(values.loss))

  const packets: HandshakeHistory['packets'][number][] = []
  function logPacket(sent: Millis, from: number, message: Message, arrives: Millis | null): void {
    if (packets.length < maxPackets) packets.push({ sent, from, ...sizeOf(message), arrives })
  }
  /** Fraction of the server's flight that the second client has received. */
  const progress = new History()
  let receivedBytes = 0
  simulation.observe({
    onSend: (sent, from, _to, message, arrives) => logPacket(sent, from, message, arrives),
    onDrop: (sent, from, _to, message) => logPacket(sent, from, message, null),
    onEvent(_number, time, kind, node, _peer, subject) {
      if (kind !== 'message' || node !== newClient) return
      receivedBytes += sizeOf(subject as Message).bytes
      progress.note(time, Math.min(1, receivedBytes / chosen.answerBytes))
    },
  })

  function connect(): void {
    for (const { client } of pairs) simulation.command(client, { type: 'connect' })
  }
  simulation.schedule(0, 'connect', connect)

  const connections = new Map<number, Connection>()
  function timeOf({ client }: Pair): Millis | null {
    const { begun, secured } = connections.get(client) ?? {}
    return secured === undefined ? null : secured - begun!
  }
  function roundTrips(pair: Pair): number | null {
    const time = timeOf(pair)
    return time === null ? null : time / rtt
  }

  return worldOf(simulation, 'keys and signatures received', {
    actions: {
      connect,
      lose: ({ node }) => simulation.control('lose', () => void dropNextFrom.add(node!)),
    },
    on: {
      connecting(client, _detail, begun) {
        connections.set(client, { begun, state: 'connecting' })
        if (client === newClient) receivedBytes = 0
      },
      secured(client, sizes: Connection['sizes'] & object, secured) {
        connections.set(client, { ...connections.get(client)!, state: 'secured', secured, sizes })
      },
      refused(client) {
        const last = connections.get(client)
        if (last !== undefined) connections.set(client, { ...last, state: 'refused' })
      },
    },
    onCrash: (node) => void connections.delete(node),
    measures: {
      roundTrips: () => roundTrips(chosen),
      todaysRoundTrips: () => roundTrips(classical),
      // One round trip for the TCP handshake, plus those needed to deliver the server's flight.
      expected: () => 1 + slowStartRoundTrips(chosen.answerBytes, { window, segmentBytes }),
      certificates: () => chosen.certificateBytes,
      todaysCertificates: () => classical.certificateBytes,
      clientKey: () => connections.get(newClient)?.sizes?.publicKey ?? null,
      serverKey: () => connections.get(newClient)?.sizes?.answer ?? null,
      time: () => timeOf(chosen),
    },
    measured: (points) => progress.points(points, Math.max(simulation.lastEventTime, 2 * rtt)),
    formula() {
      const answer = 2 * rtt
      const end = Math.max(simulation.lastEventTime, 2 * rtt)
      return {
        label: 'if they fit in the initial window',
        points: [
          [0, 0],
          [answer, 0],
          [answer, 1],
          [end, 1],
        ],
      }
    },
    state: (node) => connections.get(pairOf(node).client)?.state ?? 'idle',
    showsRestarts: false,
    inspect(node) {
      const { scheme, exchange } = pairOf(node).options
      return { scheme, exchange }
    },
    history: (): HandshakeHistory => ({
      rtt,
      windowBytes: window * segmentBytes,
      clients: pairs.map(({ client, options: { scheme, exchange }, answerBytes }) => {
        const { begun = null, secured = null } = connections.get(client) ?? {}
        return { client, scheme, exchange, begun, secured, answerBytes }
      }),
      packets,
    }),
  })
}

type Pair = ReturnType<typeof pairWith>

/** Configures a client and its server, which is the next node. */
function pairWith(
  client: number,
  options: Required<Pick<TlsOptions, 'scheme' | 'exchange' | 'initialWindow' | 'timeout'>>,
  seed: number,
) {
  const scheme = signatureSchemes[options.scheme]
  const certificates = drawCertificates(scheme, deriveStream(seed, 'certificates', client))
  // Include the handshake signature, which proves that the server owns the certificate.
  const certificateBytes = certificates.bytes.length + scheme.signatureBytes
  const answerBytes = keyExchanges[options.exchange].answerBytes + certificateBytes
  return { client, options, certificates, certificateBytes, answerBytes }
}

function sizeOf(message: Message): { readonly type: string; readonly bytes: number } {
  const { type, bytes } = message as Message & { readonly bytes?: unknown }
  return { type, bytes: bytes instanceof Uint8Array ? bytes.length : 0 }
}
