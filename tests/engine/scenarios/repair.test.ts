/** The scenario `repair`: what it costs to keep a file on disks that die. */
import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../support/scenario-runs.ts'

const id = 'repair'

test('pieces that are mended together cost less than one at a time, and without repair the file is lost', () => {
  const at = (repairAt: number) => finished(id, 1, { repairAt, duration: 120_000 })
  expect(measured(at(39), 'price')).toBeGreaterThan(3 * measured(at(25), 'price'))
  expect([at(25), at(0)].map((run) => measured(run, 'lost'))).toEqual([0, 1])
  expect(measured(at(0), 'moved')).toBe(0)
})

test('a fire at one site takes no more pieces than its share', () => {
  const cut = { lifetime: 600_000, duration: 2000 }
  const left = (site: number) => measured(sharedRun(id, 1, cut, [act(1000, 'fire', { site })]), 'left')
  for (let site = 0; site < 12; site++) expect(left(site)).toBeGreaterThanOrEqual(36)
})
