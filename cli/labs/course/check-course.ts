import { existsSync, globSync } from 'node:fs'
import { join } from 'node:path'
import { findScenario, Run, scenarios } from '@peerlab/engine'
import { formatExplanation, publicDraw, rewrites, toExplanation, type Mistake } from '@peerlab/engine/judging'
import { challengeIdOf, isChallengeId, medals } from '../../../course/labs/challenges.ts'
import { testFileOf } from '../../../course/labs/manifest.ts'
import { fileKinds } from '../../../shared/file-limits.ts'
import { readText } from '../../../shared/read-text.ts'
import { Grader } from '../../grading/grader.ts'
import { contractOf, mistakesOf, validDesignsOf } from '../../grading/lab/contract-of.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { findManifest, maxPoints, readManifests, starterNames, type Manifest } from '../../grading/lab/manifest.ts'
import { blobId, saveStarters, starterText } from '../../grading/lab/starter.ts'
import { locateError } from '../../shared/locate-error.ts'
import { projectRoot } from '../../shared/project.ts'
import { derivedFrom, withOrigins } from '../starter/derived-file.ts'
import { findStaleStarter, generatedStarters, starterFiles } from '../starter/marked-solution.ts'
import { checkMistake, checkRewrite, checkValidDesign } from './check-edits.ts'
import { checkSteps, checkTaskTexts } from './check-steps.ts'
import { findTimeout, gradeDerived, gradeInProcess, withLoadedCode, commandLabels } from './grade-derived.ts'
import { messageWithout } from '../../grading/failure-details.ts'
import type { DerivedFiles } from '../starter/derived-file.ts'
import { answerVersions, checkAnswers } from './answer-versions.ts'
import { updatedReadme } from './generated-readme.ts'
import { checkHints } from './check-hints.ts'
import { checkRules, mustListRules, readRules } from './check-rules.ts'

export interface CourseCheckResult {
  readonly lab: string
  readonly check: string
  /** Undefined if the check passed. */
  readonly problem: string | undefined
  /** Advice that doesn't fail the check. */
  readonly warning?: string | undefined
}

/** The solutions that a caller can leave ungraded, which is where nearly all of the time goes. */
type Skipped = readonly ('solution' | 'steps' | 'mistakes' | 'designs' | 'rewrites')[]

/** A lab's starter code must score below this, out of 100 points. */
const starterScoreLimit = 15

/** A graded lab needs this many known-wrong solutions to show that its checks catch bugs. */
const minWrongSolutions = 8

/** Validates the labs for an author, and yields the result of each check as it finishes. */
export async function* checkCourse(
  manifests = readManifests(),
  skipped: Skipped = [],
): AsyncGenerator<CourseCheckResult> {
  const grader = new Grader()
  try {
    for (const manifest of manifests) yield* checkLab(manifest, grader, skipped)
  } finally {
    await grader.close()
  }
}

