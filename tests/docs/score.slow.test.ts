/** Runs `peerlab score` on the guide's configuration, and compares the reports with the guide's. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { call } from '../cli/support/peerlab.ts'
import { blockUnder } from './support/manual.ts'
import { createTempDir } from '../support/temp-dir.ts'

const page = 'docs/gossipsub-scoring.md'
const config = blockUnder(page, 'Write the file', 'json')

test.each([
  { heading: 'Read the report', args: ['config.json'] },
  { heading: 'Compare two configurations', args: ['config.json', 'new.json', '--no-simulation'] },
])('the output under "$heading" is what the command prints', async ({ heading, args }) => {
  const cwd = createTempDir()
  writeFileSync(join(cwd, 'config.json'), config)
  writeFileSync(join(cwd, 'new.json'), config.replace('DeliveriesThreshold": 10', 'DeliveriesThreshold": 1.5'))
  const { stdout } = await call(['score', ...args], { cwd })
  for (const excerpt of blockUnder(page, heading, 'text').split('  …\n')) expect(stdout).toContain(excerpt)
})
