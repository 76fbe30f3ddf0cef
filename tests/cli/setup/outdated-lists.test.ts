import { describe, expect, test } from 'vitest'
import { findOutdatedLists } from '../../../cli/setup/outdated-lists.ts'
import { dirWith, filesOf, writeFiles } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

describe('findOutdatedLists', () => {
  const slide = (id: string): string => `---\nsrc: ./${id}/slides.md\n---\n`
  const imports = (...pairs: readonly string[]): string =>
    pairs.map((pair) => pair.replace(/(.*) (.*)/, "import { $1 } from './$2'\n")).join('')

  test('adds each new protocol, scenario, and deck once, and keeps the decks in directory order', () => {
    const root = dirWith({
      'engine/protocols/index.ts': "export * from './old.ts'\n",
      'engine/protocols/old.ts': 'export class Old implements Protocol {}',
      'engine/protocols/ring.ts': '// A ring.\nexport class Ring<M> extends Base implements Protocol<M> {}',
      'engine/protocols/helper.ts': '// export class Helper implements Protocol {}',
      'engine/protocols/notes.md': 'export class Notes implements Protocol {}',
      'engine/scenarios/registry.ts': 'const known = [\n  old,\n]\n',
      'engine/scenarios/race/index.ts': 'export const race = defineScenario({',
      'engine/scenarios/17-election/vote.ts': 'export const vote = defineScenario({',
      'engine/scenarios/shared/world.ts': '',
      'slides/course.md': `# Cover\n\n${slide('1')}\n${slide('removed')}\n# End\n`,
      'slides/own/slides.md': '# Not built in',
      'course/modules/scenario-list.ts': '',
      ...Object.fromEntries(
        ['1', '2', '3'].flatMap((id) => ['slides.md', 'index.ts'].map((file) => [`slides/${id}/${file}`, ''])),
      ),
    })
    const before = filesOf(root)
    const lists = Object.fromEntries(findOutdatedLists(root))
    expect(filesOf(root)).toEqual(before)
    expect(lists).toEqual({
      'engine/protocols/index.ts': "export * from './old.ts'\nexport * from './ring.ts'\n",
      'engine/scenarios/registry.ts': `${imports('race race/index.ts', 'vote 17-election/vote.ts')}const known = [\n  old,\n  vote,\n  race,\n]\n`,
      'slides/module-list.ts': expect.stringMatching(/'\.\/1\/index\.ts'[^]*id: '1'[^]*id: '2'[^]*id: '3'/),
      'slides/course.md': `# Cover\n\n${['1', '2', '3'].map(slide).join('\n')}\n# End\n`,
      'course/modules/scenario-list.ts': expect.stringContaining('= {}'),
    })
    writeFiles(root, lists)
    expect(findOutdatedLists(root).size).toBe(0)
  })

  test('finds nothing in a directory that has no lists', () => {
    expect(findOutdatedLists(createTempDir()).size).toBe(0)
  })
})
