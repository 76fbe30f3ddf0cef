/** Small changes to the source, each behind a switch: all of them are in one copy of the project, and one at a time is active. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deriveStream } from '@peerlab/engine'
import { Instrumenter } from '@stryker-mutator/instrumenter'

/** A small change to one place. */
export interface Mutant {
  readonly id: string
  readonly file: string
  /** From 1. */
  readonly line: number
  /** What the source says there, and what the change says in its place. */
  readonly source: string
  readonly replacement: string
}

/** So many changes, drawn with a seed. */
export interface Sample {
  readonly count: number
  readonly seed: number
}

/** Called by Stryker: only what goes wrong is worth a line. */
const quiet = (): void => {}
const logger = {
  ...{ trace: quiet, debug: quiet, info: quiet, warn: console.warn, error: console.error, fatal: console.error },
  ...{ isTraceEnabled: () => false, isDebugEnabled: () => false, isInfoEnabled: () => false },
  ...{ isWarnEnabled: () => true, isErrorEnabled: () => true, isFatalEnabled: () => true },
}

/**
 * Writes the changed files into the copy at `root`. With `sample`, only so many of all changes, drawn with the seed: a switch
 * costs time wherever it stands.
 */
export async function plantMutants(
  root: string,
  files: readonly string[],
  sample: Sample | undefined,
): Promise<readonly Mutant[]> {
  const texts = new Map(files.map((name) => [name, readFileSync(join(root, name), 'utf8')]))
  const shares = sample && drawnFiles(texts, sample)
  const sources = [...texts].flatMap(([name, content]) =>
    shares?.has(name) === false ? [] : [{ name, mutate: true, content }],
  )
  // What a text says is for its readers to judge.
  const options = { plugins: null, excludedMutations: ['StringLiteral'], ignorers: [] }
  const planted = await new Instrumenter(logger).instrument(sources, options)
  const counting = planted.mutants.filter(({ status }) => status !== 'Ignored')
  const all = counting.map(({ id, fileName, location: { start, end }, replacement }) => {
    const lines = texts
      .get(fileName)!
      .split('\n')
      .slice(start.line, end.line + 1)
    lines[lines.length - 1] = lines.at(-1)!.slice(0, end.column)
    return { id, file: fileName, line: start.line + 1, source: lines.join('\n').slice(start.column), replacement }
  })
  const chosen = [...Map.groupBy(all, ({ file }) => file)].flatMap(([file, own]) =>
    shares === undefined ? own : deriveStream(sample!.seed, 'mutants', file).sample(own, shares.get(file)!),
  )
  const ids = new Set(chosen.map(({ id }) => id))
  const changed = new Set(chosen.map(({ file }) => file))
  for (const { name, content } of planted.files) {
    if (changed.has(name)) writeFileSync(join(root, name), onlySwitches(content, ids))
  }
  return chosen
}

/** A file has its own tests: with several changes in each, fewer of them have to run. */
const perFile = 5

/**
 * How many changes come from which files. A file comes with a chance in proportion to its length, so each change is about as
 * likely as any other, and only files that come have to be read.
 */
function drawnFiles(texts: ReadonlyMap<string, string>, { count, seed }: Sample): ReadonlyMap<string, number> {
  const random = deriveStream(seed, 'mutants')
  const letters = [...texts].flatMap(([file, { length }]) => Array<string>(Math.ceil(length / 100)).fill(file))
  const shares = new Map<string, number>()
  for (let left = count; left > 0; left -= perFile) {
    const file = random.pick(letters)
    shares.set(file, (shares.get(file) ?? 0) + Math.min(perFile, left))
  }
  return shares
}

/** A process that a test starts writes down which changes it reaches: repeating-runner.ts reads that. */
const tell =
  'if (!c[a[i]] && !ns.isTestProcess) try { ' +
  "process.getBuiltinModule('node:fs').appendFileSync(process.env.PEERLAB_MUTANTS_REACHED, a[i] + '\\n') } catch {}"

/** Removes the switches of all other changes. */
function onlySwitches(code: string, ids: ReadonlySet<string>): string {
  return code
    .replace('c[a[i]] = (c[a[i]] || 0) + 1;', (count) => `${tell}\n${count}`)
    .replaceAll(/stryMutAct_9fa48\("(\d+)"\)/g, (call, id: string) => (ids.has(id) ? call : 'false'))
    .replaceAll(/stryCov_9fa48\(("[\d", ]+")\)/g, (_, list: string) => {
      const kept = list.split(', ').filter((id) => ids.has(id.slice(1, -1)))
      return kept.length > 0 ? `stryCov_9fa48(${kept.join(', ')})` : '0'
    })
}
