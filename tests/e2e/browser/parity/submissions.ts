import { mistakesOf, validDesignsOf } from '../../../../cli/grading/lab/contract-of.ts'
import type { Manifest } from '../../../../cli/grading/lab/manifest.ts'
import type { DerivedFiles } from '../../../../cli/labs/starter/derived-file.ts'
import { starterFiles } from '../../../../cli/labs/starter/marked-solution.ts'
import { patchedSolution, solutionText } from '../../../../cli/labs/starter/solution-text.ts'

export interface Submission {
  readonly lab: Manifest
  readonly name: string
  readonly files: Readonly<Record<string, string>>
  /** The tasks to grade. */
  readonly tasks: readonly string[]
}

export function submissionOf(lab: Manifest, name: string, files, tasks = lab.tasks.map(({ id }) => id)): Submission {
  return { lab, name, files, tasks }
}

const textsOf = (files: DerivedFiles) => Object.fromEntries(Array.from(files, ([file, { text }]) => [file, text]))

/** Returns the code that comes with a lab. A known-wrong solution has only the task that it's meant to fail. */
export async function submissionsOf(lab: Manifest) {
  const patched = (patch, list) => textsOf(patchedSolution(lab.id, lab.files, patch, list))
  const solution = Object.fromEntries(lab.files.map((file) => [file, solutionText(lab.id, file)]))
  return {
    lab,
    starter: submissionOf(lab, 'the starter', textsOf(starterFiles(lab))),
    solution: submissionOf(lab, 'the solution', solution),
    designs: (await validDesignsOf(lab.id)).map((design) =>
      submissionOf(lab, design.name, patched(design, 'valid-designs.ts')),
    ),
    mistakes: (await mistakesOf(lab.id)).map((mistake) => ({
      ...submissionOf(lab, mistake.name, patched(mistake, 'mistakes.ts'), [mistake.task]),
      mistake,
    })),
  }
}
