import type { Data } from '@peerlab/engine'
import { expectCall, fieldsOf, plural, show, type Call, type Draw, type ViolationFacts } from '@peerlab/engine/judging'
import { quorumOf } from '@peerlab/engine/protocols'

type Formulas = { readonly [name: string]: (replicas: number, faults: number) => number }

const wrongFormulas: { readonly faults: Formulas; readonly quorum: Formulas } = {
  faults: {
    'replicas / 3, rounded down': (replicas) => Math.floor(replicas / 3),
    '(replicas - 1) / 3, rounded up': (replicas) => Math.ceil((replicas - 1) / 3),
    '(replicas - 1) / 2, rounded down': (replicas) => Math.floor((replicas - 1) / 2),
  },
  quorum: {
    '2 × faults + 1': (_, faults) => 2 * faults + 1,
    'replicas - faults': (replicas, faults) => replicas - faults,
    'a simple majority': (replicas) => Math.floor(replicas / 2) + 1,
    '(replicas + faults + 1) / 2, rounded down': (replicas, faults) => Math.floor((replicas + faults + 1) / 2),
  },
}

export function quorumCalls(draw: Draw): readonly Call[] {
  const large = draw.integer('replicas', { usual: 40, from: 20, to: 90 })
  const sizes = [4, 7, 1, 3, 5, 6, 9, 10, 12, large, large + 1, large + 2]
  return sizes.map((replicas, i): Call => {
    const { faults, quorum } = quorumOf(replicas)
    return expectCall('pbft/quorum-size', {
      name: 'quorumOf',
      args: [replicas],
      should: `With ${plural(replicas, 'replica')}, quorumOf() should return ${show({ faults, quorum })}`,
      described: show({ faults, quorum }),
      accepts: (result) => fieldsOf(result)['faults'] === faults && fieldsOf(result)['quorum'] === quorum,
      explain: (result) => explainQuorum(replicas, result, sizes.slice(0, i)),
    })
  })
}

/** Names the first wrong field, and the formula that fits the results so far or else the reason for the right value. */
function explainQuorum(
  replicas: number,
  result: Data,
  passedSizes: readonly number[],
): Partial<ViolationFacts> | undefined {
  const expected = quorumOf(replicas)
  const field = fieldsOf(result)['faults'] === expected.faults ? 'quorum' : 'faults'
  const actual = fieldsOf(result)[field]
  if (typeof actual !== 'number') return undefined
  const headline = {
    should: `With ${plural(replicas, 'replica')}, \`${field}\` should be ${expected[field]}`,
    but: `it's ${show(actual)}`,
  }
  if (!Number.isInteger(actual)) return { ...headline, note: "That isn't a whole number of replicas." }
  const [formula] =
    Object.entries(wrongFormulas[field]).find(
      ([, compute]) =>
        compute(replicas, expected.faults) === actual &&
        passedSizes.every((size) => compute(size, quorumOf(size).faults) === quorumOf(size)[field]),
    ) ?? []
  if (formula !== undefined)
    return { ...headline, note: `For every size tested so far, your results equal ${formula}.` }
  if (field === 'faults') {
    const faults = Math.max(actual, expected.faults)
    return {
      ...headline,
      note: `Tolerating ${plural(faults, 'fault')} takes 3 × ${faults} + 1 = ${3 * faults + 1} replicas.`,
    }
  }
  return {
    ...headline,
    note: `Two quorums must share ${plural(expected.faults + 1, 'replica')} (faults + 1), and yours share ${Math.max(0, 2 * actual - replicas)}.`,
  }
}
