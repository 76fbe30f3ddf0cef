import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { entryPointsPlugin } from '../../../ui/build/entry-points-plugin.ts'

function compile(source: string): string {
  const { handler } = entryPointsPlugin().transform as { handler: (source: string, id: string) => { code: string } }
  return handler(source, `${join(projectRoot, 'slides', 'A.vue')}?vue&src=a/b`).code
}

test('imports each name from the file that defines it, without moving later lines', () => {
  expect(compile("import {\n  FigureNode as Peer,\n  world,\n} from '@peerlab/ui/components'\nrun()")).toBe(
    'import { default as Peer } from "./../ui/figures/FigureNode.vue";' +
      'import { world as world } from "./../ui/views/view.ts";\n\n\n\nrun()',
  )
})

test('loads nothing for an import that had only types', () => {
  expect(compile('import {} from "@peerlab/ui/components";import "@peerlab/ui/player";')).toBe('')
})

test.each([
  "import { ring, typo } from '@peerlab/ui/figures'",
  "import { ring } from '@peerlab/ui/typo'",
  "import * as figures from '@peerlab/ui/figures'",
  `const sample = "import { ring } from '@peerlab/ui/figures'"`,
])('leaves %s to the bundler', (source) => {
  expect(compile(source)).toBe(source)
})
