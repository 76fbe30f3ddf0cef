import { expect, test } from 'vitest'
import { checkTemplateImports } from '../../../tools/lint/template-imports.ts'
import { addModuleRoot } from '../../cli/support/module-root.ts'

const components = {
  'slides/01-a/components/RingChart.vue': '',
  'ui/demo/Demo.vue': '',
  'apps/book/chapter/parts/Figure.vue': '',
}

test.each([
  ['slides/02-b/slides.md', '<RingChart />', 'belongs to slides/01-a/'],
  ['slides/02-b/chapter.md', '<ring-chart />', 'belongs to slides/01-a/'],
  ['slides/02-b/views/A.vue', "import {\n  a,\n} from '../../01-a/a.ts'", 'belongs to slides/01-a/'],
  ['slides/02-b/slides.md', '<Figure />', 'ui ← slides ← apps'],
  ['apps/phone/A.vue', "const a = import('../book/a.ts')", 'belongs to apps/book/'],
  ['ui/votes/A.vue', '<Demo />', 'Imports in ui/ go one way'],
  ['ui/votes/A.vue', "import { useNav } from '@slidev/client'", 'ui/page/host.ts'],
  ['ui/styles/a.css', "@import '../../slides/theme/a.css';", 'ui ← slides ← apps'],
  ['slides/01-a/A.vue', "import Demo from '../../ui/demo/Demo.vue'", '@peerlab/ui/components'],
  ['ui/new/A.vue', "import { ref } from 'vue'", 'add its layer'],
])('in %s, rejects %s', (file, text, message) => {
  expect(checkTemplateImports(addModuleRoot({ ...components, [file]: text }))).toEqual([
    expect.stringContaining(message),
  ])
})

test("a chapter can use its module's components, the library's, and the book's", () => {
  const chapter = { 'slides/01-a/chapter.md': '<RingChart /> <Demo /> <Figure />' }
  expect(checkTemplateImports(addModuleRoot({ ...components, ...chapter }))).toEqual([])
})
