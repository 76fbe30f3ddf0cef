import { isLink, scenarios } from '@peerlab/engine'
import { distance } from 'fastest-levenshtein'
import { readPackagedManifests } from '../grading/lab/manifest.ts'
import { matchLabs } from '../grading/lab/match-names.ts'
import { UsageError } from '../shared/failure.ts'
import type { Command } from '../shared/help/command.ts'
import { fullName } from '../shared/help/help-page.ts'
import type { UnknownCommandError } from '../shared/print-failure.ts'
import { formatArgument } from '../shared/format.ts'
import { isTypo } from '../shared/suggest.ts'

/** Adds the commands that the user may have meant, from anywhere in the command tree. */
export function explainUnknownCommand(error: UnknownCommandError, program: Command): UsageError {
  const { word, args, group, message } = error
  const withFix = (...lines: string[]): UsageError => new UsageError(message, lines.join('\n') || error.fix, error)
  const suggest = (commands: Command[]): UsageError => withFix(...commands.flatMap((each) => describe(each, args)))
  const name = word.toLowerCase()
  const all = descendantsOf(program)
  const nearestFirst = [descendantsOf(group), all.filter(({ parent }) => parent === program), all]
  const find = (matches: (command: Command) => boolean): Command[] =>
    nearestFirst.find((commands) => commands.some(matches))?.filter(matches) ?? []

  const named = find((each) => [each.name(), ...each.aliases(), ...each.suggestedFor].includes(name))
  if (named.length > 0) return suggest(named)
  if (isLink(word)) return withFix('To replay a link, run: npx peerlab run "<link>"')
  if (group === program && scenarios.some(({ id }) => id === name))
    return withFix(`To run the ${name} scenario, use: npx peerlab run ${name} --seed 7`)
  const [sibling, other] = all.filter((each) => each.parent === group && resembles(name, each.name()))
  if (sibling !== undefined && other === undefined)
    return new UsageError(`${message} Did you mean "${sibling.name()}"?`, error.fix, error)
  // Almost any short word resembles a command in some group.
  const similar = find((each) => (each.parent === group || name.length > 4) && resembles(name, each.name()))
  if (similar.length > 0) return suggest(similar)
  const mayBeLab = group.name() === 'lab' || (group === program && /^\d/.test(word))
  const labs = mayBeLab ? matchLabs(readPackagedManifests(), word) : []
  const [misplaced] = find((each) => each.name() === args[0])
  if (labs.length > 0 && misplaced) return withFix(...describe(misplaced, [word, ...args.slice(1)]))
  return withFix(...labs.map(({ id }) => `To work on ${id}, run: npx peerlab lab watch ${id}`))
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
