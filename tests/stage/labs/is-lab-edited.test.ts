import { appendFileSync, cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, inject, test } from 'vitest'
import { isLabEdited } from '../../../stage/labs/is-lab-edited.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test('a lab counts as edited once its main file differs from the starter', () => {
  const workspace = createTempDir()
  const folder = join(workspace, 'labs/03-gossip')
  for (const file of ['manifest.json', 'gossip.ts'])
    cpSync(join(inject('starterWorkspace'), 'labs/03-gossip', file), join(folder, file))
  expect(isLabEdited(workspace, '03-gossip')).toBe(false)
  appendFileSync(join(folder, 'gossip.ts'), 'export const mine = 1\n')
  expect(isLabEdited(workspace, '03-gossip')).toBe(true)
})
