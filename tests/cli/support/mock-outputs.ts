/** Import this in `vi.hoisted()`, because Vitest only applies mocks to the imports of a file that it rewrites. */
import fs from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { vi } from 'vitest'

// No term has a power failure, and waiting for the disk would take a fifth of the time.
const { exec } = DatabaseSync.prototype
DatabaseSync.prototype.exec = function (sql) {
  exec.call(this, sql.replace('synchronous = FULL', 'synchronous = OFF'))
}
fs.fsyncSync = () => undefined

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
