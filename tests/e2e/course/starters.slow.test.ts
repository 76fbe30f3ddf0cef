import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { blobId } from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'

// A student's copy holds solved labs, and its tests must still pass: only what is committed for all has to be unsolved.
test.runIf(process.env['CI'] !== undefined)('the lab files that are committed are the starters', () => {
  for (const { id, files, starter } of readManifests()) {
    for (const file of files) {
      const committed = execFileSync('git', ['show', `HEAD:labs/${id}/${file}`], { cwd: projectRoot, encoding: 'utf8' })
      expect(blobId(committed), `labs/${id}/${file}`).toBe(starter[file])
    }
  }
})
