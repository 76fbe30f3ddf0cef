/** Tests how a module from a package or the workspace becomes part of the course. */
import { writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { adaptDeck } from '../../../../cli/present/course-tree/adapt-deck.ts'
import { assertScenariosLoad } from '../../../../cli/present/course-tree/check-scenarios.ts'
import { courseFiles } from '../../../../cli/present/course-tree/course-files.ts'
import { digestOfFiles } from '../../../../cli/present/course-tree/course-tree.ts'
import { resolvePresentation } from '../../../../cli/present/plan/presentation.ts'
import { listSlides } from '../../../../cli/present/plan/show-plan.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { addModuleRoot } from '../../support/module-root.ts'
import { terminal } from '../../support/terminal.ts'

const deck = { 'slides/ring/slides.md': '# Why a ring?\n\n---\nminutes: 4\n---\n\n# It heals\n' }

/** Adds the manual's example of an incident, whose hints are in its manifest, with a deck. */
function addExampleModule(): string {
  const root = addModuleRoot({ 'slides/slow-replies/slides.md': '# Slow replies\n\nWhy is the server slow?\n' })
  copyDirectory(join(projectRoot, 'docs/examples/incident'), root)
  return root
}

describe("the course's sources", () => {
  test('include the deck, scenario, protocol, and lab of a module, but not its solution', () => {
    addExampleModule()
    const files = courseFiles()
    expect([...files.keys()].filter((path) => /^\w+\/slow-replies\b/.test(path)).sort()).toEqual([
      'labs/slow-replies/README.md',
      'labs/slow-replies/contract/index.ts',
      'labs/slow-replies/manifest-with-hints.json',
      'labs/slow-replies/manifest.json',
      'labs/slow-replies/server.ts',
      'protocols/slow-replies.ts',
      'scenarios/slow-replies.ts',
      'slides/slow-replies/slides.md',
    ])
    expect(String(files.get('labs/slow-replies/manifest.json'))).not.toContain('"hints"')
    expect(String(files.get('slides/course.md'))).toMatch(/src: \.\/slow-replies\/slides\.md\n---\n\n---\nid: agenda/)
    expect(String(files.get('slides/module-list.ts'))).toMatch(/id: 'slow-replies'.*"Slow replies"/)
    expect(String(files.get('course/modules/scenario-list.ts'))).toContain("'../../scenarios/slow-replies.ts'")
  })

  test('include the files that a module imports indirectly, and no other files of its root', () => {
    addModuleRoot({
      ...deck,
      'slides/ring/components/Ring.vue': "import { size } from '../../../lib/size'",
      'lib/size.ts': "export * from './base.ts'",
      'lib/base.ts': '',
      'lib/exam.ts': '',
    })
    expect([...courseFiles().keys()].filter((path) => path.startsWith('lib/'))).toEqual(['lib/size.ts', 'lib/base.ts'])
  })

  test("get a new digest when a module's file changes, but not when an unrelated file does", () => {
    const root = addModuleRoot(deck)
    const digests = ['notes.md', 'slides/ring/slides.md'].reduce(
      (found, file) => (writeFileSync(join(root, file), '# Changed'), [...found, digestOfFiles(courseFiles())]),
      [digestOfFiles(courseFiles())],
    )
    expect(digests.map((digest) => digest === digests[0])).toEqual([true, true, false])
  })

  test("include every file that Peerlab's web apps import", () => {
    const files = courseFiles()
    const missing = [...files]
      .filter(([path]) => /^(?:apps(?!\/embed\/addon)|slides|ui|course|recording)\/.*\.(?:ts|vue)$/.test(path))
      .flatMap(([path, bytes]) =>
        Array.from(
          String(bytes).matchAll(/^(?:import|(?:import|export|\})[^'\n]* from) '(\.[^'?]+)[^']*'$/gm),
          ([, each]) => posix.join(path, '..', each!),
        ),
      )
      .filter((path) => !files.has(path))
    expect(missing).toEqual([])
  })

  test('are rejected if two modules need different files at the same path', () => {
    for (const name of ['a', 'b'])
      addModuleRoot({ [`scenarios/${name}.ts`]: "import '../protocols/util.ts'", 'protocols/util.ts': `// ${name}` })
    expect(courseFiles).toThrow(/protocols.util\.ts conflicts with .*protocols.util\.ts/)
  })

  test.each(['course', 'theme'])('are rejected if a module is named "%s"', (id) => {
    addModuleRoot({ [`slides/${id}/slides.md`]: '# Mine' })
    expect(courseFiles).toThrow(`A module can't be named "${id}"`)
  })

  test("keep the built-in deck if an author's module has the same name", () => {
    addModuleRoot({ 'slides/03-gossip/slides.md': '# Mine' })
    expect(String(courseFiles().get('slides/03-gossip/slides.md'))).toContain('title: Gossip')
  })
})

test('a scenario that throws while it loads stops the build with its file name', async () => {
  addModuleRoot({ 'scenarios/helper.ts': 'export {}', 'scenarios/ring.ts': 'export default defineScenario({})' })
  await expect(assertScenariosLoad()).rejects.toThrow(/ring\.ts threw an error while loading/)
})

describe('adaptDeck()', () => {
  test.each([
    ['no headmatter', '# Ring\n'],
    ['empty headmatter', '---\n---\n# Ring\n'],
    ['its own theme and CRLF line endings', '---\r\n# A comment\r\ntheme: seriph\r\naddons: [a]\r\n---\r\n# Ring\r\n'],
  ])('gives a deck with %s the course theme and a cover', (_name, text) => {
    const adapted = adaptDeck('ring', text)
    expect(adapted).toMatch(/theme: \.\.\/theme\nmodule: ring\n[^]*layout: cover\n[^]*---\n# Ring\n$/)
    expect(adapted).not.toContain('addons')
  })

  test("ignores a deck's request for Slidev's editor, which would save to our copy", () => {
    expect(adaptDeck('ring', '---\neditor: true\n---\n# Ring\n')).toBe(adaptDeck('ring', '# Ring\n'))
  })

  test('names the line of a YAML error', () => {
    expect(() => adaptDeck('ring', '---\ninfo: a\ntitle: Rings: a tour\n---\n')).toThrow('slides/ring/slides.md:3:')
  })
})

describe("presenting an author's module", () => {
  test('its slides take a minute each unless they say otherwise', () => {
    addModuleRoot(deck)
    const context = terminal()
    listSlides(context, 'ring')
    expect(context.captured.out).toMatch(/^ring \(5 min\)\n.*why-a-ring +1 min.*\n.*it-heals +4 min/)
  })

  test('a plan can include its slides and its lab', () => {
    const root = addExampleModule()
    writeFileSync(
      join(root, 'plan.yaml'),
      'agenda:\n  - module: slow-replies\n  - lab: slow-replies\n  - module: gossip\n',
    )
    const { slides, added } = resolvePresentation(undefined, join(root, 'plan.yaml'))
    expect(slides.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['slow-replies/slow-replies', 'lab/slow-replies', '03-gossip/cover']),
    )
    expect(added).toEqual(['slow-replies'])
  })

  test("a built-in deck or plan needs no build, even if an author's deck is broken", () => {
    addModuleRoot({ 'slides/ring/slides.md': '---\nsrc: ./missing.md\n---\n' })
    expect([resolvePresentation('gossip', undefined).added, resolvePresentation(undefined, 'half-day').added]).toEqual([
      [],
      [],
    ])
    expect(() => resolvePresentation('ring', undefined)).toThrow('includes "./missing.md", which doesn\'t exist')
  })
})
