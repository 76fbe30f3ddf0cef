import { expect, test } from 'vitest'
import { reviewAdvisories } from '../../../tools/audit/review-advisories.ts'

const advisory = (name, range) => ({ name, range, severity: 'high', title: 'Crash', url: 'https://example.org/1' })
const accepted = [{ name: 'dht', range: '<2', until: '2027-02-01', reason: 'It only listens on loopback.' }]
const report = (...via) => ({ vulnerabilities: { app: { via: ['dht'] }, dht: { via } } })

test('an accepted advisory passes through its last day, and fails on the next', () => {
  const review = (today) => reviewAdvisories(report(advisory('dht', '<2')), accepted, today)
  expect(review('2027-02-01')).toEqual({ failures: [], notes: [expect.stringContaining('only listens on loopback')] })
  expect(review('2027-02-02')).toEqual({ failures: [expect.stringContaining('ended on 2027-02-01')], notes: [] })
})

test('an acceptance covers neither another advisory for its package nor another package', () => {
  const found = report(advisory('dht', '<2'), advisory('dht', '<3'), advisory('ws', '<2'))
  const { failures } = reviewAdvisories(found, accepted, '2027-01-01')
  expect(failures).toEqual([expect.stringMatching(/^dht <3 \(high\)/), expect.stringMatching(/^ws <2 \(high\)/)])
})

test('an acceptance covers each spelling of its range, but no range that ends elsewhere', () => {
  const same = ['<1.4.10', '<=1.4.9', '>=1.0.0 <1.4.10', '>= 1.0.0, <= 1.4.9', '1.0.0 - 1.4.9']
  const others = ['<=1.4.10', '<1.4.9', '<2.4.10', '>=1.4.10', '*']
  const acceptances = [{ ...accepted[0], range: '<1.4.10' }]
  const review = (range) => reviewAdvisories(report(advisory('dht', range)), acceptances, '2027-01-01')
  expect([...same, ...others].filter((range) => review(range).failures.length === 0)).toEqual(same)
})

test("an acceptance that's no longer needed is pointed out, without failing", () => {
  const review = reviewAdvisories({ vulnerabilities: {} }, accepted, '2027-01-01')
  expect(review).toEqual({ failures: [], notes: ["dht <2 is accepted, but npm doesn't report it."] })
})

test("an audit that didn't run fails, rather than counting as clean", () => {
  const { failures } = reviewAdvisories({ message: '503 Service Unavailable' }, [], '2027-01-01')
  expect(failures).toEqual(["The audit didn't run: 503 Service Unavailable"])
})
