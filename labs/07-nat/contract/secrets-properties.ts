/** Checks that prevent reflection attacks: tokens and nonces must be unguessable, and address lists must be bounded. */
import type { Data } from '@peerlab/engine'
import { plural, show, violation } from '@peerlab/engine/judging'
import { alice, bob, isPeer, other, peers, nodeLabel, type PunchProperty } from './evidence.ts'

/** A generator with 32 or more random bits will almost never produce a value below this. */
const minUnguessable = 1000

export const usesFreshSecrets: PunchProperty = {
  title: 'each circuit gets a new unguessable token, and each attempt gets a new unguessable nonce',
  check({ circuitSent, reportsOf }) {
    for (const node of peers) {
      const connects = circuitSent.filter(({ from, message }) => from === node && message.type === 'punch-connect')
      const circuits = reportsOf(node, 'circuit')
      const tokens = circuits.map(({ time }, i) => {
        const end = circuits[i + 1]?.time ?? Infinity
        return connects.find((each) => each.time >= time && each.time < end)
      })
      const changed = connects.find(({ time, message }) => {
        const first = tokens.findLast((each) => each !== undefined && each.time <= time)
        return first !== undefined && first.message.token !== message.token
      })
      if (changed !== undefined) {
        return violation('nat/keep-token', {
          should: `${nodeLabel(node)} should keep its token for the lifetime of the circuit`,
          but: 'it sent a different token',
          fields: ['token'],
          related: [connects[connects.indexOf(changed) - 1]?.cause],
          state: [],
          at: changed.cause,
          packet: changed,
          mark: 'different token',
          method: null,
        })
      }
      const attempts = node === bob ? new Map(connects.map((each) => [each.message.attempt, each])) : new Map()
      for (const [name, sent] of [
        ['token', tokens.filter((each) => each !== undefined)],
        ['nonce', [...attempts.values()] as typeof connects],
      ] as const) {
        const values = sent.map(({ message }) => message[name])
        const isReused = new Set(values).size < values.length
        if (!isReused && !values.some((each) => typeof each === 'number' && each < minUnguessable)) continue
        const last = sent.at(-1)!
        const risk = isReused ? 'it repeated a value' : `it used a value below ${minUnguessable}`
        return violation(name === 'token' ? 'nat/fresh-token' : 'nat/fresh-nonce', {
          should: `${nodeLabel(node)} should generate a new random ${name} for each ${name === 'token' ? 'circuit' : 'attempt'}`,
          but: risk,
          related: [sent.at(-2)?.cause],
          fields: [name],
          state: [],
          at: last.cause,
          packet: last,
          mark: `${isReused ? 'reused' : 'guessable'} ${name}`,
          method: null,
        })
      }
    }
    return undefined
  },
}

/**
 * An attacker that controls where a peer sends probes can use that peer as a reflector. This check is for runs that
 * inject messages from Bob.
 */
export function limitsProbeTargets(maxAddresses: number): PunchProperty {
  return {
    title: `a malicious peer can't trigger probes before punch-sync, or to more than ${maxAddresses} addresses`,
    check({ circuitReceived, sentBy }) {
      let connects = 0
      let nonce = undefined as unknown
      for (const { event, message, isHonest } of circuitReceived) {
        if (event.node !== alice) continue
        if (isHonest) return undefined
        if (message.type === 'punch-connect') {
          connects++
          nonce = message.nonce
        }
        const probes = sentBy(event.number).filter((packet) => packet.message.type === 'probe').length
        const isSync = message.type === 'punch-sync' && message.nonce === nonce
        if (probes <= (isSync ? maxAddresses : 0)) continue
        if (!isSync) {
          return violation('nat/wait-for-sync', {
            should: `${nodeLabel(event.node)} should wait for a punch-sync with the latest nonce`,
            but: `it probed after ${message.type === 'punch-sync' ? 'one with another nonce' : message.type}`,
            fields: ['nonce'],
            state: ['nonce'],
            at: event.number,
            packet: 'probe',
            mark: 'no valid punch-sync',
            blamesCaller: true,
          })
        }
        return violation('nat/max-addresses', {
          should: `${nodeLabel(event.node)} should probe at most ${maxAddresses} addresses (\`maxAddresses\`)`,
          but: `it sent ${plural(probes, 'probe')}`,
          cause:
            connects > 1
              ? `It had received ${connects} punch-connect messages, and only the latest list counts.`
              : undefined,
          state: ['candidate', 'address'],
          mark: 'too many',
          at: event.number,
          packet: 'probe',
          method: null,
        })
      }
      return undefined
    },
  }
}

/** The slides, charts, and quiz questions rely on these report fields. */
export const reportsAllFields: PunchProperty = {
  title: 'reports include all the fields listed in the README',
  check({ trace }) {
    const fields: { readonly [event: string]: { readonly [field: string]: string } } = {
      direct: { peer: 'string', address: 'number', attempt: 'number' },
      relayed: { peer: 'string', attempts: 'number' },
      heard: { peer: 'string' },
    }
    for (const { node, event, detail, cause } of trace.reports) {
      const fieldTypes = isPeer(node) ? fields[event] : undefined
      if (fieldTypes === undefined) continue
      const actual = (detail ?? {}) as { readonly [field: string]: Data }
      const wrong = Object.keys(fieldTypes).find(
        (field) =>
          typeof actual[field] !== fieldTypes[field] || (field === 'peer' && actual[field] !== nameOf(other(node))),
      )
      if (wrong === undefined) continue
      const wanted =
        wrong === 'peer'
          ? `peer: "${nameOf(other(node))}" (this.#circuit.peer)`
          : `a ${fieldTypes[wrong]} as its ${wrong}`
      return violation('nat/report-fields', {
        should: `${nodeLabel(node)} should report '${event}' with ${wanted}`,
        but: `${wrong} is ${show(actual[wrong])}`,
        fields: Object.keys(actual),
        state: [],
        at: cause,
        report: event,
        mark: `wrong ${wrong}`,
      })
    }
    return undefined
  },
}

function nameOf(node: number): string {
  return node === bob ? 'bob' : 'alice'
}
