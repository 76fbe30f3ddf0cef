/**
 * Measures the Rust and Go labs: from a save in `peerlab lab watch` to the first failing task (the aim is 3 s), and a
 * full grade with hidden tests but without compilation (10 s and 1 GB). It needs both toolchains and an idle machine.
 *
 *     npm run bench -- languages                    all labs in both languages (about ten minutes)
 *     npm run bench -- languages --labs 03-gossip   only these comma-separated labs
 *     npm run bench -- languages --lang go          only this language
 *     npm run bench -- languages --only grade       only `watch`, `grade`, or `steps` (the reference solutions' step counts)
 *     npm run bench -- languages --runs 1 --json    number of runs to take the median of (default: 3), as JSON
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { judgeTask, publicDraw, WasmProgram, WasmSubject, type Contract } from '@peerlab/engine/judging'
import { stop as stopEsbuild } from 'esbuild'
import { median } from '@peerlab/engine/measures'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import type { Manifest } from '../../../cli/grading/lab/manifest.ts'
import type { CompiledLanguage } from '../../../cli/grading/languages/index.ts'
import { watchUsage, type Usage } from './process-tree.ts'
import { timeWatch } from './time-watch.ts'

interface Result extends Partial<Usage>, Partial<StepCounts> {
  readonly what: 'watch' | 'grade' | 'steps'
  readonly lab: string
  readonly language: CompiledLanguage
  readonly seconds: number
}

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    labs: { type: 'string' },
    lang: { type: 'string' },
    only: { type: 'string' },
    runs: { type: 'string', default: '3' },
  },
})
const runs = Number(values.runs)
if (!(Number.isInteger(runs) && runs > 0))
  throw new Error(`--runs must be a positive integer, but got "${values.runs}".`)

// The CLI reads its workspace path at import time, so we set it before importing.
const workspace = mkdtempSync(join(tmpdir(), 'peerlab-bench-languages-'))
process.env['PEERLAB_WORKSPACE'] = workspace
const { projectRoot } = await import('../../../cli/shared/project.ts')
copyDirectory(join(projectRoot, 'labs'), join(workspace, 'labs'))
const { findManifest, readManifests } = await import('../../../cli/grading/lab/manifest.ts')
const { Grader } = await import('../../../cli/grading/grader.ts')
const { graderPrograms } = await import('../../../cli/grading/programs/programs.ts')
const { readKey } = await import('../../../cli/grading/key.ts')
const { compileModule } = await import('../../../cli/grading/lab-program.ts')
const { choiceFile, compiledStarter, detectInDirectory, languagesOf, workFileOf } =
  await import('../../../cli/grading/languages/index.ts')

try {
  const keyFile = join(workspace, 'key')
  writeFileSync(keyFile, 'a fixed key for comparable runs')
  await graderPrograms() // The first run would otherwise include bundling the grader.
  await stopEsbuild() // After bundling, its idle process would add 300 MB to every measurement.
  const results: Result[] = []
  for (const manifest of values.labs?.split(',').map(findManifest) ?? readManifests()) {
    for (const language of languagesOf(manifest).filter((each) => each !== 'ts')) {
      if ((values.lang ?? language) !== language) continue
      const folder = join(projectRoot, 'solutions', manifest.id, language)
      // This builds the SDK, and leaves the module in the compiler's cache.
      const { module } = (await compileModule(detectInDirectory(manifest, folder).source!))!
      if (isSelected('grade')) results.push(report(await measureGrade(manifest, language, folder, keyFile)))
      if (isSelected('watch')) results.push(report(await measureWatch(manifest, language)))
      if (isSelected('steps')) results.push(report(await measureSteps(manifest, language, module)))
    }
  }
  if (values.json) console.log(JSON.stringify({ results }, null, 2))
} finally {
  rmSync(workspace, { recursive: true, force: true })
}

function isSelected(what: Result['what']): boolean {
  return (values.only ?? what) === what
}

async function measureSteps({ id }: Manifest, language: CompiledLanguage, module: Uint8Array): Promise<Result> {
  const startedAt = performance.now()
  const counts = await countSteps(join(projectRoot, 'labs', id), module)
  return { what: 'steps', lab: id, language, seconds: (performance.now() - startedAt) / 1000, ...counts }
}

async function measureWatch(manifest: Manifest, language: CompiledLanguage): Promise<Result> {
  const dir = join(workspace, 'labs', manifest.id)
  const path = join(dir, workFileOf(manifest, language))
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(join(dir, choiceFile), `${language}\n`)
  const seconds = median(await timeWatch(manifest.id, path, compiledStarter(manifest, language), runs))
  return { what: 'watch', lab: manifest.id, language, seconds }
}

/** Returns the run with the median time. Each run starts its own threads and sandboxes, as `peerlab grade` does. */
async function measureGrade(
  manifest: Manifest,
  language: CompiledLanguage,
  folder: string,
  keyFile: string,
): Promise<Result> {
  const results: Result[] = []
  for (let run = 0; run < runs; run++) {
    const stop = watchUsage()
    const grader = new Grader({ key: readKey(keyFile) })
    try {
      const { seconds, tasks } = await grader.grade(manifest, { folder })
      const failed = tasks.find(({ status }) => status !== 'passed')
      if (failed !== undefined) throw new Error(`${folder} fails ${failed.id}: ${failed.message}`)
      results.push({ what: 'grade', lab: manifest.id, language, seconds, ...stop() })
    } finally {
      stop()
      await grader.close()
    }
  }
  return results.find(({ seconds }) => seconds === median(results.map((each) => each.seconds)))!
}

function report(result: Result): Result {
  const { what, lab, language, seconds, cpuSeconds, megabytes, maxStepsPerCall, maxStepsPerTask } = result
  const usage = typeof cpuSeconds === 'number' ? `, ${cpuSeconds.toFixed(1)} s of CPU, ${megabytes} MB` : ''
  const steps = what === 'steps' ? `, up to ${maxStepsPerCall} steps per call and ${maxStepsPerTask} per task` : ''
  if (!values.json) console.log(`${what.padEnd(6)} ${lab} (${language}): ${seconds.toFixed(2)} s${usage}${steps}`)
  return result
}

interface StepCounts {
  readonly maxStepsPerCall: number
  readonly maxStepsPerTask: number
}

/** Runs a lab's public tests on a module in this process, and returns the counts that the grader limits. */
async function countSteps(labDir: string, module: Uint8Array): Promise<StepCounts> {
  const checks = pathToFileURL(join(labDir, 'contract', 'index.ts')).href
  const { contract } = (await import(checks)) as { readonly contract: Contract }
  const program = new WasmProgram(module)
  let maxStepsPerCall = 0
  let maxStepsPerTask = 0
  let subject: WasmSubject | undefined
  for (const task of contract.tasks(publicDraw)) {
    let total = 0
    const onSteps = (steps: number): void => {
      maxStepsPerCall = Math.max(maxStepsPerCall, steps)
      total += steps
      maxStepsPerTask = Math.max(maxStepsPerTask, total)
    }
    const { status } = await judgeTask(task, async () => {
      subject?.dispose()
      subject = new WasmSubject(program, { onSteps })
      return subject
    })
    if (status !== 'passed') throw new Error(`The module fails ${contract.lab}/${task.id}.`)
  }
  return { maxStepsPerCall, maxStepsPerTask }
}