async function* checkLab(manifest: Manifest, grader: Grader, skipped: Skipped): AsyncGenerator<CourseCheckResult> {
  const lab = manifest.id
  saveStarters(manifest)
  const stale = findStaleStarter(manifest)
  // The other checks would only report consequences of this problem.
  if (stale !== undefined) {
    yield { lab, check: 'the starter matches the marked solution', problem: stale }
    return
  }
  if (foldersOf(lab).root !== projectRoot) process.setSourceMapsEnabled(true) // Errors then name the author's files.
  await contractOf(lab) // For a third-party lab, this also registers its scenario.
  const crash = findScenarioCrash(manifest)
  if (crash !== undefined) {
    yield { lab, check: "the lab's scenario runs", problem: crash }
    return
  }
  const mistakes = await mistakesOf(lab)
  for (const [check, validate] of textChecks) yield { lab, check, problem: validate(manifest) }
  yield { lab, check: 'the checks and the manifest list the same tasks', problem: await checkTasks(manifest) }
  // For an author's lab, these are only advice.
  const advice = (problem?: string) =>
    foldersOf(lab).root === projectRoot ? { problem } : { problem: undefined, warning: problem }
  if (foldersOf(lab).root !== projectRoot)
    yield { lab, check: 'the lab has a test file for Vitest', ...advice(checkTestFile(manifest)) }
  yield { lab, check: 'there are enough known-wrong solutions', ...advice(checkMistakeCount(manifest, mistakes)) }
  if (manifest.tasks.some(({ opens }) => opens !== undefined))
    yield { lab, check: 'every task has a short text and a place in the code', ...advice(checkTaskTexts(manifest)) }
  const rules = readRules(manifest)
  if (rules.size > 0 || mustListRules(manifest))
    yield { lab, check: 'every rule has a known-wrong solution', ...advice(checkRules(manifest, rules, mistakes)) }
  yield { lab, check: 'the starter earns almost no points', problem: await checkStarter(manifest, grader) }
  let solutionProblem: string | undefined
  if (!skipped.includes('solution')) {
    solutionProblem = await checkSolution(manifest, grader)
    yield { lab, check: 'the reference solution earns full points', problem: solutionProblem }
  }
  const stepsCheck = 'the tasks can be done one at a time'
  const versions = tryAnswerVersions(manifest)
  if (versions instanceof Error) yield { lab, check: stepsCheck, problem: versions.message }
  else if (versions.length > 0) {
    yield { lab, check: 'the answers lead to the reference solution', ...advice(checkAnswers(manifest)) }
    if (!skipped.includes('steps'))
      yield { lab, check: stepsCheck, problem: await checkSteps(manifest, versions, grader) }
  }
  const { findStarterProblem } = await contractOf(lab)
  if (findStarterProblem !== undefined) {
    const starter = manifest.files.map((file) => [file, starterText(manifest, file)] as const)
    const problem = await withLoadedCode(manifest, starter, findStarterProblem)
    yield { lab, check: 'the starter is the node that the dashboard shows', problem }
  }
  if (manifest.challengeOf !== undefined || isChallengeId(lab)) {
    const problem = checkChallengeManifest(manifest)
    yield { lab, check: 'the challenge is set up correctly', problem }
    if (problem === undefined) {
      yield {
        lab,
        check: "the parent lab's solution earns bronze at most",
        problem: await checkParentSolution(manifest),
      }
    }
  }
  for (const mistake of skipped.includes('mistakes') ? [] : mistakes) {
    const result = await checkMistake(manifest, mistake, grader)
    yield { lab, check: `the known-wrong solution ${mistake.name} is caught`, ...result }
  }
  if (solutionProblem !== undefined) return
  for (const design of skipped.includes('designs') ? [] : await validDesignsOf(lab)) {
    const problem = await checkValidDesign(manifest, design, grader)
    yield { lab, check: `the valid design ${design.name} earns full points`, problem }
  }
  for (const rewrite of skipped.includes('rewrites') ? [] : rewrites) {
    const problem = await checkRewrite(manifest, rewrite)
    yield { lab, check: `a solution that ${rewrite.description} earns full points`, ...advice(problem) }
  }
}

function tryAnswerVersions(manifest: Manifest): DerivedFiles[] | Error {
  try {
    return answerVersions(manifest)
  } catch (error) {
    return error as Error
  }
}

const textChecks: readonly (readonly [check: string, validate: (manifest: Manifest) => string | undefined])[] = [
  ['the manifest is valid', checkManifest],
  ['every task has hints', checkHints],
  ['the README lists every task with its points', checkReadme],
]

function checkManifest(manifest: Manifest): string | undefined {
  const { id, scenario, files, exports, minutes, module } = manifest
  if (!existsSync(join(foldersOf(id).source, 'manifest.json')))
    return `the manifest's id is ${id}, which doesn't match the directory name`
  if (files.length === 0 || exports.length === 0 || !(minutes > 0) || module === '')
    return 'files, exports, minutes, and module must not be empty'
  findScenario(scenario)
  const missing = starterNames(manifest).find((file) => !existsSync(join(foldersOf(id).source, file)))
  if (missing !== undefined) return `${missing} is missing from the lab's directory`
  const changed =
    foldersOf(id).root === projectRoot ? undefined : starterNames(manifest).find((file) => !isStarter(manifest, file))
  if (changed !== undefined && generatedStarters(manifest).has(changed))
    return `${changed} is generated from solutions/${id}/${changed}, but it was edited.\nTo generate it again, run: npx peerlab module starter ${id}`
  if (changed !== undefined)
    return (
      `${changed} has changed. To record it as the new starter, run: npx peerlab module starter ${id}\n` +
      `To restore the starter, run: npx peerlab lab reset ${id}`
    )
  return checkPoints(manifest)
}

