import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { findManifest, type Manifest } from '../../../../cli/grading/lab/manifest.ts'
import { blobId, starterText } from '../../../../cli/grading/lab/starter.ts'
import { compiledStarter, detectLanguage } from '../../../../cli/grading/languages/index.ts'
import { chooseWork, type PublicTests } from '../../../../cli/grading/submission/choose-work.ts'
import { scanSubmission } from '../../../../cli/grading/submission/entries.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { fileOf, folderOf, type Tree } from '../../support/class-data.ts'
import { gossip } from '../../support/class.ts'

/**
 * Stands in for the grader. A program passes everything if it says "@solved", and one task if it says "@begun". It passes
 * nothing if it says "@broken", or if it says "@needs X" and no file says "@provides X".
 */
const fakeTests: PublicTests = async (manifest, files) => {
  const { language, source } = detectLanguage(manifest, files)
  const program = new Set(
    language === 'go' ? source!.files : files.filter(({ path }) => path === (source?.main ?? manifest.files[0])),
  )
  for (const { path, text } of program) {
    for (const [, name] of text.matchAll(/(?:from ['"]\.\/|mod )([\w/]+)/g))
      for (const file of files) if (file.path === path.replace(/[^/.]+(?=\.\w+$)/, name!)) program.add(file)
  }
  const code = [...program].map(({ text }) => text).join('\n')
  const isComplete = [...code.matchAll(/@needs (\w+)/g)].every(([, name]) => code.includes(`@provides ${name}`))
  if (code.includes('@broken') || !isComplete) return []
  return manifest.tasks
    .map(({ id }) => id)
    .slice(0, code.includes('@solved') ? Infinity : Number(code.includes('@begun')))
}

const choose = async (tree: Tree, manifest = gossip, tests = fakeTests) =>
  chooseWork(await scanSubmission(folderOf(tree)), manifest, tests)

async function outcomeOf(tree: Tree, manifest = gossip): Promise<string> {
  const work = await choose(tree, manifest)
  if (work.missing !== undefined) return work.missing
  const { length } = await fakeTests(manifest, work.candidate.files)
  return length === manifest.tasks.length ? 'solved' : length > 0 ? 'begun' : 'zero'
}

const ts = (state: string): string => `export class Gossip {} // @${state}`
const rs = (state: string): string => `peerlab::export!(Gossip); // @${state}`
const go = (state: string): string => `func init() {\n\tpeerlab.Export("Gossip", New) // @${state}\n}\nvar a Seen`
const starters = {
  ts: starterText(gossip, 'gossip.ts'),
  rs: compiledStarter(gossip, 'rust'),
  go: compiledStarter(gossip, 'go'),
}

it('keeps the grade or asks when a correct submission is moved, renamed, zipped, or given extra files', async () => {
  const solutions: (readonly [extension: string, main: string, helpers: Record<string, string>])[] = [
    ['ts', ts('solved'), {}],
    ['ts', `import { a } from './seen'\n${ts('solved @needs seen')}`, { 'seen.ts': '// @provides seen' }],
    ['rs', `mod seen;\n${rs('solved @needs seen')}`, { 'seen.rs': '// @provides seen' }],
    ['go', go('solved @needs seen'), { 'seen.go': 'type Seen int // @provides seen' }],
  ]
  const dir = fc.constantFrom(
    '',
    'src/',
    'old/',
    'lab3/',
    'lab4/',
    'labs/03-gossip/',
    'solutions/',
    'a/b/rust/src/',
    'go/',
  )
  const stem = fc.constantFrom('gossip', 'gossip (1)', 'Copy of gossip', 'gossip_final', 'main', 'lib', 'Übung 3')
  const extra = fc.constantFrom(
    ...Object.entries(starters).flatMap(([extension, text]) => [
      [extension, text],
      [extension, `${text}\nconst touched = 1`],
    ]),
    ...Object.entries({ ts, rs, go }).flatMap(([extension, code]) => [
      [extension, code('begun')],
      [extension, code('broken')],
    ]),
    ...['ts', 'rs', 'go', 'js', 'json', 'txt', 'pdf', 'zip', 'rar'].map((extension) => [extension, '@broken']),
  )
  const extras = fc.array(fc.tuple(dir, stem, extra, fc.constantFrom(0, 1e9)), { maxLength: 6 })
  const outcomes: string[] = []
  const property = fc.property(
    fc.constantFrom(...solutions),
    dir,
    stem,
    fc.boolean(),
    extras,
    async ([extension, main, helpers], workDir, workStem, isZipped, added) => {
      const files = Object.entries({ ...helpers, [`${workStem}.${extension}`]: main })
      const work = Object.fromEntries(files.map(([name, text]) => [workDir + name, Buffer.from(text)]))
      const others = added.map(([path, name, [type, text], time]) => [
        `${path}${name}.${type}`,
        fileOf('', text!, time),
      ])
      const upload = isZipped ? { 'work.zip': zipSync(work, { mtime: 1e12 }) } : work
      outcomes.push(await outcomeOf({ ...(Object.fromEntries(others) as Tree), ...upload }))
      expect(['solved', 'unclear']).toContain(outcomes.at(-1))
    },
  )
  await fc.assert(property, cases(150))
  expect(outcomes.filter((outcome) => outcome === 'unclear').length).toBeLessThan(outcomes.length / 10)
})

it.each<[what: string, outcome: string, tree: Tree]>([
  ['a reformatted starter', 'untouched', { 'gossip.ts': starters.ts.replace(/from '(.*)'/, 'from "$1";') }],
  [
    'a crate with a lib.rs',
    'solved',
    { 'src/lib.rs': 'mod gossip; // @provides root', 'src/gossip.rs': rs('solved @needs root') },
  ],
  [
    'an unused Go method that is broken',
    'solved',
    { 'gossip.go': go('solved'), 'idea.go': 'func (g *Gossip) idea( // @broken' },
  ],
  ["another lab's crate", 'absent', { 'src/lib.rs': 'export!(Hello);' }],
  [
    'a Go package that exports from main.go',
    'solved',
    { 'main.go': go('needs node'), 'gossip.go': 'type Seen int // @solved @provides node' },
  ],
  [
    'two versions of a Go helper',
    'solved',
    { 'gossip.go': go('solved'), 'a.go': 'type Seen int // @broken', 'b.go': 'type Seen int' },
  ],
  [
    'two versions of a TypeScript helper',
    'solved',
    { 'gossip.ts': "export * from './node'", 'node.ts': '', 'node (1).ts': '// @solved' },
  ],
  [
    'a file that imports the starter',
    'solved',
    {
      'gossip.ts': `${starters.ts}// @provides types`,
      'mine.ts': `import { a } from './gossip'\n${ts('solved @needs types')}`,
    },
  ],
  ['JavaScript next to a TypeScript draft', 'solved', { 'gossip.ts': ts('begun'), 'gossip.js': ts('solved') }],
  [
    "a draft's own language.txt",
    'solved',
    { 'gossip.ts': ts('solved'), 'old/gossip.go': go('begun'), 'old/language.txt': 'go' },
  ],
  ['a student repository without work', 'untouched', { 'labs/03-gossip/gossip.ts': starters.ts, 'peerlab.tgz': '' }],
  [
    'the reference solution in a copy of a module',
    'begun',
    { 'labs/a/gossip.ts': ts('begun'), 'solutions/a/gossip.ts': ts('solved'), 'solutions/a/mistakes.ts': '' },
  ],
])('a submission with %s is "%s"', async (_, outcome, tree) => {
  expect(await outcomeOf(tree)).toBe(outcome)
})

it.each(Object.entries(starters))(
  'asks about a renamed .%s file whose export is renamed too',
  async (extension, text) => {
    const tree = { 'gossip.ts': ts(''), [`mine.${extension}`]: text.replace(/\bGossip\b/g, 'Mine') }
    expect(await outcomeOf(tree)).toBe('unclear')
  },
)

it('asks about work in a language that the lab does not support', async () => {
  expect(await outcomeOf({ 'nat.go': 'peerlab.Export("HolePunch"' }, findManifest('07-nat'))).toBe('unclear')
})

it('runs no tests if the other candidates are copies or starters', async () => {
  const tree = { 'gossip.ts': ts('begun'), 'copy/mine.ts': ts('begun'), 'gossip.go': starters.go }
  expect(await choose(tree, gossip, () => Promise.reject(new Error('ran')))).not.toHaveProperty('error')
})

describe('a lab with two files', () => {
  const untouched = { 'sync.ts': `import { a } from './filter'\n${ts('')}`, 'filter.ts': 'export class Filter {}' }
  const starter = Object.fromEntries(Object.entries(untouched).map(([name, text]) => [name, blobId(text)]))
  const lab: Manifest = { ...gossip, files: Object.keys(untouched), starter }
  const solved = 'export class Filter { a } // @solved'

  it.each(['filter.ts', 'filter (1).ts', 'mine/filter.ts', 'bloom.ts'])(
    'grades work that is only in %s',
    async (path) => {
      expect(await outcomeOf({ ...untouched, [path]: solved }, lab)).toBe('solved')
    },
  )

  it('is untouched if both files are starters', async () => {
    expect(await outcomeOf(untouched, lab)).toBe('untouched')
  })

  it('asks if only the second file was submitted', async () => {
    expect(await outcomeOf({ 'filter.ts': solved }, lab)).toBe('unclear')
  })
})

it.each([
  ["'b'", 'unclear'],
  ['guess()', 'unclear'],
  ['"a"', 'solved'],
  ["''", 'solved'],
])('an incident lab that answers \'a\' in one version and %s in another is "%s"', async (answer, outcome) => {
  const lab = findManifest('16a-late-blocks')
  const answering = (cause: string): string => starterText(lab, lab.files[0]!).replace("cause: ''", `cause: ${cause}`)
  const tree = { 'one.ts': `${answering("'a'")}// @solved`, 'two.ts': `${answering(answer)}let draft` }
  expect(await outcomeOf(tree, lab)).toBe(outcome)
})
