/** Tests the `eclipse` scenario with a student's table. */
import { ProtocolError, Run, type Address, type Countermeasure } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { PeerTable } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { sharesOf } from '../../../../engine/scenarios/05-eclipse/eclipse/trial.ts'
import type { LabTable } from '../../../../engine/scenarios/05-eclipse/eclipse/lab-table.ts'

/** Runs the attack on a small network, by default until just before the restart. */
function attacked(Table: typeof PeerTable, until = 20 * 60_000 - 1): Run {
  const substitute = substituteWith(new LocalSubject({ PeerTable: Table }), { class: 'PeerTable' })
  const run = new Run({ scenario: 'eclipse', seed: 3, parameters: { size: 80, honest: 36 } }, { substitute })
  run.finish({ until })
  return run
}

function choosing(...countermeasures: readonly string[]): typeof PeerTable {
  return class extends PeerTable {
    override readonly countermeasures = countermeasures as readonly Countermeasure[]
  }
}

test("the victim selects its peers from the student's table, and inspect shows one entry per slot", () => {
  const { world } = attacked(PeerTable)
  const { tried, links } = world.inspect(0) as unknown as {
    readonly tried: readonly { readonly bucket: number; readonly endpoint: string }[]
    readonly links: readonly { readonly kind: string; readonly endpoint: string }[]
  }
  expect(new Set(tried.map(({ bucket }) => bucket)).size).toBe(tried.length)
  expect(tried.length).toBeGreaterThan(20)
  expect(links.filter(({ kind }) => kind === 'full-relay')).toHaveLength(8)
  expect(world.measures()['odds']).toBeLessThan(0.2)
})

test("the student's table survives a restart, and the victim reconnects", () => {
  const { world } = attacked(PeerTable, 22 * 60_000)
  expect(world.measures()).toMatchObject({ restarts: 1, outgoing: 10 })
  expect(world.measures()['captured']).toBeLessThan(1)
})

test("the victim enables the student's chosen countermeasures, and rejects an unknown countermeasure or a list of more than three", () => {
  const outgoing = (...chosen: readonly string[]): unknown =>
    attacked(choosing(...chosen), 60_000).world.measures()['outgoing']
  expect(outgoing()).toBe(8)
  expect(outgoing('moreOutgoing')).toBe(12)
  expect(() => outgoing('testBeforeEvict', 'feelers', 'anchors', 'moreOutgoing')).toThrow(
    /has 4 entries; choose at most 3/,
  )
  expect(() => outgoing('luck')).toThrow(/unknown countermeasure "luck"; choose from testBeforeEvict,/)
})

test('a table that returns an invalid address fails with an error that shows the method and the value', () => {
  const Table = class extends PeerTable {
    override choose(): Address {
      return 'somebody' as unknown as Address
    }
  }
  expect(() => attacked(Table)).toThrow(ProtocolError)
  expect(() => attacked(Table)).toThrow(/choose\(\) returned "somebody", which isn't a valid address/)
})

test('sharesOf counts attackers only in the tried table, and dead addresses only in the new table', () => {
  const table = (tried: readonly string[], heard: readonly string[]) =>
    ({ contents: { tried: [...tried.entries()], heard: [...heard.entries()] } }) as unknown as LabTable
  const shares = (...args: Parameters<typeof table>) =>
    sharesOf(
      table(...args),
      (endpoint) => String(endpoint).startsWith('bad'),
      (endpoint) => String(endpoint).startsWith('none'),
    )
  expect(shares(['bad 1', 'good', 'none', 'good 2'], ['none', 'bad', 'good', 'none 2', 'good'])).toEqual({
    ...{ tried: 0.25, trash: 0.4, triedCount: 4, newCount: 5 },
  })
  expect(shares([], [])).toEqual({ tried: null, trash: null, triedCount: 0, newCount: 0 })
})
