import { basename } from 'node:path'
import type { FailureDiagram, Mistake } from '@peerlab/engine/judging'
import type { SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import type { RuleExample } from '../../../stage/board/rule-cards.ts'
import type { CodePreview, CodeScore, FailingTask } from '../../../stage/protocol/lab-board.ts'
import { mistakesOf } from '../../grading/lab/contract-of.ts'
import { findManifest, type Manifest } from '../../grading/lab/manifest.ts'
import { detectLanguage } from '../../grading/languages/index.ts'
import type { TaskVerdict } from '../../grading/report.ts'
import { patchedSolution } from '../../labs/starter/solution-text.ts'
import { FailureFinder } from './first-failure.ts'

/** Makes the runs behind the lab board's diagrams. */
export class BoardRuns {
  readonly #examples = new FailureFinder()
  /** The presenter is waiting for a preview, so it doesn't queue behind the examples. */
  readonly #previews = new FailureFinder()
  readonly #mistakeRuns = new Map<string, Promise<TaskVerdict | undefined>>()

  /** Runs the lab's known-wrong solutions, starting with the task's own, until one breaks the rule. */
  async findExample(lab: string, { task, rule }: FailingTask): Promise<RuleExample | undefined> {
    const manifest = findManifest(lab)
    const mistakes = (await mistakesOf(lab)).toSorted((a, b) => Number(b.task === task) - Number(a.task === task))
    // A run can fail to settle for different reasons in each task, so its example has to come from the same one.
    const candidates = rule === 'run/settles' ? mistakes.map((mistake) => ({ ...mistake, task })) : mistakes
    for (const mistake of candidates) {
      const { details, diagram } = (await this.runMistake(manifest, mistake)) ?? {}
      if (details === undefined || details.rule !== rule || diagram === undefined) continue
      // A title that starts with a function's name keeps its case.
      const requirement = details.explanation.property?.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase())
      return { requirement, diagram: withoutSpoilers(diagram) }
    }
    return undefined
  }

  /** Each known-wrong solution runs only once per task. */
  runMistake(manifest: Manifest, mistake: Mistake): Promise<TaskVerdict | undefined> {
    const tasks = manifest.tasks.filter(({ id }) => id === mistake.task)
    const key = `${manifest.id} ${mistake.name} ${mistake.task}`
    const find = () => this.#examples.find({ ...manifest, tasks }, mistakeFiles(manifest, mistake))
    const run = this.#mistakeRuns.getOrInsertComputed(key, find)
    run.catch(() => this.#mistakeRuns.delete(key))
    return run
  }

  async previewCode(lab: string, files: SubmittedFiles): Promise<CodePreview> {
    const manifest = findManifest(lab)
    const failure = await this.#previews.find(manifest, files)
    const diagram = failure && (failure.diagram ?? describeError(failure.message ?? failure.status))
    const uploaded = Object.entries(files).map(([path, text]) => ({ path, text }))
    const marked = uploaded.find(({ path }) => [path, basename(path)].includes(diagram?.code?.file ?? ''))
    const file = marked?.path ?? detectLanguage(manifest, uploaded).source?.main ?? manifest.files[0]!
    const lines = (files[file] ?? '').split(/\r\n?|\n/)
    return {
      file,
      lines,
      firstLine: 1,
      markedLine: marked && diagram?.code?.line,
      diagram,
      score: scoreOf(manifest, failure),
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#examples.close(), this.#previews.close()])
  }
}

export function mistakeFiles({ id, files }: Manifest, mistake: Mistake): SubmittedFiles {
  const patched = patchedSolution(id, files, mistake, 'mistakes.ts')
  return Object.fromEntries(Array.from(patched, ([name, { text }]) => [name, text]))
}

function scoreOf({ tasks }: Manifest, failure: TaskVerdict | undefined): CodeScore {
  const index = tasks.findIndex(({ id }) => id === failure?.task)
  const isBroken = failure !== undefined && failure.status !== 'failed' && tasks[index]?.tier !== 'stretch'
  return { tasksPassed: failure === undefined ? tasks.length : Math.max(0, index), taskCount: tasks.length, isBroken }
}

/** Keeps what the run did. The other fields name the solution's lines and variables, or suggest the fix. */
function withoutSpoilers({ sentence, headline, setting, comparison, figure }: FailureDiagram): FailureDiagram {
  const text = { sentence, setting, ...(headline !== undefined && { headline }), ...(comparison && { comparison }) }
  if (figure === undefined) return text
  if (figure.kind !== 'sequence') return { ...text, figure }
  return { ...text, figure: { ...figure, events: figure.events.map(({ change: _change, ...event }) => event) } }
}

/** Compilers give an error's location as `file:line:column`. */
function describeError(message: string): FailureDiagram {
  const headline = message.split('\n', 1)[0]!
  const [, file, line] = /([\w.-]{1,100}):(\d+):\d+/.exec(message) ?? []
  const code = file === undefined ? {} : { code: { file, line: Number(line), note: headline } }
  return { sentence: { should: 'The code should run', but: "it didn't" }, headline, setting: '', ...code }
}
