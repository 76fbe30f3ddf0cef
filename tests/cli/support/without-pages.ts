/** Makes grading a class several times faster, for an isolated test that only reads the term's grades and uploads. */
import { vi } from 'vitest'
import { termGradebookCsv } from '../../../cli/class/outputs/term-gradebook.ts'

vi.mock('../../../cli/class/outputs/render-pages.ts', () => ({ renderSummaryAndExams: () => new Map() }))

vi.mock('../../../cli/class/outputs/render-reports.ts', () => ({
  renderReports: (_out, _stored, { term }) => [['gradebook.csv', termGradebookCsv(term)]],
}))

vi.mock('../../../cli/grading/lab/manifest.ts', async (importOriginal) => {
  const original = await importOriginal<typeof import('../../../cli/grading/lab/manifest.ts')>()
  const manifests = original.readManifests()
  return {
    ...original,
    readManifests: () => manifests,
    readManifestsFor: (labs) => manifests.filter(({ id }) => labs.includes(id)),
    findManifest: (name) => manifests.find(({ id }) => id === name) ?? original.findManifest(name),
  }
})
