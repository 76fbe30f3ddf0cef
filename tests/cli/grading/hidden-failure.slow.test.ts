import { describe, expect, onTestFinished, test } from 'vitest'
import { summarizeReports } from '../../../cli/grading/formats/summary.ts'
import { Grader } from '../../../cli/grading/grader.ts'
import { hiddenFailure, type HiddenFacts } from '../../../cli/grading/hidden-failure.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { makeReport, type LabReport } from '../../../cli/grading/report.ts'
import { gradeFiles } from '../../../cli/labs/grade-submission.ts'
import { solutionText } from '../../../cli/labs/starter/solution-text.ts'

const messageFor = (facts: HiddenFacts): string => hiddenFailure('own', 'relay', 'failed', facts).message

test("shows a public test's title without its numbers", () => {
  const facts = { property: 'base58 costs 1,500.5 steps', publicProperties: ['base58 costs 60 steps'] }
  expect(messageFor(facts)).toMatch(/^property {2}base58 costs N steps$/m)
})

test('withholds a title that no public test has', () => {
  expect(messageFor({ property: 'Carol is paid', publicProperties: ['Bob is paid'] })).not.toContain('paid')
})

test("names an author's rule without its numbers", () => {
  expect(messageFor({ rule: 'own/port-37739' })).toMatch(/^rule +own\/port-N$/m)
})

test.each([true, false])('suggests the fuzzer only if the lab has one (%s)', (hasFuzzer) => {
  expect(messageFor({ hasFuzzer }).includes('npx peerlab lab fuzz own')).toBe(hasFuzzer)
})

test("a crash in every task's hidden test doesn't count as a load error, which costs no attempt", () => {
  const lab = findManifest('03-gossip')
  const verdicts = lab.tasks.map(({ id }) => hiddenFailure(lab.id, id, 'crashed', {}))
  const metadata = { output: '', isolation: { inForce: [], missing: [], doesNotHold: [] } }
  expect(summarizeReports([makeReport(lab, verdicts, metadata)]).loadError).toBeUndefined()
})

describe('two keys give the same report', () => {
  const lab = findManifest('03-gossip')
  const file = lab.files[0]!

  /** The two keys draw a TTL of 6 and of 7, which no public test of the task uses. */
  async function grade(misbehavior: string, keyByte: number): Promise<LabReport> {
    const grader = new Grader({ key: { bytes: new Uint8Array(16).fill(keyByte), id: 'key' }, concurrency: 1 })
    onTestFinished(() => grader.close())
    const text = `${solutionText(lab.id, file).replace(`export class ${lab.exports[0]}`, 'class Correct')}
      export class ${lab.exports[0]} extends Correct {
        constructor(host, options) {
          super(host, options)
          const secret = JSON.stringify(options)
          if (options.ttl === 6 || options.ttl === 7) { console.log(secret); ${misbehavior} }
        }
      }`
    const report = await gradeFiles(grader, lab, [{ path: file, text }], { tasks: ['ttl'], diagrams: true })
    return { ...report, tasks: report.tasks.map((task) => ({ ...task, seconds: 0 })), seconds: 0, gradedAt: '' }
  }

  test.each([
    ['breaks a rule', 'this.onMessage = () => {}', /^property .*\nrule .*\(gossip\/[^]*lab fuzz 03-gossip$/],
    ['throws its input', 'throw Object.assign(new Error(secret), { name: secret })', /code\/handler-throws/],
    ['imitates the step limit', "throw Object.assign(new Error(secret), { name: 'EndlessLoop' })", /code\//],
    ['never finishes', 'for (;;);', /code\/timeout/],
    ['exhausts its memory', 'for (const all = []; ; ) all.push(Array(1e6).fill(0.5))', /code\/resource-limit/],
  ])('for code that %s in a hidden test', async (_, misbehavior, message) => {
    const report = await grade(misbehavior, 2)
    expect(report.tasks.find(({ id }) => id === 'ttl')).toMatchObject({
      isHidden: true,
      message: expect.stringMatching(message),
    })
    expect(await grade(misbehavior, 4)).toEqual(report)
  })
})
