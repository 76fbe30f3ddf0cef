import { existsSync } from 'node:fs'
import { join } from 'node:path'
import wrapAnsi from 'wrap-ansi'
import type { Postmortem } from '@peerlab/engine'
import type { Measurement } from '@peerlab/engine/judging'
import type { ReferenceResult } from '../../grading/grader-messages.ts'
import { labPredictions } from '../../grading/lab/lab-data.ts'
import { adaptCommands, type Output } from '../../shared/output.ts'
import { readLabText } from '../../../compiler/labs/lab-file.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { withoutMarkers } from '../starter/markers.ts'
import { sideBySide } from './side-by-side.ts'
import { challengeFor } from '../../grading/challenge.ts'

/** Returns the metrics and suggested next steps to show once all tasks pass. */
export function finishedLines(
  manifest: Manifest,
  metrics: readonly Measurement[],
  { measured = [], hasFuzzer, hasQuiz, postmortem }: Partial<ReferenceResult>,
  out: Output,
): string[] {
  const { id, scenario, graded, choosesRuns, challengeOf } = manifest
  const challenge = graded ? challengeFor(id) : undefined
  const opening = postmortem && [out.bold('All tasks pass.'), '', ...postmortemLines(postmortem, out)]
  return [
    ...(opening ??
      (choosesRuns || challengeOf !== undefined
        ? [out.bold(choosesRuns ? 'All tasks pass.' : 'You earned the gold medal.')]
        : [
            out.bold('All tasks pass. Now try your code in another simulation:'),
            `  npx peerlab run ${scenario} --seed 1 --lab ${id}`,
          ])),
    '',
    ...comparedMetrics(manifest, metrics, measured).map(describeMetric),
    ...(labPredictions(id).length > 0 ? [`  check your predictions           npx peerlab lab predict ${id}`] : []),
    ...(hasQuiz ? [`  answer questions about your run  npx peerlab lab questions ${id}`] : []),
    ...(challenge ? [`  take the challenge (ungraded)    npx peerlab lab watch ${challenge.id}`] : []),
    // A class's repository has no solutions.
    ...(existsSync(foldersOf(id).solution)
      ? [`  compare with the solution        npx peerlab lab solution ${id} --beside`]
      : []),
    ...(hasFuzzer ? [`  try to break it (ungraded)       npx peerlab lab fuzz ${id}`] : []),
  ]
}

/** Formats the real event behind an incident lab. Each URL gets its own line, so that it stays easy to copy. */
export function postmortemLines({ title, paragraphs, sources }: Postmortem, out: Output): string[] {
  const width = Math.min(out.columns, 100)
  return [
    out.bold(`What really happened: ${title}`),
    ...paragraphs.flatMap((paragraph) => ['', wrapAnsi(adaptCommands(paragraph), width)]),
    '',
    ...sources.flatMap((source) => [source.title, `  ${source.url}`]),
  ]
}

export interface ComparedMetric extends Measurement {
  /** The reference solution's value. */
  readonly builtIn: number | undefined
}

export function comparedMetrics(
  { challengeOf }: Manifest,
  metrics: readonly Measurement[],
  reference: readonly Measurement[],
): ComparedMetric[] {
  // All medals use the same cost metric, so we show it only once and compare it with the gold medal's limit.
  const shown = challengeOf === undefined ? worstOfEach(metrics) : metrics.slice(-1)
  return shown.map((metric) => {
    const named = worstOfEach(reference).filter(({ name }) => name === metric.name)
    // A limit can depend on the run, so it only has to match if several tasks use the name.
    const match = named.length === 1 ? named[0] : named.find(({ limit }) => limit === metric.limit)
    return { ...metric, builtIn: match?.value }
  })
}

/** Several tasks can measure the same metric against the same limit, and one line is enough for all of them. */
function worstOfEach(metrics: readonly Measurement[]): Measurement[] {
  const worst = new Map<string, Measurement>()
  for (const metric of metrics) {
    const key = `${metric.limit} ${metric.name}`
    if (metric.value > (worst.get(key)?.value ?? -Infinity)) worst.set(key, metric)
  }
  return [...worst.values()]
}

/** Returns a line such as `Packets per delivery: yours 4.33, reference 4.10, limit 5.00 (13% under the limit)`. */
function describeMetric({ name, value, limit, builtIn }: ComparedMetric): string {
  const referenceText = builtIn === undefined ? '' : `, reference ${builtIn.toFixed(2)}`
  const margin = limit === 0 ? '' : ` (${Math.round(100 * (1 - value / limit))}% under the limit)`
  return `  ${name}: yours ${value.toFixed(2)}${referenceText}, limit ${limit.toFixed(2)}${margin}`
}

/** Renders each of the student's files side by side with the reference solution. */
export function besideReference({ id, files }: Manifest, columns: number): string {
  const { work, solution } = foldersOf(id)
  return files
    .map((file) => {
      const read = (dir: string, clean = (text: string) => text): string[] => {
        const path = join(dir, file)
        return existsSync(path) ? clean(readLabText(path)).trimEnd().split(/\r?\n/) : []
      }
      const reference = read(solution, withoutMarkers)
      return sideBySide([`your ${file}`, ...read(work)], [`reference solution`, ...reference], columns)
    })
    .join('\n\n')
}
