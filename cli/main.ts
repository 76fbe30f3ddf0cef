import { homedir } from 'node:os'
import { Command } from 'commander'
import { arenaCommand } from './commands/arena.ts'
import { buildCommand } from './commands/build.ts'
import { classCommand } from './commands/class.ts'
import { courseCommand } from './commands/course.ts'
import { doctorCommand } from './commands/doctor.ts'
import { exportCommand } from './commands/export.ts'
import { gradeCommand } from './commands/grade.ts'
import { initCommand } from './commands/init.ts'
import { labCommand } from './commands/lab.ts'
import { liveCommand } from './commands/live.ts'
import { openCommand } from './commands/open.ts'
import { prepareCommand } from './commands/prepare.ts'
import { practiceCommand } from './commands/practice.ts'
import { rehearseCommand } from './commands/rehearse.ts'
import { roomCommand } from './commands/room.ts'
import { runCommand } from './commands/run.ts'
import { scenariosCommand } from './commands/scenarios.ts'
import { startCommand } from './commands/start.ts'
import { sweepCommand } from './commands/sweep.ts'
import { systemsCommand } from './commands/systems.ts'
import { traceCommand } from './commands/trace.ts'
import { createContext, type Context } from './context.ts'
import { exitCodes } from './failure.ts'
import { linkEngine } from './link-engine.ts'
import manifest from './package.json' with { type: 'json' }
import { fromCommander, printFailure } from './print-failure.ts'
import { isInstalled, projectRoot, workspaceRoot } from './project.ts'

/** These commands tell a student when the installed package has newer lab files than the workspace. */
const studentCommands = new Set(['lab', 'grade', 'practice', 'arena', 'start', 'doctor'])

/**
 * The `peerlab` command. Returns the exit code. A command is registered by one line here; its file in commands/ stays
 * small and imports what is heavy only when it is called, so that help and mistakes answer at once.
 */
export async function main(argv: readonly string[]): Promise<number> {
  endQuietlyOnBrokenPipe()
  if (isInstalled) linkEngine(projectRoot)
  return await runCommandLine(argv, createContext(argv))
}

/** The same with the outputs of the context, whatever process this is. */
export async function runCommandLine(argv: readonly string[], context: Context): Promise<number> {
  const program = createProgram(context)
  try {
    if (argv.every((argument) => argument === '--plain')) program.outputHelp()
    else await program.parseAsync(argv.map(expandHome), { from: 'user' })
    return Number(process.exitCode ?? exitCodes.done)
  } catch (error) {
    return await printFailure(error, context)
  }
}

/** `~/marks` and `--out=~/marks` as a shell of Unix reads them: cmd.exe and PowerShell leave them to the program. */
export function expandHome(argument: string): string {
  return argument.replace(/^(--[\w-]+=)?~(?=[\\/])/, (_, option = '') => `${option}${homedir()}`)
}

/** All commands, with their options. */
export function createProgram(context: Context): Command {
  const program = new Command('peerlab')
    .usage('<command> [options]')
    .description('Peerlab: learn peer-to-peer networking by running it.')
    .version(manifest.version, '-V, --version', 'print the version')
    .option('--plain', 'for screen readers: no color, no drawings, words instead of symbols')
    .helpCommand('help [command]', 'show help for a command')
    .addHelpText(
      'after',
      `
${context.out.bold('Examples:')}
  npx peerlab start                  open the course in the browser
  npx peerlab run gossip --seed 7    run a scenario here
  npx peerlab run --help             show what a command can do

Exit codes: 0 done, 1 checks failed, 2 wrong use, 3 could not run.`,
    )
  program.addCommand(initCommand(context))
  program.addCommand(startCommand(context))
  program.addCommand(buildCommand(context))
  program.addCommand(rehearseCommand(context))
  program.addCommand(roomCommand(context))
  program.addCommand(openCommand(context))
  program.addCommand(scenariosCommand(context))
  program.addCommand(systemsCommand(context))
  program.addCommand(runCommand(context))
  program.addCommand(sweepCommand(context))
  program.addCommand(liveCommand(context))
  program.addCommand(traceCommand(context))
  program.addCommand(labCommand(context))
  program.addCommand(arenaCommand(context))
  program.addCommand(practiceCommand(context))
  program.addCommand(gradeCommand(context))
  program.addCommand(classCommand(context))
  program.addCommand(courseCommand(context))
  program.addCommand(exportCommand(context))
  program.addCommand(doctorCommand(context))
  program.addCommand(prepareCommand(context), { hidden: true })
  program.hook('preSubcommand', async (_, command) => {
    if (!isInstalled || !studentCommands.has(command.name())) return
    const { announceUpdates } = await import('./init/init-workspace.ts')
    announceUpdates(context, workspaceRoot)
  })
  settle(program, context)
  return program
}

/** Gives a command and those below it the same manners: commander hands settings down only to those that it makes. */
function settle(command: Command, context: Context): void {
  command
    .helpOption('-h, --help', 'show help')
    .configureHelp({ showGlobalOptions: true, styleTitle: context.out.bold })
    .configureOutput({
      getOutHasColors: () => context.out.hasColour,
      getErrHasColors: () => context.err.hasColour,
      writeOut: (text) => context.out.write(text),
      // printFailure says what is wrong, in two lines and not with the whole help.
      outputError: () => {},
      writeErr: () => {},
    })
    .exitOverride((error) => {
      throw fromCommander(error, command)
    })
  for (const child of command.commands) settle(child, context)
}

/** A reader that has seen enough (`| head`) is no error. */
function endQuietlyOnBrokenPipe(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EPIPE') process.exit()
      throw error
    })
  }
}
