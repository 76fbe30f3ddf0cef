/** Runs the commands in the class grading docs and the scheduler templates against a tiny class. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { copyDirectory } from '../../shared/copy-directory.ts'
import { textFile } from '../../cli/class/platforms/package-files.ts'
import { createZip } from '../../cli/class/platforms/write-package.ts'
import { writeFiles } from '../cli/support/class.ts'
import { call } from '../cli/support/peerlab.ts'
import { blocksIn, blockUnder, commandsIn, peerlabArguments } from './support/manual.ts'
import { createTempDir } from '../support/temp-dir.ts'

const docs = resolve(import.meta.dirname, '..', '..', 'docs')
const read = (name: string): string => readFileSync(join(docs, name), 'utf8')
const guide = 'docs/class.md'
const reference = 'docs/gradebooks.md'
const classFile = blockUnder(guide, 'Describe the class', 'yaml')
const talks = blockUnder(guide, 'Add your own grades', 'csv')
const unsolved = 'export const nothing = 1'

// The YAML parser is a dependency of Slidev's parser.
const modules = createRequire(createRequire(import.meta.url).resolve('@slidev/parser'))
const { parseAllDocuments, parseDocument } = modules('yaml') as typeof import('yaml')

let dir: string

beforeAll(() => {
  dir = createTempDir()
  for (const name of ['submissions', 'class/submissions']) {
    writeFiles(join(dir, name), { 's1042/gossip.ts': unsolved, 's1043/gossip.ts': unsolved })
  }
  const times = 'id,handed_in\ns1042,2026-11-30T17:58+01:00\ns1043,2026-11-30T17:58+01:00\n'
  writeFiles(dir, { 'roster.csv': times, 'class/roster.csv': times })
})

interface Workflow {
  readonly jobs: { readonly [name: string]: { readonly steps: readonly { readonly run?: string }[] } }
}

interface KubernetesObject {
  readonly spec: {
    readonly template?: { readonly spec: { readonly containers: readonly { readonly args: readonly string[] }[] } }
  }
}

const workflow = parseDocument(read('examples/class-github-actions.yml'))

/** Extracts the shell scripts from an example file. */
function scriptsOf(name: string): string {
  if (name.endsWith('.sh')) return read(name)
  if (name.endsWith('.yml')) {
    const steps = Object.values((workflow.toJS() as Workflow).jobs).flatMap((job) => job.steps)
    return steps.map(({ run: command = '' }) => command).join('\n')
  }
  const jobs = parseAllDocuments(read(name)).map((document) => {
    expect([...document.errors, ...document.warnings]).toEqual([])
    return document.toJS() as KubernetesObject
  })
  const args = jobs.flatMap(({ spec }) => spec.template?.spec.containers.flatMap((container) => container.args) ?? [])
  return args.join('\n')
}

