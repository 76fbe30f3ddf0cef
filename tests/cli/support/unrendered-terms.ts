/** Tests random terms with only the gradebooks, which are all that the properties read. It needs mock-outputs.ts. */
import { vi } from 'vitest'
import { randomTerms, renderedTermCount } from './random-term.ts'

// This mock has to be ready before any module that uses it loads.
await import('../../../cli/grading/lab/manifest.ts')
const { gradebookCsv } = await import('../../../cli/class/outputs/gradebook.ts')
const { renderReports } = await import('../../../cli/class/outputs/render-reports.ts')
const { termGradebookCsv } = await import('../../../cli/class/outputs/term-gradebook.ts')
const { testTerms } = await import('./term-tests.ts')

vi.mocked(renderReports).mockImplementation((_out, _stored, { term, assignments }) => [
  ['gradebook.csv', termGradebookCsv(term)],
  ...assignments.map(({ assignment, grades }) => [`${assignment.name}/gradebook.csv`, gradebookCsv(grades.all, [])]),
])

/** Each half is a file, so that two cores share the work. Set PEERLAB_PROPERTY_RUNS=4 to try 1,000 terms. */
export async function testUnrenderedTerms(half: 'even' | 'odd'): Promise<void> {
  const terms = (await randomTerms(250)).slice(renderedTermCount)
  testTerms(terms.filter(([number]) => number % 2 === (half === 'even' ? 0 : 1)))
}
