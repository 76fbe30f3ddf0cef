import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import type { FailingRun } from '@peerlab/engine/judging'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import { Grader } from '../../grading/grader.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { workingLanguage } from '../../grading/languages/index.ts'
import type { TaskReport } from '../../grading/report.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, exitCodes, UsageError } from '../../shared/failure.ts'
import { wrapLine } from '../check-screen.ts'
import { translateFailure } from '../languages/translate.ts'
import { ProgressFile } from '../progress.ts'
import { requireTask, resolveLab, splitTask } from '../resolve-lab.ts'
import { indented } from '../show-task.ts'
import { buildDebugScript, type DebugScript } from './debug-script.ts'
import type { DebugRequest } from './debugged-process.ts'
import { inspectModule } from './inspect-module.ts'
import { messageWithout } from '../../grading/failure-details.ts'
import { describeRecovery } from '../deleted-files.ts'

/** Implements `peerlab lab debug`. `target` is a lab, or a lab and a task as in `03-gossip/once`. */
export async function debugLab({ out }: Context, target: string | undefined, portText: string): Promise<void> {
  const requestedPort = parsePort(portText)
  const [lab, taskId] = target === undefined ? [] : splitTask(target)
  const manifest = taskId === undefined ? resolveLab(lab, new ProgressFile()) : requireTask(lab!, taskId)
  const { id } = manifest
  const language = workingLanguage(manifest)
  const isScript = language === 'ts'
  const session = isScript ? { port: await findPort(requestedPort), script: await bundle(manifest) } : undefined
  out.line(`Checking ${taskId === undefined ? id : `${id}/${taskId}`} …`)
  const { task, run } = await findRun(manifest, taskId)
  if (task === undefined) {
    out.line(`There's no failure to debug, because your code passes every task in ${id}.`)
    return out.line(`To step through a passing task, run: npx peerlab lab debug ${id}/${manifest.tasks[0]!.id}`)
  }
  const failure = translateFailure(task, manifest, language)
  const describe = (details: string): string => `${task.title} (${task.status})${details && `\n\n${indented(details)}`}`
  const message = describe(messageWithout(failure, ['debug']))
  // In a terminal, the replay link would push the failure off the screen.
  const lines = describe(messageWithout(failure, ['debug', 'replay'])).split('\n')
  out.line(`\n${out.isTerminal ? lines.map((line) => wrapLine(line, out.columns)).join('\n') : message}\n`)
  if (
    task.status === 'missing' ||
    run?.index === -1 ||
    (run === undefined && (task.status === 'passed' || !isScript))
  ) {
    throw new ExecutionError(
      `There's nothing to step through, because none of your code runs in "${task.id}".`,
      `Fix the problem above, and then run: npx peerlab lab check ${id}`,
    )
  }
  if (session === undefined) {
    await inspectModule(out, manifest, run!, language)
    if (failure.replay === undefined) return
    return out.line(`\nTo step through every event and each node's state, run: npx peerlab open "${failure.replay}"`)
  }
  await runDebuggedProcess({ ...session, run, message })
}

function parsePort(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text)
  throw new UsageError(`Invalid port "${text}" for --port.`, 'Use a number from 1 to 65535, or 0 for any free port.')
}

/** Checks that the port is free, because Node's inspector only prints a warning if it isn't. */
async function findPort(port: number): Promise<number> {
  const server = createServer().listen(port, '127.0.0.1')
  try {
    await once(server, 'listening')
  } catch (error) {
    throw new ExecutionError(
      `Couldn't listen on port ${port}. Another debug session may be using it.`,
      `Stop that session, or choose a different port, such as --port ${port === 9230 ? 9231 : 9230}.`,
      error,
    )
  }
  const address = server.address() as AddressInfo
  await once(server.close(), 'close')
  return address.port
}

async function bundle(manifest: Manifest): Promise<DebugScript> {
  const { id, files } = manifest
  try {
    return await buildDebugScript(foldersOf(id).work, files[0]!)
  } catch (error) {
    if (!(error instanceof LabProblem)) throw error
    const fix = describeRecovery(manifest) ?? 'Fix this first.'
    throw new ExecutionError(`Couldn't load your code for lab ${id}: ${error.message}`, fix, error)
  }
}

/** Grades the given task, or else finds the first failing one. The sandbox stops infinite loops for us. */
async function findRun(
  manifest: Manifest,
  taskId: string | undefined,
): Promise<{ readonly task: TaskReport | undefined; readonly run: FailingRun | undefined }> {
  const runs = new Map<string, FailingRun>()
  const grader = new Grader()
  try {
    const { tasks } = await grader.grade(manifest, {
      folder: foldersOf(manifest.id).work,
      language: workingLanguage(manifest),
      ...(taskId !== undefined && { tasks: [taskId] }),
      stopOnSandboxLoss: true,
      onRun: (id, run) => void runs.set(id, run),
    })
    const task = tasks.find(({ id, status }) => (taskId === undefined ? status !== 'passed' : id === taskId))
    return { task, run: task && runs.get(task.id) }
  } finally {
    await grader.close()
  }
}

async function runDebuggedProcess(request: DebugRequest): Promise<void> {
  const program = fileURLToPath(new URL('debugged-process.ts', import.meta.url))
  const child = fork(program, {
    serialization: 'advanced',
    execArgv: [],
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
  // The debugged process can't respond while it's paused at a breakpoint or stuck in a loop.
  const stop = (): void => void child.kill('SIGKILL')
  const stopEvents = ['exit', 'SIGINT', 'SIGTERM', 'SIGHUP']
  for (const event of stopEvents) process.on(event, stop)
  try {
    child.send(request)
    const [code] = (await once(child, 'exit')) as [number | null]
    if (code !== 0 && code !== null) process.exitCode = exitCodes.couldNotRun
  } finally {
    for (const event of stopEvents) process.off(event, stop)
  }
}
