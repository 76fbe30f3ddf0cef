import { isLink, scenarios } from '@peerlab/engine'
import { distance } from 'fastest-levenshtein'
import { readPackagedManifests, type Manifest } from '../grading/lab/manifest.ts'
import { matchLabs } from '../grading/lab/match-names.ts'
import { UsageError } from '../shared/failure.ts'
import type { Command } from '../shared/help/command.ts'
import { fullName } from '../shared/help/help-page.ts'
import type { UnknownCommandError } from '../shared/print-failure.ts'
import { formatArgument } from '../shared/format.ts'
import { isTypo } from '../shared/suggest.ts'

/** What the user typed in place of a command. */
interface Guess extends Pick<UnknownCommandError, 'word' | 'args' | 'group'> {
  /** The word in lowercase. */
  readonly name: string
  readonly program: Command
}

interface Advice {
  /** The name to offer after "Did you mean". */
  readonly correction?: string
  /** If there are any lines, they replace the pointer to `--help`. */
  readonly lines?: readonly string[]
}

/** Adds the commands that the user may have meant, from anywhere in the command tree. */
export function explainUnknownCommand(error: UnknownCommandError, program: Command): UsageError {
  const { word, args, group, message } = error
  const guess: Guess = { word, args, group, name: word.toLowerCase(), program }
  const advice =
    asCommandName(guess) ??
    asLink(guess) ??
    asScenario(guess) ??
    asTypoInGroup(guess) ??
    asSimilarCommand(guess) ??
    asLabBeforeCommand(guess) ??
    asLab(guess) ??
    asTypoOfHelp(guess)
  const question = advice?.correction === undefined ? '' : ` Did you mean "${advice.correction}"?`
  return new UsageError(message + question, advice?.lines?.join('\n') || error.fix, error)
}

function asCommandName(guess: Guess): Advice | undefined {
  return suggestNearest(guess, (each) => [each.name(), ...each.suggestedFor].includes(guess.name))
}

function asLink({ word }: Guess): Advice | undefined {
  return isLink(word) ? { lines: ['To replay a link, run: npx peerlab run "<link>"'] } : undefined
}

function asScenario({ name, group, program }: Guess): Advice | undefined {
  if (group !== program || !scenarios.some(({ id }) => id === name)) return undefined
  return { lines: [`To run the ${name} scenario, use: npx peerlab run ${name} --seed 7`] }
}

function asTypoInGroup({ name, group, program }: Guess): Advice | undefined {
  const siblings = descendantsOf(program).filter((each) => each.parent === group && resembles(name, each.name()))
  return siblings.length === 1 ? { correction: siblings[0]!.name() } : undefined
}

function asSimilarCommand(guess: Guess): Advice | undefined {
  const { name, group } = guess
  // Almost any short word resembles a command in some group.
  return suggestNearest(guess, (each) => (each.parent === group || name.length > 4) && resembles(name, each.name()))
}

/** For example, `lab gossip hint` means `lab hint gossip`. */
function asLabBeforeCommand(guess: Guess): Advice | undefined {
  const [commandName, ...rest] = guess.args
  const [command] = findNearest(guess, (each) => each.name() === commandName)
  if (command === undefined || findLabs(guess).length === 0) return undefined
  return { lines: describe(command, [guess.word, ...rest]) }
}

function asLab(guess: Guess): Advice | undefined {
  const labs = findLabs(guess)
  if (labs.length === 0) return undefined
  return { lines: labs.map(({ id }) => `To work on ${id}, run: npx peerlab lab watch ${id}`) }
}

/** Commander doesn't list `help` among a group's commands. */
function asTypoOfHelp({ word, name }: Guess): Advice | undefined {
  return word !== 'help' && resembles(name, 'help') ? { correction: 'help' } : undefined
}

function suggestNearest(guess: Guess, matches: (command: Command) => boolean): Advice | undefined {
  const commands = findNearest(guess, matches)
  if (commands.length === 0) return undefined
  return { lines: commands.flatMap((command) => describe(command, guess.args)) }
}

/** Returns the matches within the group, or else at the top level, or else anywhere. */
function findNearest({ group, program }: Guess, matches: (command: Command) => boolean): Command[] {
  const all = descendantsOf(program)
  const nearestFirst = [descendantsOf(group), all.filter(({ parent }) => parent === program), all]
  return nearestFirst.find((commands) => commands.some(matches))?.filter(matches) ?? []
}

function findLabs({ word, group, program }: Guess): readonly Manifest[] {
  const mayBeLab = group.name() === 'lab' || (group === program && /^\d/.test(word))
  return mayBeLab ? matchLabs(readPackagedManifests(), word) : []
}

/** Leaves out the internal commands, which have no summary. */
function descendantsOf({ commands }: UnknownCommandError['group']): Command[] {
  return commands.flatMap((child) => (child.summary() === '' ? [] : [child as Command, ...descendantsOf(child)]))
}

/** Also accepts an abbreviation, and one edit in a name as short as "run". */
function resembles(word: string, name: string): boolean {
  return isTypo(word, name) || distance(word, name) === 1 || (word.length >= 3 && name.startsWith(word))
}

/** Returns a line with the whole command, or none if the command lacks one of the options. */
function describe(command: Command, args: readonly string[]): string[] {
  const options = args.filter((arg) => arg.startsWith('--'))
  const known = ['--help', ...command.options.map(({ long }) => long)]
  if (options.some((option) => !known.includes(option.split('=')[0]))) return []
  const declared = command.registeredArguments
  const words =
    args.length === 0 || (declared.length === 0 && command.commands.length === 0 && options.length === 0)
      ? declared.filter(({ required }) => required).map((argument) => `<${argument.name()}>`)
      : args.map(formatArgument)
  return [`${command.summary()}: npx ${[fullName(command), ...words].join(' ')}`]
}
