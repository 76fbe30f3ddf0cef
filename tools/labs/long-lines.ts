import type { Manifest } from '../../cli/grading/lab/manifest.ts'
import { starterText } from '../../cli/grading/lab/starter.ts'
import { answerVersions } from '../../cli/labs/course/answer-versions.ts'
import { solutionText } from '../../cli/labs/starter/solution-text.ts'

/** The width of the browser's editor, and of a default terminal. */
export const maxColumns = 80

/** The lines of a lab's starter, pasted answers, and solution that would wrap. */
export function longLines(manifest: Manifest): string[] {
  const sources = [
    ...manifest.files.flatMap((file) => [starterText(manifest, file), solutionText(manifest.id, file)]),
    ...answerVersions(manifest).flatMap((files) => Array.from(files.values(), ({ text }) => text)),
  ]
  const lines = new Set(sources.flatMap((source) => source.split(/\r?\n/)))
  return [...lines].filter((line) => line.length > maxColumns)
}
