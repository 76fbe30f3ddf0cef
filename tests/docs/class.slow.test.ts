/** Runs the commands in the class grading docs and the scheduler templates against a tiny class. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { archiveLimits } from '../../cli/grading/submission/entries.ts'
import { submissionLimits } from '../../cli/grading/submission/scan.ts'
import { gramTokens, windowGrams } from '../../cli/class/similarity/winnowing.ts'
import { formatNumber } from '../../cli/shared/format.ts'
import { writeFiles } from '../cli/support/class.ts'
import { call } from '../cli/support/peerlab.ts'

const docs = resolve(import.meta.dirname, '..', '..', 'docs')
const read = (name: string): string => readFileSync(join(docs, name), 'utf8')
const pages = ['class.md', 'gradebooks.md', 'experiments.md'].map(read).join('\n')

// The YAML parser is a dependency of Slidev's parser.
const modules = createRequire(createRequire(import.meta.url).resolve('@slidev/parser'))
const { parseAllDocuments, parseDocument } = modules('yaml') as typeof import('yaml')

let dir: string

beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), 'peerlab-class-docs-'))
  for (const name of ['submissions', 'class/submissions', 'trial']) {
    const text = 'export const nothing = 1'
    writeFiles(join(dir, name), { 'ann/gossip.ts': text, 'archive-1734/gossip.ts': text })
  }
  const [, roster] = /```csv\n([^]*?)```/.exec(pages)!
  for (const name of ['roster.csv', 'class/roster.csv']) writeFileSync(join(dir, name), roster!)
  writeFiles(join(dir, 'p2p-class'), { 'roster.csv': 'id\ns1042\n', 'talks.csv': 'id,grade\ns1042,17\n' })
})

afterAll(() => rmSync(dir, { recursive: true, force: true }))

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
function commandsIn(text: string): string[] {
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

describe('the class grading docs', () => {
  const commands = [...pages.matchAll(/^```sh\n([^]*?)^```/gm)].flatMap(([, block]) => commandsIn(block!))

  it('the commands succeed in order and write the documented files', async () => {
    expect(commands).toHaveLength(12)
    // The file from "class init" looks for the key in the home directory.
    for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, dir)
    for (const command of commands) await run(command)
    vi.unstubAllEnvs()
    const created = ['grades', 'p2p-course', 'peerlab.key', 'shard-1', 'shard-2', 'trial-grades']
    expect(readdirSync(dir)).toEqual(
      [...created, 'class', 'p2p-class', 'roster.csv', 'submissions', 'trial'].toSorted(),
    )
    const [, table = ''] = /^\| File \| Contents \|\n([^]*?)\n\n/m.exec(pages)!
    const files = [...table.matchAll(/^\| `([\w./-]+)` \|/gm)].map(([, name]) => name!.replace('/', ''))
    expect(files).toHaveLength(4)
    expect(readdirSync(join(dir, 'grades'))).toEqual(expect.arrayContaining([...files, 'regrade-03-gossip-cost.csv']))
  })

  it("the guide's class file works as printed", async () => {
    const [, text] = /```yaml\n([^]*?)```/.exec(read('class.md'))!
    writeFiles(join(dir, 'p2p-class'), { 'guide.yaml': text!.replace('~/', '../') })
    await run('npx peerlab class grade p2p-class/guide.yaml')
    expect(readFileSync(join(dir, 'p2p-class/grades/gradebook.csv'), 'utf8')).toContain('s1042,,,85,10,,,,85,')
  })

  it.each(['examples/class-github-actions.yml', 'examples/class-slurm.sh', 'examples/class-kubernetes.yaml'])(
    'the commands in %s grade and merge four shards',
    async (name) => {
      expect([...workflow.errors, ...workflow.warnings]).toEqual([])
      const text = scriptsOf(name)
      const [merge, ...others] = commandsIn(text).filter((command) => command.includes('class merge'))
      const [grade, ...more] = commandsIn(text).filter((command) => command.includes('class grade'))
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

  it('the solution contains the code that the trial run tells instructors to break', () => {
    const [, code] = /in `trial\/bob\/gossip.ts`, replace `([^`]+)`/.exec(pages)!
    expect(read('../solutions/03-gossip/gossip.ts').split(code!)).toHaveLength(2)
  })

  it('the documented limits match the ones that the code enforces', () => {
    const { files, entries, fileBytes, bytes, depth, archives } = submissionLimits
    const text = pages.replace(/\s+/g, ' ')
    for (const part of [
      `a file over ${fileBytes / 1024} KB, or more than ${bytes / 1024 ** 2} MB of code`,
      `more than ${files} code files, ${formatNumber(entries)} files and directories, ${depth} directory levels, or ${archives} archives`,
      `up to ${archiveLimits.bytes / 1024 ** 2} MB and ${formatNumber(archiveLimits.files)} files`,
      `${gramTokens}-token sequences and a window of ${windowGrams}`,
      `every match of ${gramTokens + windowGrams - 1} tokens`,
    ]) {
      expect(text).toContain(part)
    }
  })
})
