import { packageManagerOf } from './add-command.ts'
import { isInstalled, workspaceRoot } from './project.ts'

export const exitCodes = { done: 0, checksFailed: 1, wrongUse: 2, couldNotRun: 3 } as const

/** An expected error, which the CLI prints without a stack trace. */
export class CliError extends Error {
  override readonly name: string = 'CliError'
  readonly exitCode: number
  /** The suggested fix, printed on its own line. */
  readonly fix: string | undefined

  constructor(exitCode: number, message: string, fix?: string, cause?: unknown) {
    super(message, { cause })
    this.exitCode = exitCode
    this.fix = fix
  }
}

/** The user passed an invalid command, argument, or option. */
export class UsageError extends CliError {
  override readonly name = 'UsageError'

  constructor(message: string, fix?: string, cause?: unknown) {
    super(exitCodes.wrongUse, message, fix, cause)
  }
}

/** The usage was valid, but something that the command depends on is missing or broken. */
export class ExecutionError extends CliError {
  override readonly name = 'ExecutionError'

  constructor(message: string, fix?: string, cause?: unknown) {
    super(exitCodes.couldNotRun, message, fix, cause)
  }
}

/** @param detail Node's message about the missing package */
export function missingPackageError(detail: string, cause?: unknown): ExecutionError {
  const { install, add } = packageManagerOf(workspaceRoot)
  return new ExecutionError(
    `${isInstalled ? 'A required package is missing' : 'The installation is incomplete'}: ${detail}`,
    isInstalled
      ? `Run "${install}" to restore it. If your own code imports it, add it with: ${add} <package>`
      : 'Run "npm ci" in Peerlab\'s directory and try again.',
    cause,
  )
}

/**
 * Throws on Bun's runtime, which reports a Node version, but lacks Node's permission model and parts of its inspector.
 *
 * @param feature The subject of the error message, such as `The grader`.
 */
export function requireNode(feature: string): void {
  const { bun } = process.versions
  if (bun === undefined) return
  throw new ExecutionError(
    `${feature} needs Node, but Peerlab is running on Bun ${bun}.`,
    'Install Node if you haven\'t yet, and run the command with "bunx peerlab", without --bun.',
  )
}

/** Stops the command to ask for information that only the user has. The suggested fix explains how to provide it. */
export function inputRequiredError(message: string, fix: string): CliError {
  return new CliError(exitCodes.checksFailed, message, fix)
}
