import { it, vi } from 'vitest'
import { termGradebookCsv } from '../../../../cli/class/outputs/term-gradebook.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { checkTerm } from '../../support/edited-term.ts'
import { randomTerm } from '../../support/random-term.ts'

// The property reads only grades and uploads, and most of a run would go to rendering pages.
vi.mock('../../../../cli/class/outputs/render-pages.ts', () => ({ renderSummaryAndExams: () => new Map() }))

vi.mock('../../../../cli/class/outputs/render-reports.ts', () => ({
  renderReports: (_out, _stored, { term }) => [['gradebook.csv', termGradebookCsv(term)]],
}))

// After a change to how a term is built, set PEERLAB_PROPERTY_RUNS=4 to try 1,000 terms.
it("gives a fresh class's grades in random terms, or leaves them empty and asks", async () => {
  await fc.assert(fc.asyncProperty(randomTerm, checkTerm), { ...cases(250), endOnFailure: true })
}, 3_600_000)
