import type { RunSpec, TableOptions } from '@peerlab/engine'
import {
  toFinding,
  type Contract,
  type ContractTask,
  type Draw,
  type Finding,
  type Outcome,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import {
  choosesThree,
  isWorthItsPrice,
  checkAttacks,
  keepsHonestPeers,
  keepsTheAttackerOut,
  keepsReachablePeers,
  type Price,
  type AttackProperty,
} from './attack.ts'
import { testsBeforeItEvicts } from './eviction-properties.ts'
import { selectsUniformly } from './selection-properties.ts'
import {
  limitsNetgroups,
  dropsDeadAddresses,
  usesStableSlots,
  usesSecretKey,
  keepsFirstAdvertised,
  usesValidSlots,
  survivesRestarts,
  storesAddresses,
  type TableProperty,
} from './properties.ts'
import { eclipseQuestions } from './questions.ts'
import { soak } from './soak.ts'
import { TableError, TableHarness } from './table-harness.ts'
import { tableFailure, unusableTable } from './violations.ts'

/** An attacker that rents 98 addresses in 14 netgroups from a few hosting providers. */
const hostingAttacker = { size: 114, honest: 16, perGroup: 7 } as const

/** A botnet with 90 addresses, each in its own netgroup. */
const botnet = { size: 110, honest: 20, perGroup: 1 } as const

/**
 * Across 60 networks, the reference solution lost 5% of restarts with test-before-evict, feelers, and anchors, and
 * 17–18% when `banUnsolicited` replaced any of them. In a single network, these rates vary by 3 and 6 percentage
 * points.
 */
const price: Price = {
  maxDials: 60,
  connections: [
    [8, 30],
    [10, 14],
  ],
}

export { game } from './game.ts'

export const contract: Contract = {
  lab: '05-eclipse',
  questions: eclipseQuestions,
  tasks: (draw) => [
    table('place', [storesAddresses, usesStableSlots, usesValidSlots, keepsFirstAdvertised], draw),
    table('groups', [storesAddresses, limitsNetgroups], draw),
    table('secret', [storesAddresses, usesSecretKey], draw),
    table('restart', [survivesRestarts], draw),
    table('dead', [dropsDeadAddresses], draw),
    table('choose', [selectsUniformly], draw),
    attack('attack', hostingAttacker, [keepsTheAttackerOut(35, '14 netgroups'), keepsHonestPeers], draw),
    table('test', [testsBeforeItEvicts], draw),
    attack('botnet', botnet, [keepsTheAttackerOut(30, 'a botnet'), keepsHonestPeers, keepsReachablePeers(82)], draw),
    attack('price', botnet, [choosesThree, isWorthItsPrice(price), keepsHonestPeers, keepsReachablePeers(82)], draw, 3),
  ],
}

/** Creates a task that tests the table directly, without a network. */
function table(id: string, properties: readonly TableProperty[], draw: Draw): ContractTask {
  const seed = draw.seed(id)
  // Run the nodes in one realm, so that a secret key stored outside the instance is shared between nodes and fails the
  // check.
  const together = id === 'secret'
  // Use smaller table sizes than the scenario does, so that solutions with hard-coded sizes fail.
  const options = {
    tried: draw.integer(`${id}: places of tried`, { usual: 56, from: 50, to: 62 }),
    triedPerGroup: draw.integer(`${id}: tried places of a group`, { usual: 3, from: 3, to: 6 }),
    heard: draw.integer(`${id}: places of heard`, { usual: 220, from: 200, to: 240 }),
    heardPerGroup: draw.integer(`${id}: heard places of a group`, { usual: 26, from: 22, to: 30 }),
  }
  const all = [...properties, ...(soak[id] ?? [])]
  return { id, check: (subject) => checkTable(all, { seed, options, subject: () => subject({ together }) }) }
}

interface TableCheckOptions {
  readonly seed: number
  readonly options: TableOptions
  readonly subject: SubjectFactory
}

async function checkTable(
  properties: readonly TableProperty[],
  { seed, options, subject }: TableCheckOptions,
): Promise<Outcome> {
  for (const { title, check } of properties) {
    const code = await subject()
    let last: TableHarness | undefined
    const finding = (found: Omit<Finding, 'spec'>): Outcome => {
      const steps = last?.steps ?? []
      // The diagram marks the last step, so leave out the calls that came after the one at fault.
      const culprit = steps.findLastIndex(({ text }) => text === found.call)
      const why = culprit < 0 ? steps : steps.slice(0, culprit + 1)
      return {
        finding: {
          ...found,
          why,
          spec: { scenario: 'eclipse', seed },
          call: found.call ?? why.at(-1)?.text ?? 'new PeerTable(), then onStart()',
        },
      }
    }
    try {
      const violation = check(({ node = 0 } = {}) => (last = new TableHarness(code, seed, { node, options })), seed)
      if (violation === undefined) continue
      const { call } = violation
      return finding(toFinding(violation, { property: title, ...(call && { call }) }))
    } catch (error) {
      if (!(error instanceof TableError)) throw error
      const { name, message } = error.failure
      if (name === 'NoAnswer') return finding(toFinding(unusableTable(message), { property: title }))
      return finding(tableFailure(error.failure, title))
    }
  }
  return {}
}

/**
 * Creates a task that runs the same attack as the demo.
 *
 * @param minRuns the minimum number of networks. If the result is close to a limit, we run up to three times as many to
 * reduce the effect of luck.
 */
function attack(
  id: string,
  attacker: object,
  properties: readonly AttackProperty[],
  draw: Draw,
  minRuns = 1,
): ContractTask {
  const seeds = Array.from({ length: minRuns }, (_, i) => draw.seeds(id, 3).map((seed) => seed + i)).flat()
  const specs = seeds.map((seed): RunSpec => ({ scenario: 'eclipse', seed, parameters: { ...attacker } }))
  return { id, check: (subject) => checkAttacks({ specs, minRuns }, properties, subject) }
}
