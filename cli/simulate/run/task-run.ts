import { isLink } from '@peerlab/engine'
import { ExecutionError, UsageError } from '../../shared/failure.ts'

/**
 * Resolves `<lab>/<task>` to the link of the smallest run in which the current code fails that task, which requires
 * grading it again. Reports use this form if the link is too long. Any other argument is returned unchanged.
 */
export async function resolveTaskLink<T extends string | undefined>(target: T): Promise<T | string> {
  // Most targets are scenarios or links, which shouldn't have to load the labs.
  if (!target?.includes('/') || isLink(target)) return target
  const { requireTask, splitTask } = await import('../../labs/resolve-lab.ts')
  const [lab, task] = splitTask(target)
  if (task === undefined) return target
  const { foldersOf } = await import('../../grading/lab/lab-folders.ts')
  const { Grader } = await import('../../grading/grader.ts')
  const { workingLanguage } = await import('../../grading/languages/index.ts')
  const manifest = requireTask(lab, task)
  const { id } = manifest
  const grader = new Grader()
  try {
    const report = await grader.grade(manifest, {
      folder: foldersOf(id).work,
      language: workingLanguage(manifest),
      tasks: [task],
    })
    const { status, replay, message = '' } = report.tasks.find((each) => each.id === task)!
    if (replay !== undefined) return replay
    const checkCommand = `npx peerlab lab check ${id}`
    if (status === 'passed')
      throw new UsageError(
        `There's no failure to replay, because your code now passes "${task}".`,
        `To check the other tasks, run: ${checkCommand}`,
      )
    throw new ExecutionError(
      `There's no run to replay, because your code fails "${task}" before a simulation starts: ${message.split('\n', 1)[0]}`,
      `For details, run: ${checkCommand}`,
    )
  } finally {
    await grader.close()
  }
}
