import { join } from 'node:path'
import { expect, test } from 'vitest'
import { moduleComponentsPlugin } from '../../../../slides/theme/plugins/module-components-plugin.ts'
import { addModuleRoot } from '../../../cli/support/module-root.ts'

test.each([
  ['its own component, if another module has one of the same name', 'b', 'Chart', 'b/components/Chart.vue'],
  ['its own component by its kebab-case name', 'b', 'big-quiz', 'b/components/BigQuiz.vue'],
  ["another module's component, if it has none", 'c', 'Chart', 'a/components/Chart.vue'],
  ["the theme's component instead of another module's", 'c', 'BigQuiz', '_resolveComponent("BigQuiz")'],
  ["the library's component instead of another module's", 'c', 'Demo', '_resolveComponent("Demo")'],
  ["its chapter's figure instead of another module's component", 'd', 'Chart', 'd/figures/Chart.vue'],
  ['its component, if its chapter has a figure of the same name', 'a', 'Chart', 'a/components/Chart.vue'],
])('a slide gets %s', (_name, module, component, expected) => {
  const files = ['a/components/Chart', 'b/components/Chart', 'b/components/BigQuiz', 'theme/components/BigQuiz']
  files.push('a/figures/Chart', 'd/figures/Chart')
  const paths = [...files.map((file) => `slides/${file}.vue`), 'slides/a/components/Demo.vue', 'ui/demo/Demo.vue']
  const slides = join(addModuleRoot(Object.fromEntries(paths.map((path) => [path, '']))), 'slides')
  const code = `_resolveComponent("${component}")`
  const id = join(slides, module, 'slides.md__slidev_1.md')
  expect(moduleComponentsPlugin(slides).transform(code, id) ?? code).toContain(expected)
})
