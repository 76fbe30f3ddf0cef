/** Import this in `vi.hoisted()`, because Vitest only applies mocks to the imports of a file that it rewrites. */
import { vi } from 'vitest'

vi.doMock('../../../cli/class/outputs/render-pages.ts', () => ({ renderSummaryAndExams: () => new Map() }))

vi.doMock('../../../cli/class/outputs/render-reports.ts', () => ({ renderReports: vi.fn() }))

vi.doMock('../../../cli/class/outputs/return-paths.ts', () => ({ listArchives: () => [] }))

// Every command reads the manifests again, and a term has dozens of commands.
vi.doMock('../../../cli/grading/lab/manifest.ts', async (importOriginal) => {
  const original = await importOriginal()
  const manifests = original.readManifests()
  return {
    ...original,
    listLabIds: () => manifests.map(({ id }) => id),
    readManifests: () => [...manifests],
    readManifestsFor: (labs) => manifests.filter(({ id }) => labs.includes(id)),
    findManifest: (name) => manifests.find(({ id }) => id === name) ?? original.findManifest(name),
  }
})
