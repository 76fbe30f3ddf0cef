/** Tests how Rust and Go work is found in submissions, using in-memory directories. */
import { expect, it } from 'vitest'
import { labSimilarity } from '../../../../cli/class/similarity/lab-similarity.ts'
import type { LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import { parseLooseFile } from '../../../../cli/class/submissions/loose-files.ts'
import { readLabSubmissions } from '../../../../cli/class/submissions/read-lab-submissions.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { compiledStarter } from '../../../../cli/grading/languages/index.ts'
import { submissionLimits } from '../../../../course/labs/submission/scan.ts'
import { gossip } from '../../support/class.ts'
import { fileOf, folderOf, range, type Tree } from '../../support/class-data.ts'

const read = async (tree: Tree): Promise<LabSubmission> =>
  (await readLabSubmissions({ name: 'ann', root: folderOf(tree) }, [gossip]))[0]!

const rust = 'export!(Gossip);'
const go = 'func init() {\n\tpeerlab.Export("Gossip", NewGossip)\n}'
const starters = {
  'gossip.ts': starterText(gossip, 'gossip.ts'),
  'rust/src/gossip.rs': compiledStarter(gossip, 'rust'),
  'go/gossip.go': compiledStarter(gossip, 'go'),
}
const buildOutput = Object.fromEntries(range(submissionLimits.entries).map((i) => [`target/${i}.rs`, '']))

it.each<[what: string, tree: Tree, result: string]>([
  ['a single Rust file', { 'gossip.rs': rust }, 'gossip.rs'],
  ['a renamed Go file', { 'Gossip (2).go.txt': go }, 'gossip.go'],
  ['a crate whose main file is lib.rs', { 'src/lib.rs': rust, 'src/seen/mod.rs': '' }, 'gossip.rs seen/mod.rs'],
  [
    'a crate that declares its node in a module',
    { 'rust/src/gossip.rs': rust, 'rust/src/node.rs': 'pub struct Gossip {}', 'rust/src/discovery.rs': '' },
    'discovery.rs gossip.rs node.rs',
  ],
  [
    'a Go package that declares its node in a newer file',
    { 'go/gossip.go': go, 'go/gossip_node.go': fileOf('', 'type Gossip struct {}', 1e6) },
    'gossip.go gossip_node.go',
  ],
  [
    'a Go package with numbered files',
    { 'go/gossip.go': go, 'go/part-1.go': 'type Hello struct {}', 'go/part-2.go': '' },
    'gossip.go part-1.go part-2.go',
  ],
  ['edited Go next to untouched starters', { ...starters, 'go/gossip.go': go }, 'gossip.go'],
  ['edited TypeScript next to untouched starters', { ...starters, 'gossip.ts': 'a' }, 'gossip.ts'],
  ['nothing but starters', starters, 'untouched'],
  ['two languages and a choice', { 'gossip.ts': 'a', 'go/gossip.go': go, 'language.txt': 'go\n' }, 'gossip.go'],
  ['two languages and no choice', { 'gossip.ts': 'a', 'go/gossip.go': go }, 'gossip.ts'],
  ["a project with Cargo's build output", { 'Cargo.toml': '', 'src/gossip.rs': rust, ...buildOutput }, 'gossip.rs'],
  ['a whole repository', { 'labs/03-gossip/go/gossip.go': go, 'sdk/starters/gossip.rs': rust }, 'gossip.go'],
  [
    'a Go file next to another lab, a test, an older copy, and a renamed helper',
    {
      'gossip (1).go': fileOf('', go, 1e6),
      'gossip.go': `${go} // older`,
      'kademlia.go': go.replace('Gossip', 'Kademlia'),
      'a_test.go': '',
      'seen-1.go': '',
    },
    'gossip.go seen.go',
  ],
])('collects the right files from %s', async (_, tree, result) => {
  const { files, missing } = await read(tree)
  expect(missing ?? files.map(({ path }) => path).join(' ')).toBe(result)
})

it.each(['Ann Ash_gossip.rs', 'gossip - Ann Ash.rs'])('keeps the language of the loose file %s', (name) => {
  expect(parseLooseFile(name, [gossip])).toMatchObject({ ownerName: 'Ann Ash', file: 'gossip.rs' })
})

it("doesn't report two students as similar for sharing the Rust starter", () => {
  const submissionOf = (submission: string): LabSubmission => ({
    submission,
    lab: gossip.id,
    files: [{ path: 'gossip.rs', text: `${starters['rust/src/gossip.rs']}\nfn ${submission}() {}` }],
  })
  expect(labSimilarity(gossip, ['ann', 'bob'].map(submissionOf)).pairs).toEqual([])
})
