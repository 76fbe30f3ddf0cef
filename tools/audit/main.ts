/** Checks the lock file against npm's advisories, and fails on any that we haven't accepted. It needs no install. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { acceptedAdvisories } from './accepted-advisories.ts'
import { reviewAdvisories, type AuditReport } from './review-advisories.ts'

// npm exits with 1 both if it finds an advisory and if it fails, so only its output tells them apart.
const { stdout } = spawnSync('npm audit --json --package-lock-only', {
  cwd: join(import.meta.dirname, '..', '..'),
  encoding: 'utf8',
  shell: true,
  stdio: ['ignore', 'pipe', 'inherit'],
})
const today = new Date().toISOString().slice(0, 10)
const { failures, notes } = reviewAdvisories(JSON.parse(stdout || '{}') as AuditReport, acceptedAdvisories, today)

for (const note of notes) console.log(`Note: ${note}`)
for (const failure of failures) console.error(`Error: ${failure}`)
if (failures.length === 0) console.log('No advisory needs attention.')
else {
  console.error('To resolve an advisory, see "Dependencies" in SECURITY.md.')
  process.exitCode = 1
}
