/** Tests address poisoning in the `liars` scenario. */
import { expect, test } from 'vitest'
import { act, finished, measured, statesOf } from '../../../support/scenario-runs.ts'

const id = 'liars'
const seeds = [1, 2, 3, 4, 5]

interface Inspection {
  readonly known: readonly { readonly node: number; readonly is: string; readonly isVerified: boolean }[]
}

test('a few attackers poison almost every table and get a disproportionate share of the entries', () => {
  for (const seed of seeds) {
    for (const lie of ['accomplices', 'made-up']) {
      const run = finished(id, seed, { liars: 0.05, lie })
      expect(statesOf(run).filter((state) => state === 'liar')).toHaveLength(2)
      expect(measured(run, 'deceived')).toBeGreaterThan(0.9)
      expect(measured(run, 'falseEntries')).toBeGreaterThan(measured(run, 'fair'))
    }
  }
})

test('no table is poisoned when there are no attackers', () => {
  for (const seed of seeds) {
    const run = finished(id, seed, { liars: 0 })
    expect(run.world.measures()).toMatchObject({ falseEntries: 0, deceived: 0, fooled: 0, fair: 0, verified: 0 })
    expect(measured(run, 'honest')).toBe(measured(run, 'believed'))
    expect(measured(run, 'believed')).toBeGreaterThan(4)
  }
})

test('fake addresses are never marked as verified', () => {
  const run = finished(id, 7, { liars: 0.2, lie: 'made-up' })
  const inspections = statesOf(run).flatMap((state, node) =>
    state === 'deceived' ? [run.world.inspect(node) as unknown as Inspection] : [],
  )
  const fakeEntries = inspections.flatMap(({ known }) => known).filter(({ is }) => is === 'nobody')
  expect(fakeEntries.length).toBeGreaterThan(inspections.length)
  expect(fakeEntries.filter(({ node, isVerified }) => node >= 0 || isVerified)).toEqual([])
})

test('a node that is turned into an attacker poisons almost every table', () => {
  for (const seed of seeds) {
    const run = finished(id, seed, { liars: 0 }, [act(15_000, 'turn', { node: 5 })])
    expect(run.world.state(5)).toBe('liar')
    expect(measured(run, 'fair')).toBe(1 / 39)
    expect(measured(run, 'falseEntries')).toBeGreaterThan(measured(run, 'fair'))
    expect(measured(run, 'deceived')).toBeGreaterThan(0.9)
  }
})

test('the "turn" action has no effect on a bootnode or on a node that is already an attacker', () => {
  const run = finished(id, 7, { liars: 0 }, [
    act(9000, 'turn', { node: 5 }),
    act(10_000, 'turn', { node: 5 }),
    act(11_000, 'turn', { node: 0 }),
  ])
  expect(run.world.state(0)).toBe('bootnode')
  expect(run.world.state(5)).toBe('liar')
  expect([0, 5].map((node) => run.session.simulation.incarnation(node))).toEqual([0, 1])
})

test("the final share of poisoned entries exceeds the reference line, which shows the attackers' share of the nodes", () => {
  const { measured: line, formula } = finished(id, 7).world.curves(50)
  expect(new Set(formula!.points.map(([, share]) => share))).toEqual(new Set([4 / 39]))
  expect(line.points.at(-1)![1]).toBeGreaterThan(4 / 39)
})
