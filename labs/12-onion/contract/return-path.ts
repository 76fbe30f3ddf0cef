/** Decrypts cells with the relays' keys, to tell a sender's bug from a receiver's. */
import { deriveStream, type Message, type TracedEvent } from '@peerlab/engine'
import {
  fieldsOf,
  numberParameter,
  show,
  violation,
  type Evidence,
  type Violation,
  type ViolationFacts,
} from '@peerlab/engine/judging'
import { agreeOnKey, drawExchangeKeys } from '@peerlab/engine/lab'
import { layerBytes, peel } from '@peerlab/engine/protocols'

/** A relay's part in a circuit. */
interface Relay {
  readonly node: number
  readonly previous: number
  readonly publicKey: Uint8Array
  readonly secret: Uint8Array
}

/**
 * Blames the first relay that sent a bad cell on the way to an event. If there's none, returns whether the event is
 * the arrival of a valid cell at the client.
 */
export function checkReturnPath(evidence: Evidence, end: number, text: string): Violation | boolean {
  const chain = evidence.trace.chain(end)
  const turn = chain.findIndex(({ subject }) => fieldsOf(subject).type === 'answer')
  const circuit = chain.slice(0, turn).flatMap((event) => relayAt(event, evidence) ?? [])
  const arrivals = turn < 0 ? [] : chain.slice(turn + 1, turn + 1 + circuit.length)
  for (const [i, { node, peer, cause, subject }] of arrivals.entries()) {
    const relays = circuit.slice(-1 - i)
    const problem =
      node === relays[0]!.previous ? findProblem(bytesOf(subject), relays, text) : { but: `it sent it to node ${node}` }
    if (problem === undefined) continue
    return violation('onion/wrap-response', {
      should: `Node ${peer} should add a layer to the response and send it to node ${relays[0]!.previous}`,
      note: `The response was still valid when node ${peer} received it.`,
      ...problem,
      at: cause,
      packet: { to: node, message: subject as Message },
      mark: 'first bad cell',
      method: '#sendBack',
    })
  }
  return arrivals.length > 0 && arrivals.length === circuit.length
}

/** @param relays The relays that have added a layer, outermost first. */
function findProblem(
  cell: Uint8Array,
  relays: readonly Relay[],
  text: string,
): Pick<ViolationFacts, 'but' | 'cause' | 'comparison'> | undefined {
  if (cell.subarray(0, 32).join() !== relays[0]!.publicKey.join())
    return { but: "its cell doesn't start with the circuit's public key" }
  let inside = cell
  for (const { node, secret } of relays) {
    const layer = peel(inside, secret)
    if (layer === null) {
      return {
        but: `${inside === cell ? 'its own' : `node ${node}'s`} layer can't be decrypted`,
        cause:
          inside === cell
            ? "Do you remove the padding before you add the layer, and use this circuit's secret?"
            : 'Do you remove exactly the padding before you add the layer?',
      }
    }
    inside = layer.inside
  }
  const found = String.fromCharCode(...inside).replace(/\0+$/, '')
  return found === text
    ? undefined
    : { but: 'the text changed', comparison: { expected: show(text), actual: show(found) } }
}

/** For a request that stopped at a relay, finds out whether the cell or the relay was at fault. */
export function diagnoseDrop(evidence: Evidence, arrival: TracedEvent): Partial<ViolationFacts> | undefined {
  const relay = relayAt(arrival, evidence)
  if (relay === undefined || evidence.sentBy(arrival.number).length > 0) return undefined
  if (peel(bytesOf(arrival.subject), relay.secret) !== null)
    return {
      cause:
        'The cell was valid. If you drop replays, do you identify a cell by its nonce, and check before you record it?',
    }
  return {
    but: `node ${arrival.peer} sent a cell that node ${arrival.node} can't decrypt`,
    note: undefined,
    cause: 'Does the cell start with the layers, unchanged, and end with the padding?',
    at: arrival.cause,
    report: undefined,
    packet: { to: arrival.node, message: arrival.subject as Message },
    mark: 'first bad cell',
  }
}

function relayAt({ node, peer, subject }: TracedEvent, evidence: Evidence): Relay | undefined {
  const index = node - numberParameter(evidence, 'clients')
  if (index < 0 || bytesOf(subject).length < layerBytes) return undefined
  const publicKey = bytesOf(subject).subarray(0, 32)
  const secret = agreeOnKey(drawExchangeKeys(deriveStream(evidence.spec.seed, 'relay', index)), publicKey)
  return secret && { node, previous: peer, publicKey, secret }
}

function bytesOf(message: unknown): Uint8Array {
  const { bytes } = fieldsOf(message)
  return bytes instanceof Uint8Array ? bytes : new Uint8Array()
}
