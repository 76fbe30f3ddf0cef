import type { Message } from '../../core/data.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { keyExchanges } from '../../crypto/key-exchanges.ts'
import { constantLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { drop, loss, pass } from '../../core/rules.ts'
import { signatureSchemes } from '../../crypto/signature-schemes.ts'
import type { Millis } from '../../core/time.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { History } from '../../measures/history.ts'
import { slowStartRoundTrips } from '../../measures/slow-start.ts'
import { drawCertificates } from '../../protocols/tls-handshake/certificates.ts'
import type { TcpMessage } from '../../protocols/tls-handshake/tcp-stream.ts'
import { TlsClient, TlsServer, type TlsOptions } from '../../protocols/tls-handshake/tls-peers.ts'
import type { ScenarioContext, World } from '../define-scenario.ts'
import { worldOf } from '../shared/world-of.ts'
import { newClient, nodes, todaysClient, type Values } from './parameters.ts'

/** Each packet, and when the clients began and could talk. */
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
    /** Of keys and signatures. */
    readonly bytes: number
    readonly sent: Millis
    /** Null where it was lost. */
    readonly arrives: Millis | null
  }[]
}

/** What a client has seen of its connection. */
interface Connection {
  readonly begun: Millis
  readonly state: 'connecting' | 'secured' | 'refused'
  readonly secured?: Millis
  readonly sizes?: { readonly publicKey: number; readonly answer: number }
}

/** More of them are not kept. */
const maxPackets = 2000
const segmentBytes = 1460

export function handshakeWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { window, rtt } = values
  // A round trip longer than the first time-out would have everything sent twice.
  const tcp = { initialWindow: window, timeout: Math.max(1000, 2 * rtt) }
  const today = pairWith(todaysClient, { scheme: 'ecdsa-p256', exchange: 'X25519', ...tcp }, seed)
  const chosen = pairWith(newClient, { scheme: values.scheme, exchange: values.exchange, ...tcp }, seed)
  const pairs = [today, chosen]
  const pairOf = (node: number): Pair => (node < newClient ? today : chosen)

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
  const toLose = new Set<number>()
  simulation.addRule({ name: 'lost by hand', judge: ({ from }) => (toLose.delete(from) ? drop : pass) })
  if (values.loss > 0) simulation.addRule(loss(values.loss))

  const packets: HandshakeHistory['packets'][number][] = []
  function keep(sent: Millis, from: number, message: Message, arrives: Millis | null): void {
    if (packets.length < maxPackets) packets.push({ sent, from, ...sizeOf(message), arrives })
  }
  /** How much of the server's answer the new client has. */
  const share = new History()
  let came = 0
  simulation.observe({
    onSend: (sent, from, _to, message, arrives) => keep(sent, from, message, arrives),
    onDrop: (sent, from, _to, message) => keep(sent, from, message, null),
    onEvent(_number, time, kind, node, _peer, subject) {
      if (kind !== 'message' || node !== newClient) return
      came += sizeOf(subject as Message).bytes
      share.note(time, Math.min(1, came / chosen.answerBytes))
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
      lose: ({ node }) => simulation.control('lose', () => void toLose.add(node!)),
    },
    on: {
      connecting(client, _detail, begun) {
        connections.set(client, { begun, state: 'connecting' })
        if (client === newClient) came = 0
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
      todaysRoundTrips: () => roundTrips(today),
      // One for TCP, and as many as the server's answer takes.
      expected: () => 1 + slowStartRoundTrips(chosen.answerBytes, { window, segmentBytes }),
      certificates: () => chosen.certificateBytes,
      todaysCertificates: () => today.certificateBytes,
      clientKey: () => connections.get(newClient)?.sizes?.publicKey ?? null,
      serverKey: () => connections.get(newClient)?.sizes?.answer ?? null,
      time: () => timeOf(chosen),
    },
    measured: (points) => share.points(points, Math.max(simulation.lastEventTime, 2 * rtt)),
    formula() {
      const [answer, end] = [2 * rtt, Math.max(simulation.lastEventTime, 2 * rtt)]
      return {
        label: 'if they fit into the first window',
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

/** A client and the server beside it, which use the same keys. */
function pairWith(
  client: number,
  options: Required<Pick<TlsOptions, 'scheme' | 'exchange' | 'initialWindow' | 'timeout'>>,
  seed: number,
) {
  const scheme = signatureSchemes[options.scheme]
  const certificates = drawCertificates(scheme, deriveStream(seed, 'certificates', client))
  // Of the certificates, and of the signature that shows that they are the server's own.
  const certificateBytes = certificates.bytes.length + scheme.signatureBytes
  const answerBytes = keyExchanges[options.exchange].answerBytes + certificateBytes
  return { client, options, certificates, certificateBytes, answerBytes }
}

function sizeOf(message: Message): { readonly type: string; readonly bytes: number } {
  const { type, bytes } = message as Message & { readonly bytes?: unknown }
  return { type, bytes: bytes instanceof Uint8Array ? bytes.length : 0 }
}
