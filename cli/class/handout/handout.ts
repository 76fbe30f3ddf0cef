/** Prepares the files of authors' modules for students, and refuses to if they would give away a solution. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { isTestFile } from '../../../compiler/labs/source-rules.ts'
import { foldersOf, placeholderDir } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { findStaleStarter } from '../../labs/starter/marked-solution.ts'
import { MarkerError } from '../../labs/starter/markers.ts'
import { CliError, ExecutionError, exitCodes } from '../../shared/failure.ts'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { findCopies } from './find-copies.ts'
import { labsIn, labSources, moduleFiles, type ModuleFiles, type Selection } from '../../labs/workspace/module-files.ts'
import type { LabTrial, TrialRequest } from './trial.ts'

export interface Handout {
  readonly files: ModuleFiles
  /** Each lab's checks and scenario as one ES module, which imports only the engine. */
  readonly checks: ReadonlyMap<string, string>
  /** Files that contain a part of a solution, as lines for the instructor. */
  readonly notes: readonly string[]
}

export interface HandoutOptions extends Selection {
  /** Other files that students can read, by the name to show in messages. */
  readonly otherFiles?: ModuleFiles
  /** Whether an error may suggest `--allow-solutions`. Default: true. */
  readonly hasOverride?: boolean
}

const trialTimeoutMs = 600_000

/**
 * Returns the files that students need for those labs that come from an author's module. Throws without having written
 * anything if they contain a solution, or if the checks don't work without one.
 */
export function prepareHandout(manifests: readonly Manifest[], options: HandoutOptions): Handout {
  try {
    return collect(manifests, options)
  } catch (error) {
    if (!(error instanceof MarkerError)) throw error
    throw new CliError(exitCodes.checksFailed, error.message, 'Fix the file and try again.', error)
  }
}

function collect(manifests: readonly Manifest[], options: HandoutOptions): Handout {
  const handout = { files: new Map() as ModuleFiles, checks: new Map<string, string>(), notes: [] as string[] }
  for (const [root, labs] of Map.groupBy(manifests, ({ id }) => foldersOf(id).root)) {
    if (root === projectRoot) continue
    const files = selectFiles(labs, options)
    const trials = tryOut(labs, files, options)
    if (!options.includesSolutions) handout.notes.push(...assertNoLeak(root, files, trials, options))
    for (const trial of trials) handout.checks.set(trial.lab, workingChecks(trial, options))
    for (const [path, content] of files) {
      const other = handout.files.get(path)
      if (other !== undefined && !Buffer.from(other).equals(Buffer.from(content)))
        throw new ExecutionError(`Two modules have different files named ${path}.`, 'Rename one of them.')
      handout.files.set(path, content)
    }
  }
  return handout
}

function selectFiles(labs: readonly Manifest[], selection: Selection): ModuleFiles {
  for (const lab of labs) {
    const [problem, fix = 'Fix the file and try again.'] = findStaleStarter(lab)?.split('\n') ?? []
    if (problem !== undefined) throw new CliError(exitCodes.checksFailed, problem, fix)
  }
  return moduleFiles(labs, selection)
}

function tryOut(labs: readonly Manifest[], files: ModuleFiles, { includesSolutions }: Selection): LabTrial[] {
  using folder = createTempFolder('handout')
  const temp = realpathSync(folder.path)
  const dir = join(temp, 'files')
  const requestFile = join(temp, 'request.json')
  const resultFile = join(temp, 'result.json')
  for (const [path, content] of files) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), content)
  }
  const clues = ['onMessage', 'extends', ...labs.map(({ exports }) => exports[0]!)]
  const isSuspect = ([path, text]: readonly [string, unknown]): boolean =>
    /\.[cm]?[jt]s$/.test(path) &&
    !path.startsWith(`${placeholderDir}/`) &&
    !isTestFile(path) &&
    clues.some((clue) => String(text).includes(clue))
  const request: TrialRequest = {
    dir,
    labs: labs.map((manifest) => ({ manifest, solution: join(foldersOf(manifest.id).solution, manifest.files[0]!) })),
    suspects: includesSolutions ? [] : [...files].filter(isSuspect).map(([path]) => path),
  }
  writeFileSync(requestFile, JSON.stringify(request))
  const program = [join(import.meta.dirname, 'trial-process.ts'), requestFile, resultFile]
  const { stderr, error } = spawnSync(process.execPath, program, {
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
    env: { ...process.env, PEERLAB_WORKSPACE: workspaceRoot },
    timeout: trialTimeoutMs,
  })
  if (existsSync(resultFile)) return JSON.parse(readFileSync(resultFile, 'utf8')) as LabTrial[]
  const reason = error === undefined ? stderr.trim() : `they didn't finish (${error.message})`
  throw new ExecutionError(`Couldn't run the lab's checks: ${reason}`, `Run: npx peerlab module check ${labs[0]!.id}`)
}

