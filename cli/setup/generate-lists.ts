/** Updates a clone's lists of protocols, scenarios, and modules. In a class repository, it's all of `npm run generate`. */
import { join } from 'node:path'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { projectRoot } from '../shared/project.ts'
import { findOutdatedLists } from './outdated-lists.ts'

for (const [path, text] of findOutdatedLists(projectRoot)) {
  writeAtomically(join(projectRoot, path), text)
  console.log(`Wrote ${path}`)
}