function checkPoints(manifest: Manifest): string | undefined {
  const { id, tasks, graded, challengeOf } = manifest
  for (const { id: task, tier, points } of tasks) {
    if (tier !== 'core' && tier !== 'stretch')
      return `task ${task} has "tier": ${JSON.stringify(tier)}. Use "core" or "stretch".`
    // Other fractions would put rounding errors in the scores, which are plain sums.
    if (typeof points !== 'number' || !Number.isInteger(4 * points) || points < 0)
      return `task ${task} has "points": ${JSON.stringify(points)}. Use a multiple of 0.25, such as 30 or 12.5.`
  }
  const core = tasks.filter(({ tier }) => tier === 'core')
  if (core.length === 0 && challengeOf === undefined && !isChallengeId(id))
    return 'the lab has no core task, so its slide would list nothing to do. Give at least one task "tier": "core".'
  if (!graded) return undefined
  const total = maxPoints(manifest)
  if (total !== 100)
    return `the tasks' points add up to ${total} (${tasks.map(({ points }) => points).join(' + ')}). Make them add up to 100, or set "graded" to false.`
  const corePoints = maxPoints({ tasks: core })
  if (foldersOf(id).root === projectRoot && corePoints !== 60)
    return `the lab has ${corePoints} core and ${total - corePoints} stretch points, but a built-in lab needs 60 and 40`
  return undefined
}

/**
 * A module ships its lab files as they are, so they must match the recorded starter code. A clone is exempt, because
 * students edit the files there.
 */
const isStarter = ({ id, starter }: Manifest, file: string): boolean =>
  blobId(readText(join(foldersOf(id).source, file))) === starter[file]

async function checkTasks({ id, tasks }: Manifest): Promise<string | undefined> {
  const listed = tasks.map((task) => task.id)
  const checked = (await contractOf(id)).tasks(publicDraw).map((task) => task.id)
  return listed.toSorted().join() === checked.toSorted().join()
    ? undefined
    : `the manifest lists ${listed.join(', ')}, but the checks define ${checked.join(', ')}`
}

function checkReadme(manifest: Manifest): string | undefined {
  const { id, tasks, graded } = manifest
  const path = join(foldersOf(id).source, 'README.md')
  if (!existsSync(path)) return 'README.md is missing'
  if (updatedReadme(manifest) !== undefined)
    return `README.md is out of date. To update it, run: npx peerlab module starter ${id}`
  const text = readText(path, fileKinds.labText).replaceAll(/ *\| */g, ' | ') // Formatters pad the cells.
  const rows = tasks.map((task) => `| \`${task.id}\` | ${graded ? task.points : '–'} |`)
  const missing = rows.find((row) => !text.includes(row))
  return missing === undefined ? undefined : `the README's table needs a row that starts with: ${missing}`
}

function checkTestFile(manifest: Manifest): string | undefined {
  const { id } = manifest
  const file = testFileOf(manifest)
  if (existsSync(join(foldersOf(id).source, file))) return undefined
  return `labs/${id}/${file} is missing. To create it, run: npx peerlab module starter ${id}`
}

function checkMistakeCount({ id, graded }: Manifest, { length }: readonly Mistake[]): string | undefined {
  const minimum = graded ? minWrongSolutions : 1
  const verb = foldersOf(id).root === projectRoot ? 'needs' : 'we recommend'
  return length >= minimum ? undefined : `solutions/${id}/mistakes.ts has ${length}, but ${verb} at least ${minimum}`
}

