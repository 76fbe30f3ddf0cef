/** Recomputes the numbers quoted in module 16 from simulations, and checks that each one appears on its slide. */
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { readyTimes, typicalCopies } from '../../../slides/16-production/views/slot-run.ts'
import type { BeatRun } from '../../../ui/player/beat-runs.ts'
import { describeNumbers, measureOf, percent, runOf, seconds } from '../../support/deck-numbers.ts'
import { compared, duplicatesAt, huge, large, largeWithIDontWant, missed, rounded, slot } from './runs.ts'
import '../../book/16-production.ts'

const mostlyHomes = { ...large, homeStakers: 0.9 }
const late = { publishAt: 3500 }
const versions = [large, largeWithIDontWant]
const historyOf = (values: Record<string, unknown>) => runOf(slot(values)).world.history!() as unknown as SlotHistory

function homeUtilization(link: string): string {
  const { panels, stepMs } = historyOf(huge).telemetry
  return percent(panels.find(({ id }) => id === link)!.series[1]!.values[4000 / stepMs - 1]!)
}

describeNumbers('16-production', [
  ['Waiting too long', () => [{}, { publishAt: 3000 }, late].map(missed).join(', ')],
  ['At 3 MB', () => [{}, large, huge].map(missed).join(', ')],
  ['Home stakers', () => [large, mostlyHomes].map(missed).join(', ')],
  ['Home stakers', () => `a degree of 4 misses ${missed({ ...large, degree: 4 })}`],
  ['IDONTWANT saves', () => versions.map((each) => rounded(each, 'traffic')).join(' to ')],
  ['IDONTWANT saves', () => versions.map((each) => rounded(each, 'duplicates', 1)).join(' to ')],
  ['IDONTWANT saves', () => versions.map(missed).join(' to ')],
  ...versions.map((each) => ['IDONTWANT saves', () => seconds(measureOf(slot(each), 'time95'))] as const),
  ['Even with', () => [128, 512, 1024, 2048, 8192].map(duplicatesAt).join(', ')],
  ...Object.values(compared).map((value) => ['Even with', () => value] as const),
  ['Before the deadline', () => ['downlink', 'uplink'].map(homeUtilization).join(', ')],
  [
    'Before the deadline',
    () => [huge, { ...huge, homeDownload: 100 }, { ...huge, homeUpload: 50 }].map(missed).join(', '),
  ],
  ['Three beliefs', () => `3.5 s: ${missed(late)}`],
  ['Three beliefs', () => `80%: ${missed(large)}, 90%: ${missed(mostlyHomes)}`],
])

test.each([late, huge])('the views draw one late validator for each missed vote with %o', (values) => {
  const run = { recording: { data: { history: historyOf(values) } }, parameter: () => 300 } as unknown as BeatRun
  expect(`${readyTimes(run).filter((time) => time > 4000).length}%`).toBe(missed(values))
})

test('the typical home staker receives fewer copies with IDONTWANT', () => {
  expect(versions.map((values) => typicalCopies(historyOf(values)).length)).toEqual([11, 7])
})

test('duplicates grow with the block size, even when they outlast the slot', () => {
  expect(measureOf(slot(huge), 'duplicates')).toBeGreaterThan(measureOf(slot(large), 'duplicates'))
})
