/** Tests `class new` and the autograder exports with modules that would give away their solutions. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type * as Handout from '../../../../cli/class/handout/handout.ts'
import type * as Files from '../../../../cli/labs/workspace/module-files.ts'
import type * as Manifests from '../../../../cli/grading/lab/manifest.ts'
import type * as Init from '../../../../cli/setup/init/init-module.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { writeFiles } from '../../support/class.ts'
import { terminal } from '../../support/terminal.ts'
import { inWorkspace, runCli, workspace } from '../../support/workspace.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const { prepareHandout } = await inWorkspace<typeof Handout>('class/handout/handout.ts')
const { moduleFiles } = await inWorkspace<typeof Files>('labs/workspace/module-files.ts')
const { checkShownSolutions } = await inWorkspace('class/handout/shown-solutions.ts')
const { findManifest } = await inWorkspace<typeof Manifests>('grading/lab/manifest.ts')
const { initModule } = await inWorkspace<typeof Init>('setup/init/init-module.ts')

const selection = { includesSlides: true, includesSolutions: false }
const read = (path: string): string => readFileSync(join(workspace, path), 'utf8')
const edit = (path: string, from: string | RegExp, to: string): void =>
  writeFileSync(join(workspace, path), read(path).replace(from, to))
const handOut = () => prepareHandout([findManifest('relays')], selection)

/** Gives the scenario a protocol of its own, which solves the lab although its text differs from the solution's. */
function useSeparateProtocol(): void {
  const protocol = read('solutions/relays/relay.ts')
    .replace(/^ *\/\/ student:.*\n/gm, '')
    .replaceAll('latestByAuthor', 'newest')
    .replaceAll('subscribers', 'readers')
    .replace(/\bmessage\b/g, 'received')
  writeFiles(workspace, { 'protocols/relays.ts': protocol })
  edit('scenarios/relays.ts', 'solutions/relays/relay.ts', 'protocols/relays.ts')
}

beforeEach(() => {
  mkdirSync(workspace)
  initModule(terminal(), workspace, 'relays')
})
afterEach(() => rmSync(workspace, { recursive: true }))

it('gives students a new module with the starter in place of its solution', () => {
  const { files, checks, notes } = handOut()
  expect(notes).toEqual([])
  expect(files.get('scenarios/relays.ts')).toContain("from '../placeholders/relays/placeholder.ts'")
  expect([...files.values(), ...checks.values()].join()).not.toMatch(/#latestByAuthor|solutions\/relays/)
})

it("copies a lab's test file and the files that it refers to, but no other modules, tests, or known-wrong solutions", () => {
  initModule(terminal(), workspace, 'later')
  writeFiles(workspace, {
    'lib/used.ts': '',
    'protocols/unused.ts': '',
    'scenarios/shown.ts': "import '../lib/used'",
    'slides/relays/a.test.ts': '',
    'slides/relays/more.md':
      '<Demo scenario="shown" />\n<<< @/../../solutions/relays/relay.ts\n[a](../../solutions/relays/mistakes.ts)',
  })
  const files = moduleFiles([findManifest('relays')], selection)
  expect([...files.keys()].filter((path) => !/^(?:labs|slides)\/relays\/(?!.*test)/.test(path)).sort()).toEqual([
    'labs/relays/relay.test.ts',
    'labs/relays/vitest.config.mts',
    'lib/used.ts',
    'placeholders/relays/placeholder.ts',
    'scenarios/relays.ts',
    'scenarios/shown.ts',
  ])
  expect(files.get('slides/relays/more.md')).toContain('<<< ../../placeholders/relays/placeholder.ts')
})

it("refuses a slide that shows the solution of a lab that students don't have yet", () => {
  initModule(terminal(), workspace, 'later')
  const listing = read('solutions/later/relay.ts').replace(/.*student:.*/g, '')
  writeFiles(workspace, { 'slides/relays/notes.md': `\`\`\`ts\n${listing}\`\`\`` })
  expect(handOut).toThrow('slides/relays/notes.md: 100% of later')
})

it("bundles the workspace's packages into the checks", () => {
  writeFiles(workspace, { 'node_modules/extra/index.js': 'globalThis.fromExtra = 1' })
  edit('scenarios/relays.ts', /^/, "import 'extra'\n")
  expect(handOut().checks.get('relays')).toContain('fromExtra')
})

it('refuses a starter that is out of date', () => {
  edit('solutions/relays/relay.ts', 'Collects', 'Gathers')
  expect(handOut).toThrow('labs/relays/relay.ts is out of date')
})

it('refuses a starter that is the solution', async () => {
  edit('solutions/relays/relay.ts', /.*student:.*/g, '')
  cpSync(join(workspace, 'solutions/relays/relay.ts'), join(workspace, 'labs/relays/relay.ts'))
  await runCli('module starter relays')
  expect(handOut).toThrow('labs/relays/relay.ts: Relay passes pass-on, once, bad-input')
})

it('refuses checks that only pass if other nodes run the solution', () => {
  edit('scenarios/relays.ts', 'lab?.({}) ?? new Relay(host)', 'new Relay(host)')
  expect(handOut).toThrow('a correct solution of relays fails pass-on')
})

it("writes nothing if a module's protocol solves its lab, although the text differs from the solution", async () => {
  useSeparateProtocol()
  const dir = createTempDir()
  process.chdir(dir)
  const { code, err } = await runCli('class new students --key key --labs relays')
  const written = readdirSync(dir)
  expect({ code, written }).toEqual({ code: 1, written: [] })
  expect(err).toMatch(/protocols\/relays\.ts: Relay passes[^]*--allow-solutions/)
})

it.each([
  ['', { code: 1, isWritten: false }],
  [' --allow-solutions', { code: 0, isWritten: true }],
])(
  'exports an autograder in which students can read a solution only if that is allowed ("%s")',
  async (flag, result) => {
    useSeparateProtocol()
    process.chdir(workspace)
    const { code } = await runCli(`export classroom50 relays --out grader${flag}`).finally(() =>
      process.chdir(projectRoot),
    )
    expect({ code, isWritten: existsSync(join(workspace, 'grader')) }).toEqual(result)
  },
)

it('accepts a module with a separate protocol once that protocol has markers', () => {
  useSeparateProtocol()
  edit('protocols/relays.ts', /(onMessage.*\n)([^]*)(?=^ {2}\}\n\})/m, '$1// student:begin\n$2// student:end\n')
  expect(handOut().files.get('protocols/relays.ts')).not.toContain('#readers')
})