/** Extracts the `peerlab class` commands from a shell script, joining continued lines. */
function classCommandsIn(text: string): string[] {
  const lines = text.replace(/\\\n\s*/g, '').replace(/node \S*cli\/bin\/peerlab\.js/g, 'npx peerlab')
  return [...lines.matchAll(/^(?:#\s+|exec )?(npx peerlab class .+)$/gm)].map(([, command]) => command!)
}

/** Expands the scheduler's variables and splits the command into arguments. */
function toArgs(command: string, shard: number): string[] {
  const text = command
    .replaceAll('${{ matrix.shard }}', String(shard))
    .replaceAll('$SLURM_ARRAY_TASK_ID', String(shard))
    .replaceAll('$SLURM_CPUS_PER_TASK', '2')
    .replaceAll('$((JOB_COMPLETION_INDEX + 1))', String(shard))
    .replaceAll('/key/', '')
    .replaceAll('$RUNNER_TEMP/', '')
    .replaceAll('~/', '')
  expect(text).not.toMatch(/[$`~]/)
  const words = text.replace(/^npx peerlab /, '').matchAll(/"([^"]*)"|\S+/g)
  return [...words].map(([word, quoted]) => quoted ?? word)
}

async function run(command: string, shard = 1): Promise<void> {
  const args = toArgs(command, shard)
  // Each shard would derive the same exam questions again, which is most of the time that it takes.
  if (args.includes('--shard')) args.push('--no-oral-exams')
  const { code, stderr } = await call(args, { cwd: dir })
  expect({ command, shard, code, stderr: code === 0 ? '' : stderr }).toEqual({ command, shard, code: 0, stderr: '' })
}

/** Runs a page's Peerlab commands in order, and copies the directories that it tells the reader to. */
async function runPage(
  page: string,
  cwd: string,
  afterEach: (args: readonly string[]) => void = () => {},
): Promise<void> {
  for (const typed of blocksIn(page, 'sh').flatMap(({ text }) => commandsIn(text))) {
    const words = typed.map((word) => word.replace(/^~/, () => dir))
    // The backup goes to another disk, which is outside this test's directory.
    const isCopy = words[0] === 'cp' && words[1] === '-a' && words[3]!.startsWith(dir)
    if (isCopy) copyDirectory(words[2]!, words[3]!, { preserveTimestamps: true })
    const args = peerlabArguments(words)
    if (args === undefined) continue
    const { code, stdout, stderr } = await call(args, { cwd })
    expect(code, `${words.join(' ')}\n${stdout}${stderr}`).toBe(0)
    afterEach(args)
  }
}

describe('the class grading docs', () => {
  it('the commands succeed in order and write the documented files', async () => {
    // The class file looks for the key in the home directory.
    for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, dir)
    onTestFinished(() => void vi.unstubAllEnvs())
    const classDir = join(dir, 'p2p-class')
    // `npx peerlab` only works in the clone, so every page runs there.
    const clone = join(dir, 'clone')
    writeFiles(join(clone, 'trial'), {
      'roster.csv': blockUnder(guide, 'Try it without a class', 'csv'),
      'class.yaml': blockUnder(guide, 'Try it without a class', 'yaml'),
      'submissions/ada/gossip.ts': unsolved,
    })
    await runPage(guide, clone, ([, command]) => {
      if (command !== 'init') return
      writeFiles(classDir, {
        'class.yaml': classFile,
        'roster.csv': 'Student,ID,SIS User ID,SIS Login ID,Section\n"Ash, Ann",7,s1042,ann,A\n',
        'talks.csv': talks,
        'downloads/week-3.csv': blockUnder(guide, 'Record the submission times', 'csv'),
      })
      const download = createZip(new Map([['s1042/gossip.ts', textFile(unsolved)]]))
      writeFileSync(join(classDir, 'downloads/week-3.zip'), download)
    })
    await runPage(reference, clone)
    await runPage('docs/exams.md', clone)

    const tree = blockUnder(reference, 'The results directory', 'text')
    const listed = (indent: number): string[] =>
      Array.from(tree.matchAll(new RegExp(`^ {${indent}}((?:\\S+, )?\\S+)`, 'gm')), ([, names]) =>
        names!.split(', '),
      ).flat()
    const files = [...listed(2), ...listed(4).map((name) => `week-3/${name}`), 'regrade-03-gossip-cost.csv']
    expect(files).toHaveLength(16)
    expect(files.filter((name) => !existsSync(join(classDir, 'grades', name)))).toEqual([])
  })

  it.each(['examples/class-github-actions.yml', 'examples/class-slurm.sh', 'examples/class-kubernetes.yaml'])(
    'the commands in %s grade and merge four shards',
    async (name) => {
      expect([...workflow.errors, ...workflow.warnings]).toEqual([])
      const text = scriptsOf(name)
      const [merge, ...others] = classCommandsIn(text).filter((command) => command.includes('class merge'))
      const [grade, ...more] = classCommandsIn(text).filter((command) => command.includes('class grade'))
      expect(others).toEqual([])
      expect(more).toEqual([])
      for (const leftover of ['shard-1', 'shard-2', 'shard-3', 'shard-4', 'marks']) {
        rmSync(join(dir, leftover), { recursive: true, force: true })
      }
      writeFileSync(join(dir, 'peerlab.key'), '0123456789abcdef0123456789abcdef')
      for (const shard of [1, 2, 3, 4]) await run(grade!, shard)
      await run(merge!)
      expect(readdirSync(join(dir, 'marks'))).toContain('gradebook.csv')
    },
  )
})
