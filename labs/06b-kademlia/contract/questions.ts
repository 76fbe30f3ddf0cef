import type { RunSpec } from '@peerlab/engine'
import { closestContacts } from '@peerlab/engine/protocols'
import type { Lookup } from '@peerlab/engine/scenarios'
import {
  aboutRun,
  describeCausalChain,
  gather,
  ms,
  type Asked,
  type Question,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { kademliaEvidence, type KademliaEvidence } from './evidence.ts'
import { addressesIn } from './properties.ts'

const down = "it was down and didn't respond"
const neverReturned = 'no response included it'
const farther = 'k closer nodes responded'

/** Generates questions about one lookup by node 0 in a network where many nodes are down. */
export async function kademliaQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const parameters = { size: 200, k: 4, dead: 0.3, mine: 'one', geography: 'flat', timeout: 400, lookups: 1 }
  const spec: RunSpec = { scenario: 'kademlia', seed, parameters }
  const evidence = kademliaEvidence(gather(spec, await subject(), 'Kademlia'))
  const [lookup] = evidence.lookups
  if (evidence.failure !== undefined || lookup === undefined || lookup.found.length === 0) return []
  return aboutRun(spec, '06b-kademlia', [
    referrerQuestion(evidence, lookup),
    hopCountQuestion(evidence, lookup),
    timeoutCountQuestion(evidence, lookup),
    missingNodeQuestion(evidence, lookup),
  ])
}

function referrerQuestion(evidence: KademliaEvidence, lookup: Lookup): Asked | undefined {
  const [closest] = lookup.found
  const first = lookup.asks
    .filter(
      ({ answer }) => answer > 0 && answer < lookup.report && addressesInResponse(evidence, answer).includes(closest!),
    )
    .sort((a, b) => a.answer - b.answer)[0]
  if (first === undefined || lookup.asks.find(({ to }) => to === closest)?.hops === 1) return undefined
  return {
    id: 'who-named',
    text: `The closest node that the lookup found is node ${closest}. Which node was the first to return its contact?`,
    answer: String(first.to),
    because: describeCausalChain(evidence, first.answer),
  }
}

function hopCountQuestion(evidence: KademliaEvidence, { found, asks }: Lookup): Asked | undefined {
  const ask = asks.find(({ to, answer }) => to === found[0] && answer > 0)
  if (ask === undefined) return undefined
  return {
    id: 'hops-to-the-closest',
    text: `How many hops did node 0 need to reach node ${ask.to}, the closest node? An initial contact counts as one hop.`,
    answer: String(ask.hops),
    because: describeCausalChain(evidence, ask.answer),
  }
}

function timeoutCountQuestion(_evidence: KademliaEvidence, { asks }: Lookup): Asked {
  const unanswered = asks.filter(({ answer }) => answer === 0)
  const [one] = unanswered
  return {
    id: 'asked-in-vain',
    text: 'How many of the nodes that the lookup queried never responded?',
    answer: String(unanswered.length),
    because:
      one === undefined
        ? 'every queried node responded'
        : `for example, node 0 queried node ${one.to} at ${ms(one.time)}, but it was down`,
  }
}

/** Asks about the closest node that's missing from the lookup's result. */
function missingNodeQuestion(evidence: KademliaEvidence, { target, found, asks }: Lookup): Asked | undefined {
  const { contacts, initialContacts } = evidence
  const all = closestContacts(contacts.slice(1), target, contacts.length).map(({ address }) => address)
  const node = all.find((each) => !found.includes(each))
  if (node === undefined) return undefined
  const asked = asks.find(({ to }) => to === node)
  const isKnown =
    initialContacts(0).some(({ address }) => address === node) ||
    asks.some(({ answer }) => answer > 0 && addressesInResponse(evidence, answer).includes(node))
  const [answer, because] =
    asked?.answer === 0
      ? [down, `node 0 queried it at ${ms(asked.time)} and got no response`]
      : isKnown
        ? [farther, `the nodes that the lookup found are closer to the key: ${found.join(', ')}`]
        : [neverReturned, "it wasn't in node 0's routing table, and no response in this lookup included it"]
  return {
    id: 'why-not-found',
    text: `Node ${node} is close to the key, but the lookup didn't find it. Why not?`,
    options: [down, neverReturned, farther],
    answer,
    because,
  }
}

function addressesInResponse({ trace }: KademliaEvidence, answer: number): readonly number[] {
  return addressesIn((trace.event(answer).subject as { readonly contacts?: unknown }).contacts)
}
