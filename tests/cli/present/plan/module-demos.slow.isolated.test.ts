import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadPresentation } from '../../../../cli/present/plan/presentation.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { writeFiles } from '../../support/class.ts'
import { addModuleRoot } from '../../support/module-root.ts'

/** The engine keeps a scenario once it's loaded, so each test names its own. */
function load(id: string, step: string, props = '') {
  const root = addModuleRoot({
    'slides/other/slides.md': '# Other',
    'slides/outage/slides.md': `# Outage\n\n<Demo scenario="${id}" />`,
    'ours.md': `# Ours\n\n<Demo scenario="${id}" ${props} />`,
    'plan.yaml': `agenda: [{slides: ours.md}, {${step}}]`,
  })
  copyDirectory(join(projectRoot, 'docs/examples/incident'), root)
  const source = readFileSync(join(root, 'scenarios/slow-replies.ts'), 'utf8')
  writeFiles(root, { [`scenarios/${id}.ts`]: source.replace("id: 'slow-replies'", `id: '${id}'`) })
  return loadPresentation(undefined, join(root, 'plan.yaml'))
}

test("a demo of a module's scenario says which module the plan has to include", async () => {
  await expect(load('absent', 'module: other')).rejects.toMatchObject({
    fix: expect.stringMatching(/- module: outage$/),
  })
})

test("a demo of a module's scenario has its parameters checked", async () => {
  await expect(load('checked', 'module: outage', ':set="{ typo: 1 }"')).rejects.toThrow(/ours\.md:3: .*typo/)
})

test('an own slide plays the scenario of a module that the plan includes', async () => {
  expect((await load('played', 'module: outage')).slides[2].own.component.props).toEqual({ scenario: 'played' })
})
