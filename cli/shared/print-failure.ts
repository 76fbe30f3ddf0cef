import type { Command, CommanderError } from 'commander'
import { FileRefused } from '../../shared/file-refused.ts'
import type { Context } from './context.ts'
import { ExecutionError, exitCodes, CliError, missingPackageError, UsageError } from './failure.ts'
import { fullName } from './help/help-page.ts'
import { explainSystemError } from './system-failure.ts'
import { explainUnresolvedPackage } from './yarn-manifest.ts'
import { LabTextError } from '../../course/labs/text/lab-text-error.ts'

/** Prints the error and its suggested fix to stderr. Returns the exit code. */
export async function printFailure(error: unknown, { err }: Context): Promise<number> {
  const failure = toCliError(error)
  if (failure.exitCode === exitCodes.done) return exitCodes.done // commander also throws after printing help or the version
  err.line(`${err.red(err.bold('Error:'))} ${failure.message}`)
  if (failure.fix !== undefined) err.line(failure.fix)
  if (process.env['PEERLAB_DEBUG'] === '1') err.line((await import('node:util')).inspect(failure.cause ?? failure))
  return failure.exitCode
}

function toCliError(error: unknown): CliError {
  const unresolved = explainUnresolvedPackage(error)
  if (unresolved !== undefined) return unresolved
  if (error instanceof LabTextError)
    return new ExecutionError(`${error.message}.`, 'Fix the file and try again.', error)
  if (error instanceof FileRefused) return new UsageError(error.message, error.fix, error)
  return error instanceof CliError ? error : fromUnexpectedError(error)
}

/** Converts a commander error into our message format. */
export function fromCommander(error: CommanderError, command: Command): CliError {
  if (error.exitCode === 0) return new CliError(exitCodes.done, error.message)
  const [unknown = '', ...rest] = command.args
  switch (error.code) {
    case 'commander.unknownCommand':
      return new UnknownCommandError(unknown, rest, command, error)
    case 'commander.help': // `help` with an unknown command, or a command group without a subcommand
      return unknown === 'help'
        ? new UnknownCommandError(rest[0] ?? '', ['--help'], command, error)
        : missingSubcommandError(command, error)
    default:
      return new UsageError(formatCommanderMessage(error.message), usageAdvice(error, command), error)
  }
}

function usageAdvice({ message }: CommanderError, command: Command): string {
  const name = fullName(command)
  const wantsEveryLab =
    ['peerlab grade', 'peerlab lab check'].includes(name) && message.includes("unknown option '--all'")
  if (wantsEveryLab) return `To grade every required lab, run "npx peerlab grade" without --all or a lab's name.`
  return `For usage, run: npx ${name} --help`
}

function missingSubcommandError(command: Command, cause: unknown): UsageError {
  const name = fullName(command)
  const children = command.commands.map((child) => child.name()).join(', ')
  return new UsageError(`"${name}" requires a subcommand: ${children}.`, `For usage, run: npx ${name} --help`, cause)
}

export class UnknownCommandError extends UsageError {
  readonly word: string
  /** The arguments that follow the word. */
  readonly args: readonly string[]
  readonly group: Command

  constructor(word: string, args: readonly string[], group: Command, cause: unknown) {
    super(`Unknown command "${word}".`, `To list the commands, run: npx ${fullName(group)} --help`, cause)
    this.word = word
    this.args = args
    this.group = group
  }
}

/** Reformats a message such as `error: unknown option '--sede'\n(Did you mean --seed?)` as sentences on one line. */
function formatCommanderMessage(message: string): string {
  const [problem = '', suggestion] = message.replace(/^error: /, '').split(/\n\((Did you mean .*)\)$/)
  const sentence = problem.charAt(0).toUpperCase() + problem.slice(1)
  return `${sentence.replace(/\.?$/, '.')}${suggestion === undefined ? '' : ` ${suggestion}`}`
}

function fromUnexpectedError(error: unknown): CliError {
  const { message, code } = error instanceof Error ? (error as NodeJS.ErrnoException) : { message: String(error) }
  const firstLine = message.split('\n', 1)[0] ?? ''
  if (code === 'ERR_MODULE_NOT_FOUND' || code === 'MODULE_NOT_FOUND') return missingPackageError(firstLine, error)
  const system = explainSystemError(firstLine)
  if (system !== undefined) return new ExecutionError(system.message, system.fix, error)
  return new ExecutionError(firstLine, 'To see the stack trace, run the command again with PEERLAB_DEBUG=1.', error)
}
