/** Help text and option parsing that several commands share. */
import type { Command } from 'commander'
import { gradeOptions } from '../class/grade-options.ts'
import { UsageError } from '../shared/failure.ts'

export const moduleHelp = "A module's name or number, or part of its name, such as gossip"
export const planHelp = 'Use a workshop plan: your own YAML file, or a built-in plan such as lecture'
export const portHelp = 'Port to serve on (default: 3030, or the next free port)'
export const noOpenHelp = 'Print the URL without opening a browser'
export const setHelp = 'Override a parameter (repeat for each parameter)'
export const ownLabHelp = 'Use your code from this lab instead of the built-in protocol'
export const hiddenTestsHelp = gradeOptions.key.help
export const jobsHelp = gradeOptions.jobs.help
export const interruptedHelp = 'Interrupted with Ctrl+C'

export const scenarioArguments = {
  '<scenario>': 'A built-in scenario (list them with "npx peerlab scenarios")',
  '<file>': 'A scenario file that you wrote, such as ./ring.ts',
}

/** Collects the values of a repeatable option. */
export function collect(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value]
}

/** Throws a UsageError if there's any input that the command would ignore. */
export function rejectUnused(unused: readonly string[], command: string, fix: string): void {
  if (unused.length === 0) return
  const list = new Intl.ListFormat('en-US', { type: 'disjunction' }).format(unused)
  throw new UsageError(`"${command}" doesn't accept ${list}.`, fix)
}

/** Returns the flags that the user passed, out of the named options. For example, `withNotes` gives `--with-notes`. */
export function passedFlags(command: Command, names: readonly string[]): readonly string[] {
  return command.options
    .filter(
      (option) =>
        names.includes(option.attributeName()) && command.getOptionValueSource(option.attributeName()) === 'cli',
    )
    .map((option) => option.long!)
}

export const allowSolutionsOption = [
  '--allow-solutions',
  "Use your own module's files as they are, even if students can then read a lab's solution",
] as const

export const answersHelp =
  "End each task's hints with its answer (the default, unless you withhold them from a class or a site)"

const { revision } = gradeOptions
export const revisionOption = [revision.flag, revision.help, revision.collect] as const
