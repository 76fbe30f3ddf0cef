/** Checks the sweep commands, output, and example files in docs/experiments.md. */
import { engineVersion, Run } from '@peerlab/engine'
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { namesIn } from '../../shared/list-files.ts'
import { resultOf } from '../../cli/simulate/run/run-result.ts'
import { finishedLine } from '../../cli/simulate/sweep/record.ts'
import { call } from '../cli/support/peerlab.ts'
import { createTempDir } from '../support/temp-dir.ts'

const docs = resolve(import.meta.dirname, '..', '..', 'docs')
const examples = join(docs, 'examples')
const read = (name: string): string => readFileSync(join(docs, name), 'utf8')

// The YAML parser is a dependency of Slidev's parser.
const modules = createRequire(createRequire(import.meta.url).resolve('@slidev/parser'))
const { parseAllDocuments } = modules('yaml') as typeof import('yaml')

let dir: string

beforeAll(() => {
  dir = createTempDir()
  const lines = [2, 3].map((fanout) => {
    const run = new Run({ scenario: 'gossip', seed: 1, parameters: { fanout } })
    run.finish()
    return finishedLine(resultOf(run))
  })
  writeFileSync(join(dir, 'input.jsonl'), `${lines.join('\n')}\n`)
})

/** The fields that these tests read from a GitHub workflow or a Kubernetes resource. */
interface Document {
  readonly kind: string
  readonly metadata: { readonly name: string }
  readonly spec: object
  readonly jobs: { readonly run: { readonly strategy: { readonly matrix: { readonly shard: readonly number[] } } } }
}

function documentsOf(name: string): Document[] {
  return parseAllDocuments(read(name)).map((document) => {
    expect(document.errors).toEqual([])
    expect(document.warnings).toEqual([])
    return document.toJS() as Document
  })
}

/** Recursively collects every string in a document. */
function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : []
}

/** Extracts the `peerlab sweep` commands from a shell script, joining continued lines. */
function commandsIn(text: string): string[] {
  const lines = text.replace(/\\\n\s*/g, '').replace(/node \S*cli\/bin\/peerlab\.js/g, 'npx peerlab')
  return [...lines.matchAll(/^(?:exec )?(npx peerlab sweep .+)$/gm)].map(([, command]) => command!)
}

/** The values that each scheduler would substitute for shard 2 of 5. */
const variables: readonly (readonly [written: string, value: string])[] = [
  ['${{ matrix.shard }}', '2'],
  ['$((JOB_COMPLETION_INDEX + 1))', '2'],
  ['$SLURM_ARRAY_TASK_ID', '2'],
  ['$SLURM_CPUS_PER_TASK', '8'],
]

function toArgs(command: string): string[] {
  const expanded = variables.reduce((text, [written, value]) => text.replaceAll(written, value), command)
  expect(expanded).not.toMatch(/[$`]/)
  return expanded
    .replace(/^npx peerlab /, '')
    .replaceAll('"', '')
    .split(/\s+/)
}

const page = read('experiments.md')

const commands = [
  ...[...page.matchAll(/^```sh\n([^]*?)^```/gm)].flatMap(([, block]) => commandsIn(block!)),
  ...commandsIn(read('examples/sweep-slurm.sh')),
  ...stringsIn(documentsOf('examples/sweep-github-actions.yml')).flatMap(commandsIn),
  ...stringsIn(documentsOf('examples/sweep-kubernetes.yaml')).flatMap(commandsIn),
]

describe('the sweep docs', () => {
  it('the sweep docs include merge and shard commands', () => {
    expect(commands.filter((command) => command.includes('sweep merge')).length).toBeGreaterThanOrEqual(4)
    expect(commands.filter((command) => command.includes('--shard')).length).toBeGreaterThanOrEqual(5)
  })

  it.each(commands)('the sweep docs contain a valid command: %s', async (command) => {
    const words = toArgs(command)
    const isMerge = words[1] === 'merge'
    const args = isMerge ? words.map((word) => (word.endsWith('.jsonl') ? 'input.jsonl' : toLocalPath(word))) : words
    const { code, stderr } = await call(isMerge ? args : [...args, '--dry-run'], { cwd: dir })
    expect({ code, stderr }).toMatchObject({ code: 0, stderr: expect.not.stringContaining('Error') })
    if (isMerge && words.includes('--plot')) expect(existsSync(join(dir, 'sweep.svg'))).toBe(true)
  })

  it('the sweep docs show the output that the commands really print', async () => {
    const [sweep, merge] = commands.map(toArgs)
    await call(sweep!, { cwd: dir })
    const { stdout } = await call(merge!, { cwd: dir })
    const blocks = [...page.matchAll(/^```(\w*)\n([^]*?)^```$/gm)].flatMap(([, language, block]) =>
      language === '' ? [block!.trimEnd()] : [],
    )
    expect(stdout).toContain(blocks[0]!.replace(/(?<=engine )\S+/, engineVersion))
    const documented = JSON.parse(/^```json\n(.*)\n```/m.exec(read('../cli/simulate/README.md'))![1]!) as object
    const lines = readFileSync(join(dir, 'sweep.jsonl'), 'utf8').trimEnd().split('\n')
    expect(lines.map((line) => JSON.parse(line) as object)).toContainEqual(
      expect.objectContaining({ ...documented, ...abbreviatedFields, version: engineVersion }),
    )
  })

  it('the sweep examples start as many shards as their --shard options specify', () => {
    const [workflow] = documentsOf('examples/sweep-github-actions.yml')
    expect(workflow!.jobs.run.strategy.matrix.shard).toEqual([1, 2, 3, 4, 5])
    expect(stringsIn(workflow).join()).toContain('--shard ${{ matrix.shard }}/5 ')
    const sweep = documentsOf('examples/sweep-kubernetes.yaml').find(
      ({ metadata, kind }) => kind === 'Job' && metadata.name === 'sweep',
    )
    expect(sweep!.spec).toMatchObject({ completionMode: 'Indexed', completions: 5, parallelism: 5 })
    expect(stringsIn(sweep).join()).toContain('--shard "$((JOB_COMPLETION_INDEX + 1))/5" ')
    expect(read('examples/sweep-slurm.sh')).toContain('#SBATCH --array=1-5\n')
  })

  it.skipIf(process.platform === 'win32')('the sweep docs include a Slurm script with valid Bash syntax', () => {
    execFileSync('bash', ['-n', join(examples, 'sweep-slurm.sh')])
  })

  it('the sweep docs link to every example file, and only to files that exist', () => {
    const linked = [...read('examples/README.md').matchAll(/\]\((\w[^)]+)\)/g)].map(([, name]) => name!)
    expect(namesIn(examples)).toEqual(expect.arrayContaining(linked))
    for (const name of namesIn(examples)) {
      if (/^(?:sweep|class)-/.test(name)) expect(linked).toContain(name)
    }
  })
})

/** The docs abbreviate these fields. */
const abbreviatedFields = { parameters: expect.any(Object), measures: expect.any(Object) }

/** Turns an example's absolute output path into a relative one. */
function toLocalPath(word: string): string {
  return word.replace(/^\/results\//, '')
}
