/** Tests how `peerlab start` prepares a deck that has its own design. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { deckWarnings } from '../../../../cli/present/start/deck-warnings.ts'
import { ownDesignDecks } from '../../../../cli/present/start/own-design.ts'
import { scenarioList } from '../../../../cli/present/start/scenario-list.ts'
import { addModuleRoot } from '../../support/module-root.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const folder = createTempDir()

function writeFile(path: string, text = ''): string {
  const file = join(folder, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  return file
}

test("a deck can use any module's scenarios, and the first module takes precedence if two scenarios share a name", () => {
  for (const path of ['package/scenarios/relays.ts', 'mine/scenarios/relays.ts', 'mine/scenarios/ring.ts'])
    writeFile(path)
  const from = join(folder, 'mine', 'node_modules', 'addon')
  const list = scenarioList(
    ['package', 'mine', 'empty'].map((name) => join(folder, name)),
    from,
  )
  const files = Object.fromEntries(
    Array.from(
      list.matchAll(/"(.+)": \(\) => import\("(.+)"\)/g),
      ([, name, path]) => [name!, join(from, path!)] as const,
    ),
  )
  expect(files).toEqual({
    relays: join(folder, 'package', 'scenarios', 'relays.ts'),
    ring: join(folder, 'mine', 'scenarios', 'ring.ts'),
  })
  expect(Object.values(files).every(existsSync)).toBe(true)
})

test.each([
  ['theme: default\naddons: [slidev-addon-peerlab]', '<Demo scenario="gossip" />', []],
  ['theme: default', 'Text', []],
  ['theme: default', '<Demo scenario="gossip" />', ['addons: [slidev-addon-peerlab]']],
  ['theme: ../theme', 'Text', ['No theme found in ../theme']],
  ['theme: ./own', 'Text', []],
])('a deck with front matter %j and slide %j gets the warnings %j', (frontMatter, slide, warnings) => {
  writeFile('deck/own/package.json')
  const problems = deckWarnings(writeFile('deck/slides.md', `---\n${frontMatter}\n---\n\n# Title\n\n${slide}\n`))
  expect(problems).toEqual(warnings.map((part) => expect.stringContaining(part)))
})

test.each([
  ['theme: seriph', '<Demo scenario="gossip" />', {}, true],
  ['addons: [slidev-addon-peerlab, tldraw]', 'Text', {}, true],
  ['theme: default', 'Text', { 'slides/ring/style.css': '' }, true],
  ['theme: seriph', '<Quiz />', { 'slides/ring/components/Quiz.vue': '' }, true],
  ['theme: seriph', '<Quiz />', {}, false],
  ['theme: default\naddons: [slidev-addon-peerlab]', '<Demo scenario="gossip" />', {}, false],
  ['title: Ring', 'Text', { 'slides/ring/style.css': '' }, false],
])(
  'a deck with front matter %j, slide %j, and the files %j keeps its own design: %s',
  (frontMatter, slide, files, keeps) => {
    addModuleRoot({ ...files, 'slides/ring/slides.md': `---\n${frontMatter}\n---\n\n${slide}\n` })
    expect(ownDesignDecks().map(({ id }) => id)).toEqual(keeps ? ['ring'] : [])
  },
)
