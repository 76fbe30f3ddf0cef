import type { FailureDiagram } from '@peerlab/engine/judging'
import type { SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import { findDeclaration, taskPlace } from '../../../course/labs/task-place.ts'
import type { CodePreview, CodeScore } from '../../../stage/protocol/lab-board.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { detectLanguage } from '../../grading/languages/index.ts'
import type { TaskVerdict } from '../../grading/report.ts'
import { listUpload } from '../workers/write-upload.ts'

/** Lists a volunteer's files for the board, and finds the lines that matter for their first failure. */
export function toPreview(manifest: Manifest, sent: SubmittedFiles, failure: TaskVerdict | undefined): CodePreview {
  const uploaded = listUpload(sent)
  const main = detectLanguage(manifest, uploaded).source?.main ?? manifest.files[0]
  const files = uploaded
    .sort((a, b) => Number(b.path === main) - Number(a.path === main))
    .map(({ path, text }) => ({ path, lines: text.split(/\r\n?|\n/) }))
  const diagram = failure && (failure.diagram ?? describeError(failure.message ?? failure.status))
  const place = findFault(files, diagram) ?? findTaskCode(manifest, files, sent, failure?.task ?? '')
  return { files, place, diagram, score: scoreOf(manifest, failure) }
}

type Files = CodePreview['files']

/** A diagram may name a file without its directory. If two files have that name, we mark neither. */
function findFault(files: Files, diagram: FailureDiagram | undefined): CodePreview['place'] | undefined {
  const code = diagram?.code
  const [only, other] = files.filter(({ path }) => `/${path}`.endsWith(`/${code?.file}`))
  if (code === undefined || only === undefined || other !== undefined) return undefined
  return { file: only.path, line: code.line, isFault: true }
}

/** Returns the handler that the task is about, or else the one that most bugs are in. */
function findTaskCode(manifest: Manifest, files: Files, sent: SubmittedFiles, task: string): CodePreview['place'] {
  const { file, line, ranges } = taskPlace({ ...manifest, files: files.map(({ path }) => path) }, task, sent)
  if (ranges[0] !== undefined) return { file, line: ranges[0].from, isFault: false }
  for (const { path, lines } of files) {
    const handler = findDeclaration(lines, 'onMessage')
    if (handler !== undefined) return { file: path, line: handler.from, isFault: false }
  }
  return { file, line, isFault: false }
}

function scoreOf({ tasks }: Manifest, failure: TaskVerdict | undefined): CodeScore {
  const index = tasks.findIndex(({ id }) => id === failure?.task)
  const isBroken = failure !== undefined && failure.status !== 'failed' && tasks[index]?.tier !== 'stretch'
  return { passedInOrder: failure === undefined ? tasks.length : Math.max(0, index), taskCount: tasks.length, isBroken }
}

/** Compilers give an error's location as `file:line:column`. */
function describeError(message: string): FailureDiagram {
  const headline = message.split('\n', 1)[0]!
  const [, file, line] = /([\w.-]{1,100}):(\d+):\d+/.exec(message) ?? []
  const code = file === undefined ? {} : { code: { file, line: Number(line), note: headline } }
  return { sentence: { should: 'The code should run', but: "it didn't" }, headline, setting: '', ...code }
}