/** Also looks for the solutions of the module's other labs, which the class may get later. Returns the lesser overlaps. */
function assertNoLeak(
  root: string,
  files: ModuleFiles,
  trials: readonly LabTrial[],
  { otherFiles = new Map(), hasOverride = true }: HandoutOptions,
): string[] {
  const nameOf = (path: string): string => relative(root, path).replaceAll(sep, '/')
  const leaks: string[] = []
  const notes: string[] = []
  for (const lab of labsIn(root)) {
    const { id } = lab
    const solutions = lab.files.map((file) => join(foldersOf(id).solution, file)).filter(existsSync)
    const trial = trials.find((each) => each.lab === id)
    const copies = findCopies(labSources(lab), new Map([...files, ...otherFiles]))
    const starterPaths = lab.files.map((file) => `labs/${id}/${file}`)
    for (const { path, share } of copies.files) {
      const line = `${path}: ${Math.round(share * 100)}% of ${id}`
      if (path.startsWith(`${placeholderDir}/`) && trial !== undefined) continue // It's a copy of the starter.
      if (copies.isLeak) leaks.push(line)
      else if (!starterPaths.includes(path)) notes.push(line)
    }
    if (trial === undefined || 'loadError' in trial) continue
    for (const { path, name, tasks } of trial.solvers) {
      if (revealsSolution(lab, tasks)) leaks.push(`${path}: ${name} passes ${tasks.join(', ')} in ${id}`)
    }
    const imported = trial.inputs.filter((path) => solutions.some((file) => realpathSync(file) === path))
    for (const path of imported)
      leaks.push(`${nameOf(path)}: the checks of ${id} import it by a path that Peerlab can't redirect`)
  }
  if (leaks.length === 0) return notes
  throw new CliError(
    exitCodes.checksFailed,
    `Students could read a solution, so nothing was written.\n${leaks.map((line) => `  ${line}`).join('\n')}`,
    [
      'Remove each copy, or put "// student:begin" and "// student:end" around the code to withhold. If you keep the',
      'protocol only in solutions/<lab>/ and import it by a relative path, students get the starter in its place.',
      ...(hasOverride ? ['To hand out these files anyway, add --allow-solutions.'] : []),
    ].join('\n'),
  )
}

/** The starter and a scenario's simpler protocols may pass some tasks, so they only count if they earn most points. */
function revealsSolution({ tasks }: Manifest, passed: readonly string[]): boolean {
  const balance = tasks.reduce((sum, { id, points }) => sum + (passed.includes(id) ? points : -points), 0)
  return balance > 0 || passed.length === tasks.length
}

function workingChecks(trial: LabTrial, { includesSolutions, hasOverride = true }: HandoutOptions): string {
  const { lab } = trial
  const override = includesSolutions || !hasOverride ? '' : '\nTo hand out the solution instead, add --allow-solutions.'
  if ('loadError' in trial) {
    throw new CliError(
      exitCodes.checksFailed,
      `The checks for ${lab} don't load from the files that students would get, so nothing was written.\n${trial.loadError}`,
      `Of solutions/${lab}, the checks and the scenario can only import what the starter exports too.${override}`,
    )
  }
  if (trial.failedTasks.length === 0) return trial.checks
  throw new CliError(
    exitCodes.checksFailed,
    `With the files that students would get, a correct solution of ${lab} fails ${trial.failedTasks.join(', ')}, so nothing was written.`,
    `If "npx peerlab module check ${lab}" passes, the scenario runs the solution on some nodes during the checks.\n` +
      `Run the student's code on those nodes too, as in: lab?.({}) ?? new MyProtocol(host)${override}`,
  )
}