/** Tries an author's scenario first, because its protocol also runs as the reference in many of the other checks. */
function findScenarioCrash({ id: lab, scenario }: Manifest): string | undefined {
  if (foldersOf(lab).root === projectRoot || !scenarios.some(({ id }) => id === scenario)) return undefined
  try {
    new Run({ scenario, seed: 1 }).finish({ maxEvents: 20_000 })
    return undefined
  } catch (error) {
    if (!(error instanceof Error)) throw error
    const { root } = foldersOf(lab)
    const files = globSync('{scenarios,solutions,protocols}/**/*.{ts,js}', { cwd: root })
    const location = locateError(error, new Map(files.map((file) => [join(root, file), file])))
    return [error.message, location ?? [], `To reproduce it, run: npx peerlab run ${scenario} --seed 1`]
      .flat()
      .join('\n')
  }
}

async function checkStarter(manifest: Manifest, grader: Grader): Promise<string | undefined> {
  const files = starterFiles(manifest)
  const timeout = await findTimeout(manifest, files, grader)
  if (timeout !== undefined) return `the starter doesn't finish: ${timeout}`
  const verdicts = await gradeDerived(manifest, files)
  if (typeof verdicts === 'string')
    return `${verdicts}\nList every file that the starter needs under "files" in the manifest.`
  for (const verdict of verdicts) {
    if (verdict.status !== 'crashed' && verdict.status !== 'missing') continue
    const details = formatExplanation(toExplanation(verdict.finding, { lab: manifest.id }), commandLabels)
    return `task ${verdict.task} ended with status "${verdict.status}", but a starter must run without errors\n${withOrigins(details, files)}`
  }
  const passed = manifest.tasks.filter(({ id }) =>
    verdicts.some(({ task, status }) => task === id && status === 'passed'),
  )
  if (passed.length === manifest.tasks.length) return 'every task already passes'
  const score = passed.reduce((sum, { points }) => sum + points, 0)
  return score < starterScoreLimit ? undefined : `the starter earns ${score} points`
}

async function checkSolution(manifest: Manifest, grader: Grader): Promise<string | undefined> {
  const { id, files } = manifest
  const folder = foldersOf(id).solution
  const { score, max, tasks } = await grader.grade(manifest, { folder })
  const failed = tasks.find(({ status }) => status !== 'passed')
  if (failed === undefined) return undefined
  // The starter's files have the same names, so we add the directory.
  const sources = files
    .filter((file) => existsSync(join(folder, file)))
    .map((file) => [file, derivedFrom(`solutions/${id}/${file}`, readText(join(folder, file)))] as const)
  const message = withOrigins(messageWithout(failed, commandLabels), new Map(sources))
  return `the solution earns ${score} of ${max} points (${failed.id} ${failed.status}): ${message}`
}

async function checkParentSolution(challenge: Manifest): Promise<string | undefined> {
  const parent = findManifest(challenge.challengeOf!)
  const files = parent.files.map((file) => [file, readText(join(foldersOf(parent.id).solution, file))] as const)
  const entry = `export { ${parent.exports[0]} as ${challenge.exports[0]} } from './${parent.files[0]}'`
  const [verdict] = await gradeInProcess(challenge, [...files, [challenge.files[0]!, entry]], 'silver')
  return verdict?.status === 'passed' ? `solutions/${parent.id} earns silver; lower the limit` : undefined
}

/** Returns what's wrong with a challenge's manifest, if anything. */
export function checkChallengeManifest(challenge: Manifest, manifests = readManifests()): string | undefined {
  const { id, challengeOf, graded, tasks, files, exports } = challenge
  const parent = manifests.find((lab) => lab.id === challengeOf && lab.challengeOf === undefined)
  if (parent === undefined) return `"challengeOf" must be the ID of a lab, but it's ${JSON.stringify(challengeOf)}`
  if (id !== challengeIdOf(parent.id)) return `its ID must be ${challengeIdOf(parent.id)}`
  if (graded || tasks.some(({ points }) => points !== 0)) return 'a challenge must be ungraded, with 0 points per task'
  if (tasks.map((task) => task.id).join() !== medals.join()) return `its tasks must be ${medals.join(', ')}`
  // Otherwise, `class grade` could mistake one lab's file for the other's.
  const clash = manifests.find((lab) => lab.id !== id && (lab.files[0] === files[0] || lab.exports[0] === exports[0]))
  return clash === undefined ? undefined : `${clash.id} has the same file name or class name; choose different ones`
}
