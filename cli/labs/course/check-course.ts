import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findScenario } from '@peerlab/engine'
import { applyMistake, explain, judgeTask, publicDraw, type Mistake, type Verdict } from '@peerlab/engine/judging'
import { readText } from '../../../shared/read-text.ts'
import { Grader } from '../../grading/grader.ts'
import { bundleLab } from '../../../course/labs/bundle.ts'
import { contractOf, mistakesOf } from '../../grading/lab/contract-of.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { bundleLoader } from '../../grading/lab/load-bundle.ts'
import { readManifests, starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { blobId, keepStarters, starterText } from '../../grading/lab/starter.ts'
import { projectRoot } from '../../shared/project.ts'
import { tidyUp } from '../../shared/remove-folder.ts'

/** One thing that was looked at, and what is wrong with it. */
export interface CourseFinding {
  readonly lab: string
  readonly check: string
  /** Undefined where all is well. */
  readonly problem: string | undefined
}

/** A starter file may earn fewer points than this, of 100. */
const starterLimit = 15

/** Fewer known mistakes than this leave a graded lab's contract unproven. */
const fewestMistakes = 8

/** The author's gate, check by check. */
export async function* checkCourse(manifests = readManifests()): AsyncGenerator<CourseFinding> {
  const grader = new Grader()
  try {
    for (const manifest of manifests) yield* checkLab(manifest, grader)
  } finally {
    await grader.close()
  }
}

async function* checkLab(manifest: Manifest, grader: Grader): AsyncGenerator<CourseFinding> {
  const lab = manifest.id
  keepStarters(manifest)
  await contractOf(lab) // of a module, it also makes the scenario known
  const mistakes = await mistakesOf(lab)
  for (const [check, look] of textChecks) yield { lab, check, problem: look(manifest) }
  yield { lab, check: 'the contract has the tasks of the manifest', problem: await checkTasks(manifest) }
  yield { lab, check: 'there are enough known mistakes', problem: checkMistakeCount(manifest, mistakes) }
  yield { lab, check: 'the starter gets almost no points', problem: await checkStarter(manifest) }
  yield { lab, check: 'the solution gets all points', problem: await checkSolution(manifest, grader) }
  for (const mistake of mistakes) {
    yield { lab, check: `the mistake ${mistake.name} is caught`, problem: await checkMistake(manifest, mistake) }
  }
}

const textChecks: readonly (readonly [check: string, look: (manifest: Manifest) => string | undefined])[] = [
  ['the manifest is valid', checkManifest],
  ['every task has hints', checkHints],
  ['the README names every task with its points', checkReadme],
]

function checkManifest(manifest: Manifest): string | undefined {
  const { id, scenario, files, exports, tasks, graded, minutes, module } = manifest
  if (!existsSync(join(foldersOf(id).source, 'manifest.json')))
    return `its id is ${id}, but its folder has a different name`
  if (files.length === 0 || exports.length === 0 || !(minutes > 0) || module === '')
    return 'files, exports, minutes or module is empty'
  findScenario(scenario)
  const missing = starterNames(manifest).find((file) => !existsSync(join(foldersOf(id).source, file)))
  if (missing !== undefined) return `${missing} is not in the lab's folder`
  const changed =
    foldersOf(id).root === projectRoot ? undefined : starterNames(manifest).find((file) => !isStarter(manifest, file))
  if (changed !== undefined)
    return `${changed} has changed. Is it a new starter: npx peerlab course starter ${id}. Is it your own work: npx peerlab lab reset ${id}`
  const points = (tier: string): number =>
    tasks.filter((task) => task.tier === tier).reduce((sum, task) => sum + task.points, 0)
  if (graded && (points('core') !== 60 || points('stretch') !== 40)) {
    return `it has ${points('core')} core and ${points('stretch')} stretch points; a graded lab has 60 and 40`
  }
  return undefined
}

/** Whoever installs the module gets the file as it is. In a clone of Peerlab, students work in these files. */
const isStarter = ({ id, starter }: Manifest, file: string): boolean =>
  blobId(readText(join(foldersOf(id).source, file))) === starter[file]

async function checkTasks({ id, tasks }: Manifest): Promise<string | undefined> {
  const promised = tasks.map((task) => task.id).join(', ')
  const judged = (await contractOf(id))
    .tasks(publicDraw)
    .map((task) => task.id)
    .join(', ')
  return promised === judged ? undefined : `the manifest has ${promised}; the contract has ${judged}`
}

function checkHints({ tasks }: Manifest): string | undefined {
  const poor = tasks.find(({ hints }) => hints.length < 2 || hints.some((hint) => hint.length < 20))
  return poor === undefined
    ? undefined
    : `the task ${poor.id} has ${poor.hints.length} hints; two or more sentences are needed`
}

function checkReadme({ id, tasks, graded }: Manifest): string | undefined {
  const path = join(foldersOf(id).source, 'README.md')
  if (!existsSync(path)) return 'there is no README.md'
  const text = readFileSync(path, 'utf8')
  const missing = tasks.find((task) => !text.includes(`| \`${task.id}\` | ${graded ? task.points : '–'} |`))
  return missing === undefined
    ? undefined
    : `its table has no row for the task ${missing.id} with ${missing.points} points`
}

function checkMistakeCount({ id, graded }: Manifest, { length }: readonly Mistake[]): string | undefined {
  const fewest = graded ? fewestMistakes : 1
  return length >= fewest ? undefined : `solutions/${id}/mistakes.ts has ${length}; at least ${fewest} are needed`
}

async function checkStarter(manifest: Manifest): Promise<string | undefined> {
  const texts = manifest.files.map((file) => [file, starterText(manifest, file)] as const)
  const verdicts = await judgeHere(manifest, texts)
  const broken = verdicts.find(({ status }) => status === 'crashed' || status === 'missing')
  if (broken !== undefined)
    return `the task ${broken.task} ended as ${broken.status}; a starter must run, but do nothing`
  const passed = manifest.tasks.filter(({ id }) =>
    verdicts.some(({ task, status }) => task === id && status === 'passed'),
  )
  if (passed.length === manifest.tasks.length) return 'every task already passes'
  const score = passed.reduce((sum, { points }) => sum + points, 0)
  return score < starterLimit ? undefined : `it gets ${score} points`
}

async function checkSolution(manifest: Manifest, grader: Grader): Promise<string | undefined> {
  const { score, max, tasks } = await grader.grade(manifest, { folder: foldersOf(manifest.id).solution })
  const failed = tasks.find(({ status }) => status !== 'passed')
  return failed === undefined
    ? undefined
    : `it gets ${score} of ${max}; ${failed.id} ${failed.status}: ${failed.message ?? ''}`
}

async function checkMistake(manifest: Manifest, mistake: Mistake): Promise<string | undefined> {
  const { id, files } = manifest
  const file = files[0]!
  const text = applyMistake(readFileSync(join(foldersOf(id).solution, file), 'utf8'), mistake)
  const [verdict] = await judgeHere(manifest, [[file, text]], mistake.task)
  if (verdict === undefined) return `the contract has no task ${mistake.task}`
  if (verdict.status === 'passed') return `the task ${mistake.task} does not catch it`
  const message = explain(verdict.finding, id, false, mistake.task)
  return mistake.says.test(message) ? undefined : `the message of ${mistake.task} does not name the mistake: ${message}`
}

/**
 * All tasks, or one. In this process and not in the sandbox, which takes several times as long: starters and mistakes are our
 * own, and there are more than two hundred.
 */
async function judgeHere({ id, files }: Manifest, texts: Texts, only?: string): Promise<readonly Verdict[]> {
  const { code } = await inFolder(texts, (folder) => bundleLab(folder, files[0]!))
  // Without its map: that names a file that nobody can open.
  const { load, dispose } = bundleLoader({ code: code.replace(/^\/\/# sourceMappingURL=.*$/m, '') })
  const verdicts: Verdict[] = []
  try {
    for (const task of (await contractOf(id)).tasks(publicDraw)) {
      if (only === undefined || task.id === only) verdicts.push(await judgeTask(task, load))
    }
  } finally {
    dispose()
  }
  return verdicts
}

type Texts = readonly (readonly [name: string, text: string])[]

/** Does something with files in a folder of their own, which is gone afterwards. */
async function inFolder<T>(files: Texts, use: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-course-'))
  try {
    for (const [name, text] of files) writeFileSync(join(folder, name), text)
    return await use(folder)
  } finally {
    tidyUp(folder)
  }
}
