import { expect, test } from 'vitest'
import { finding, incomplete, note } from '../../../../cli/simulate/score/remark.ts'
import { decideVerdict, failureExitCode } from '../../../../cli/simulate/score/verdict.ts'

const harmless = note('scaled')
const accepted = { ...note('withholding'), accepted: 'Known.' }
const reports = {
  clean: { arithmetic: [harmless], simulation: [harmless] },
  accepted: { arithmetic: [accepted], simulation: [harmless] },
  incomplete: { arithmetic: [accepted], simulation: [harmless, incomplete('short-run')] },
  problems: { arithmetic: [finding('unscored')], simulation: [incomplete('short-run')] },
}

test.each(Object.entries(reports))('the most serious remark decides the verdict "%s"', (verdict, report) => {
  expect(decideVerdict(report)).toBe(verdict)
})

test('a finding from the simulation is a problem too', () => {
  expect(decideVerdict({ arithmetic: [], simulation: [finding('trial-slow')] })).toBe('problems')
})

test.each([
  ['clean', 'accepted', undefined],
  ['clean', 'incomplete', 3],
  ['incomplete', 'problems', 1],
  ['problems', 'clean', 1],
])('the verdicts "%s" and "%s" give the exit code %s', (first, second, code) => {
  expect(failureExitCode([reports[first], reports[second]])).toBe(code)
})
