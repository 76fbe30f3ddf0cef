import { identify } from '@libp2p/identify'
import { ping } from '@libp2p/ping'
import { wire } from '@peerlab/engine/protocols'
import { createLibp2p } from 'libp2p'
import { printable } from '../../../grading/printable.ts'
import { transportOptions } from '../transport-options.ts'
import { interopCheck, pollUntil, type InteropCheck, type InteropContext } from './interop-context.ts'
import { WirePeer } from './wire-peer.ts'

interface Pair {
  readonly lab: WirePeer
  readonly real: Awaited<ReturnType<typeof startRealNode>>
  readonly onLine: InteropContext['onLine']
  readonly timeoutMs: number
}

/** Nothing here waits for a heartbeat, so a correct node answers within milliseconds. */
const defaultTimeoutMs = 4000

/** Tests that the wire lab's code and a js-libp2p node can ping and identify each other, whichever of them dials. */
export async function testWireInterop(context: InteropContext): Promise<readonly InteropCheck[]> {
  const { stack, onLine, timeoutMs = defaultTimeoutMs } = context
  const checks: InteropCheck[] = []
  for (const role of ['dialer', 'listener']) {
    const real = stack.use(await startRealNode())
    const lab = await WirePeer.start(context)
    onLine('')
    onLine(`Your node is the ${role}. The conversation inside the encryption:`)
    const dial =
      role === 'dialer'
        ? lab.endpoint.dial(real.getMultiaddrs()[0]!.decapsulate('/p2p'))
        : real.dial(lab.endpoint.address)
    dial.catch(() => {}) // The first check reports a failed dial.
    // The race keeps us from starting more nodes after the caller has stopped the stack.
    const results = await Promise.race([converse({ lab, real, onLine, timeoutMs }), context.failure.promise])
    checks.push(...results.map((check) => ({ ...check, title: `as ${role}, ${check.title}` })))
    await stack.stop()
  }
  return checks
}

async function startRealNode() {
  return createLibp2p({ ...transportOptions(), services: { identify: identify(), ping: ping() } })
}

async function converse(pair: Pair): Promise<InteropCheck[]> {
  const { lab, real, timeoutMs } = pair
  const isReady = await pollUntil(
    async () => (lab.reported('ready').length > 0 && real.getConnections().length > 0) || undefined,
    timeoutMs,
  )
  const upgrade = interopCheck('your node agrees on Yamux', isReady === true, "multistream-select didn't finish")
  if (!upgrade.passed) {
    lab.stop()
    return [upgrade]
  }
  lab.command({ type: 'ping', payload: wire.samplePing })
  lab.command({ type: 'identify' })
  const outbound = await Promise.all([checkPing(pair), checkIdentify(pair)])
  return [upgrade, ...outbound, await checkPingAnswer(pair), await checkIdentifyAnswer(pair)]
}

async function checkPing({ lab, timeoutMs }: Pair): Promise<InteropCheck> {
  const pong = await pollUntil(async () => lab.reported<{ isCorrect: boolean }>('pong')[0], timeoutMs)
  const problem = pong === undefined ? 'onResult was never called' : 'ping() reported a failure'
  return interopCheck('your node pings js-libp2p', pong?.isCorrect === true, problem)
}

async function checkIdentify({ lab, real, timeoutMs }: Pair): Promise<InteropCheck> {
  const entry = await pollUntil(async () => lab.reported<wire.PeerEntry>('stored')[0], timeoutMs)
  const isComplete = real.getProtocols().every((protocol) => entry?.protocols.includes(protocol))
  return interopCheck('your node identifies js-libp2p', isComplete, "your peer store doesn't list its protocols")
}

async function checkPingAnswer({ lab, real, timeoutMs }: Pair): Promise<InteropCheck> {
  const title = 'your node answers a ping'
  try {
    await real.services.ping.ping(lab.endpoint.peerId, { signal: AbortSignal.timeout(timeoutMs) })
    return { title, passed: true }
  } catch (error) {
    return { title, passed: false, happened: `js-libp2p reported "${(error as Error).message}"` }
  }
}

/** js-libp2p identifies every new connection by itself, so we only have to read its peer store. */
async function checkIdentifyAnswer({ lab, real, onLine, timeoutMs }: Pair): Promise<InteropCheck> {
  const title = 'your node answers identify'
  const peer = await pollUntil(
    async () => (await real.peerStore.all()).find(({ metadata }) => metadata.has('AgentVersion')),
    timeoutMs,
  )
  lab.stop()
  if (peer === undefined) return { title, passed: false, happened: "js-libp2p didn't learn your node's agent" }
  const facts = {
    'peer ID': peer.id.toString(),
    agent: new TextDecoder().decode(peer.metadata.get('AgentVersion')),
    addresses: peer.addresses.map(({ multiaddr }) => multiaddr.toString()).join(', '),
    protocols: peer.protocols.join(', '),
  }
  onLine('What js-libp2p now knows about your node:')
  for (const [name, value] of Object.entries(facts)) onLine(`  ${name.padEnd(10)} ${printable(value) || 'none'}`)
  const hasAddress = peer.addresses.some(({ multiaddr }) => multiaddr.equals(lab.endpoint.address))
  return interopCheck(title, hasAddress, "js-libp2p didn't learn your node's address")
}