it("copies the images and data that a lab's README links to, but no code or solutions", () => {
  const wanted = ['figures/b.svg', 'labs/relays/c.csv', 'labs/relays/img/a (1).png']
  const unwanted = ['labs/relays/attempt.ts', 'labs/relays/unused.png', 'solutions/relays/d.png']
  writeFiles(workspace, Object.fromEntries([...wanted, ...unwanted].map((path) => [path, 'x'])))
  const links =
    '![](img/a%20(1).png "A") <img src="../../figures/b.svg"> [](attempt.ts) ![](../../solutions/relays/d.png)'
  edit('labs/relays/README.md', /$/, `${links}\n\n[data]: ./c.csv`)
  const files = moduleFiles([findManifest('relays')], selection)
  expect([...wanted, ...unwanted].filter((path) => files.has(path))).toEqual(wanted)
})

it.each([
  ['slides.md', () => '<<< ../../solutions/relays/relay.ts#answer ts'],
  ['chapter.md', () => '<<< @/../../solutions/relays/relay.ts'],
  ['components/Code.vue', () => "import code from '../../../solutions/relays/relay.ts?raw'"],
  ['public/answer.txt', () => read('solutions/relays/relay.ts')],
])('warns before publishing a solution that %s shows', (file, content) => {
  writeFiles(workspace, { [`slides/relays/${file}`]: content() })
  expect(publishingWarning()).toContain(`  slides/relays/${file}`)
})

it('refuses to share a slide that shows a solution while the answers are withheld', () => {
  writeFiles(workspace, { 'slides/relays/slides.md': '<<< ../../solutions/relays/relay.ts' })
  expect(() => checkShownSolutions(terminal(), { isAllowed: false })).toThrow('  slides/relays/slides.md')
})

it("doesn't warn about a module whose demos run the solution, and whose slides show the starter", () => {
  edit('slides/relays/slides.md', /$/, '\n<<< ../../labs/relays/relay.ts\n<<< ../../scenarios/relays.ts')
  expect(publishingWarning()).toBe('')
})

function publishingWarning(): string {
  const context = terminal()
  checkShownSolutions(context, { isAllowed: true })
  return context.captured.err
}
