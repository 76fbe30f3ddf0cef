import { CouldNotRun, WrongUse } from '../../shared/failure.ts'

/** `10-swarm/partners`: the run in which the student's code fails this task. Reports name runs so whose links are long. */
const taskName = /^([\w-]+)\/([\w-]+)$/

/**
 * What `peerlab run` was asked for, with the link to the run where a task of a lab was named. That run is looked for anew:
 * it is the smallest in which the file fails the task as it stands now.
 */
export async function linkOfTask<T extends string | undefined>(what: T): Promise<T | string> {
  const [, lab, task] = taskName.exec(what ?? '') ?? []
  if (lab === undefined || task === undefined) return what
  const { namedLab } = await import('../../labs/asked-lab.ts')
  const { foldersOf } = await import('../../grading/lab/lab-folders.ts')
  const { Grader } = await import('../../grading/grader.ts')
  const { fuzzerSeed, withFuzzer } = await import('../../grading/lab/with-fuzzer.ts')
  const manifest = fuzzerSeed(task) === undefined ? namedLab(lab) : withFuzzer(namedLab(lab), task)
  const { id, tasks } = manifest
  if (!tasks.some((each) => each.id === task)) {
    throw new WrongUse(`${id} has no task "${task}".`, `Its tasks are ${tasks.map((each) => each.id).join(', ')}.`)
  }
  const grader = new Grader()
  try {
    const report = await grader.grade(manifest, { folder: foldersOf(id).work, tasks: [task] })
    const { status, replay, message = '' } = report.tasks.find((each) => each.id === task)!
    if (replay !== undefined) return replay
    const check = `npx peerlab lab check ${id}`
    if (status === 'passed')
      throw new WrongUse(`Your code passes ${task} now: no run fails.`, `Check the lab: ${check}`)
    throw new CouldNotRun(`Your code fails ${task} before a run begins: ${message.split('\n', 1)[0]}`, `See: ${check}`)
  } finally {
    await grader.close()
  }
}
