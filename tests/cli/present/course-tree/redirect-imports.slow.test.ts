import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { courseFiles } from '../../../../cli/present/course-tree/course-files.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { movedFiles, movedPath } from '../../../../course/modules/moved-files.ts'
import { addModuleRoot } from '../../support/module-root.ts'

test.each([
  ['slides.md', 'peerlab/slides/theme/components/Quiz.vue', 'peerlab/ui/votes/Quiz.vue'],
  ['slides.md', '@/theme/keys.ts#region', '../../ui/page/keys.ts#region'],
  ['views/index.ts', 'peerlab/slides/theme/views/view', 'peerlab/ui/views/view.ts'],
  ['views/index.ts', '../../theme/views/use-size.js', '../../../ui/page/use-size.ts'],
  ['components/A.vue', '../../read/parts/Figure.vue?raw', '../../../apps/book/chapter/parts/Figure.vue?raw'],
  ['a.css', '../../node_modules/peerlab/slides/theme/styles/palette.css', '../../ui/styles/palette.css'],
  ['a.ts', 'peerlab/ui/dashboard/plot.ts', 'peerlab/ui/compat/dashboard/plot.ts'],
  ['a.ts', '../theme/dashboard/plot.ts', '../../ui/compat/dashboard/plot.ts'],
  ['a.ts', '../03-gossip/views/strings', '../theme/compat/03-gossip/views/strings.ts'],
  ['a.ts', '@peerlab/ui/player', '@peerlab/ui/player'],
  ['a.ts', '../theme/strings.ts', '../theme/strings.ts'],
  ['a.ts', '../theme/views/typo.ts', '../theme/views/typo.ts'],
])("in a module's %s, %s becomes %s", (file, before, after) => {
  addModuleRoot({ 'slides/ring/slides.md': '# Ring', [`slides/ring/${file}`]: `import '${before}'` })
  expect(String(courseFiles().get(`slides/ring/${file}`))).toContain(`import '${after}'`)
})

test("redirects the imports in the copy of a module's layout that Slidev loads", () => {
  addModuleRoot({ 'slides/ring/slides.md': '# Ring', 'slides/ring/layouts/wide.vue': 'peerlab/slides/theme/keys.ts' })
  expect(String(courseFiles().get('slides/layouts/wide.vue'))).toBe('peerlab/ui/page/keys.ts')
})

test("leaves an import of the module's own file alone, even if Peerlab once had that path", () => {
  addModuleRoot({ 'slides/phone/slides.md': "import './strings'", 'slides/phone/strings.ts': '' })
  expect(String(courseFiles().get('slides/phone/slides.md'))).toContain("import './strings'")
})

test('every moved file exists at its new path', () => {
  expect([...movedFiles.keys()].filter((path) => !existsSync(join(projectRoot, movedPath(path)!)))).toEqual([])
})
