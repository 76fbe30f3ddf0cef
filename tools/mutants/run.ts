/**
 * Changes the source in small ways, one at a time, and says which changes no test notices. In a copy: nothing happens to the
 * project. For the files and folders that are named, or the files that a change touches: `npm run test:mutants [-- engine/core …]`.
 * `--sample 40 --seed 7` tries only so many changes of them, or of everything; `--minutes 9` ends in time.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { copyProject } from '../../tests/support/copy-project.ts'
import { changedFiles, sourcesIn, testsFor } from './choose-files.ts'
import { plantMutants, type Mutant } from './mutants.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { sample: { type: 'string' }, seed: { type: 'string', default: '1' }, minutes: { type: 'string' } },
})

const until = values.minutes === undefined ? Infinity : Date.now() + Number(values.minutes) * 60_000

/** For whoever typed the command. */
function refuse(problem: string): never {
  console.error(`Error: ${problem}`)
  process.exit(2)
}

for (const text of [values.sample ?? '1', values.seed, values.minutes ?? '1']) {
  if (!/^[1-9]\d{0,8}$/.test(text))
    refuse(`"${text}" must be a whole number from 1, for --sample, --seed and --minutes.`)
}
const files =
  positionals.length > 0 ? positionals.flatMap(named) : values.sample === undefined ? changedFiles() : sourcesIn('.')
if (files.length === 0) refuse('The change has no source file: name one, or use --sample 40.')

function named(place: string): readonly string[] {
  const found = sourcesIn(place)
  if (found.length > 0) return found
  return refuse(
    `${place} is not there, no test is for it, or a changed one could do harm: name a file or folder of engine, stage, cli, ` +
      'recording, course or slides.',
  )
}

const copy = mkdtempSync(join(tmpdir(), 'peerlab-mutants-'))
try {
  // Some tests ask git for the files of the project: the copy has a repository of its own, and takes over no changes.
  execFileSync('git', ['clone', '--quiet', '--shared', '--no-checkout', join(import.meta.dirname, '..', '..'), copy])
  execFileSync('git', ['reset', '--quiet'], { cwd: copy })
  copyProject(copy)
  const sample = values.sample === undefined ? undefined : { count: Number(values.sample), seed: Number(values.seed) }
  const mutants = await plantMutants(copy, files, sample)
  const results = tryAll(mutants)
  const missed = mutants.filter(({ id }) => results.get(id) === 'missed')
  for (const { file, line, source, replacement } of missed) {
    console.log(`${file}:${line}\n- ${source}\n+ ${replacement}\n`)
  }
  const judged = mutants.filter(({ id }) => results.has(id))
  for (const [folder, own] of Map.groupBy(judged, ({ file }) => dirname(file).split('/').slice(0, 2).join('/'))) {
    const count = (wanted: Result): number => own.filter(({ id }) => results.get(id) === wanted).length
    const share = `${Math.round((100 * count('noticed')) / own.length)} %`
    const open = count('open') === 0 ? '' : ` at least: the time was over for ${count('open')} others`
    console.log(`${folder}: ${count('noticed')} of ${own.length} changes noticed, ${share}${open}`)
  }
  const leftOut = mutants.length - judged.length
  if (leftOut > 0)
    console.log(`${leftOut} more were left out: they act while a module loads, or their test cannot be repeated.`)
} finally {
  rmSync(copy, { recursive: true, force: true })
}

/** `open`: nothing has noticed it yet, and not all of its tests were asked. */
type Result = 'noticed' | 'missed' | 'open'

/**
 * By the ids of changes. Left out are those that only count while a module loads, or in a test that fails when it runs again:
 * each would take a process of its own.
 */
function tryAll(mutants: readonly Mutant[]): ReadonlyMap<string, Result> {
  const testsOf = new Map([...new Set(mutants.map(({ file }) => file))].map((file) => [file, testsFor(file)]))
  // Those that say most of their file come first: they notice most, and a change that is noticed is done.
  const ranked = [...testsOf.values()].flatMap((tests) => tests.map((test, rank) => ({ test, rank })))
  const tests = [...new Set(ranked.toSorted((a, b) => a.rank - b.rank).map(({ test }) => test))]
  const [asked, log, reached] = ['asked.json', 'said.jsonl', 'reached'].map((name) => join(copy, name)) as [
    string,
    string,
    string,
  ]
  writeFileSync(log, '')
  const env = {
    ...{ PEERLAB_MUTANT_TESTS: tests.join('\n'), PEERLAB_MUTANTS: asked, PEERLAB_MUTANTS_LOG: log },
    ...{ PEERLAB_MUTANTS_REACHED: reached, PEERLAB_MUTANTS_UNTIL: String(until) },
  }
  const endless = new Set<string>()
  let said: readonly { readonly what: string; readonly id: string; readonly test: string }[] = []
  const left = ({ id, file }: Mutant): readonly string[] => {
    const asked = new Set(said.flatMap((each) => (each.what === 'asked' && each.id === id ? [each.test] : [])))
    return testsOf.get(file)!.filter((test) => !asked.has(test))
  }
  const having = (what: string): Set<string> => new Set(said.flatMap((each) => (each.what === what ? [each.id] : [])))
  for (let isEnded = false; !isEnded;) {
    const done = new Set([...having('noticed'), ...endless])
    const open = mutants.filter(({ id }) => !done.has(id)).map((mutant) => [mutant.id, left(mutant)])
    writeFileSync(asked, JSON.stringify(Object.fromEntries(open)))
    const command = [join('node_modules', 'vitest', 'vitest.mjs'), 'run', '--config', 'tools/mutants/vitest.config.ts']
    const { status, stdout } = spawnSync(process.execPath, command, {
      cwd: copy,
      encoding: 'utf8',
      env: { ...process.env, ...env },
    })
    const lines = readFileSync(log, 'utf8').split('\n').filter(Boolean)
    said = lines.map((line) => JSON.parse(line) as (typeof said)[number])
    // What it tried last had no end, and somebody would notice that.
    const last = said.at(-1)
    isEnded = last?.what !== 'trying' || endless.has(last.id)
    if (!isEnded) endless.add(last!.id)
    else if (status !== 0 && having('failing').size === 0 && Date.now() < until) console.error(stdout.slice(-2000))
  }
  const failing = new Set(said.flatMap(({ what, id, test }) => (what === 'failing' ? [`${test}: ${id}`] : [])))
  if (failing.size > 0) console.error(`These tests fail without any change:\n${[...failing].join('\n')}\n`)
  const [noticed, survived] = [new Set([...having('noticed'), ...endless]), having('survived')]
  const leftOut = new Set([...having('loading'), ...having('unrepeatable')])
  const isOver = Date.now() > until
  const resultOf = (mutant: Mutant): Result | undefined => {
    if (noticed.has(mutant.id)) return 'noticed'
    if (isOver && left(mutant).length > 0) return 'open'
    return survived.has(mutant.id) || !leftOut.has(mutant.id) ? 'missed' : undefined
  }
  return new Map(
    mutants.flatMap((mutant) => {
      const result = resultOf(mutant)
      return result === undefined ? [] : [[mutant.id, result] as const]
    }),
  )
}
