import { expect, test } from 'vitest'
import { writeSearchTest } from '../../../course/labs/search-test.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData, toExactJson } from '../../support/plain-data.ts'

test('a copied test has the rule as its title, says what its faults do, and leaves out empty lists', () => {
  const faults = [{ time: 0, action: 'delay-packet', with: { from: 0, to: 1, type: 'rumor', nth: 1, ms: 400 } }]
  const condition = 'If the rumor from node 0 to node 1 is 400 ms late'
  const run = { condition, rule: 'gossip/no-echo', seed: 1, round: 0, case: 2, skipped: [], faults }
  expect(writeSearchTest(run, "a node doesn't echo")).toBe(
    `test('a node doesn\\'t echo', async () => {
  // If the rumor from node 0 to node 1 is 400 ms late, the rule must still
  // hold. An edit can move the faults below, so the test tries similar runs
  // too.
  await lab.replay({
    rule: 'gossip/no-echo',
    seed: 1,
    round: 0,
    case: 2,
    faults: [
      {
        time: 0,
        action: 'delay-packet',
        with: { from: 0, to: 1, type: 'rumor', nth: 1, ms: 400 },
      },
    ],
  })
})`,
  )
})

test('any title, condition, and forged message survive being pasted as code', async () => {
  const property = fc.property(fc.string({ unit: 'binary' }), plainData, (title, data) => {
    const message = { data, ['__proto__']: -0, 'a\n\\b': Uint8Array.of(255) }
    const run = { seed: 1, faults: [{ time: 5, action: 'inject', with: { message } }] }
    const pasted: unknown[] = []
    // oxlint-disable-next-line typescript/no-implied-eval -- the output is source code
    new Function('test', 'lab', writeSearchTest({ ...run, condition: `${title}\n${title}` }, title))(
      (name: string, body: () => void) => (pasted.push(name), body()),
      { replay: (given: unknown) => pasted.push(given) },
    )
    expect(toExactJson(pasted)).toEqual(toExactJson([title, run]))
  })
  await fc.assert(property, cases(50))
})
