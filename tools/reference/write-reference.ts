/** `npm run docs:reference` rewrites the generated pages of the manual. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { listModules } from '../../cli/labs/course/list-modules.ts'
import { projectRoot } from '../../cli/shared/project.ts'

// A newly added scenario has to be in the registry before we load the engine.
listModules(projectRoot)
const { referencePages } = await import('./reference-pages.ts')

for (const [path, content] of Object.entries(referencePages())) {
  writeFileSync(join(projectRoot, path), content)
  console.log(`Wrote ${path}`)
}
