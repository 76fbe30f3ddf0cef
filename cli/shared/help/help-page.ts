import type { Command as BaseCommand, Option } from 'commander'
import { Command, type Definitions } from './command.ts'

export type Entry = readonly [term: string, description: string]

export interface Group {
  /** The group's heading. Empty if the list isn't divided into groups. */
  readonly title: string
  readonly entries: readonly Entry[]
}

/** The content of a command's help, independent of the output format. */
export interface HelpPage {
  /** The full name, such as `peerlab lab check`. */
  readonly name: string
  readonly usage: readonly string[]
  readonly description: string
  readonly commands: readonly Group[]
  readonly arguments: readonly Entry[]
  readonly options: readonly Group[]
  readonly globalOptions: readonly Group[]
  readonly notes: readonly string[]
  readonly lists: readonly Group[]
  readonly examples: readonly (readonly [caption: string, commandLine: string])[]
  readonly footer: string
}

export function helpPage(command: BaseCommand): HelpPage {
  const help = command.createHelp()
  const details = command instanceof Command ? command.helpDetails : {}
  const name = fullName(command)
  const declaredArguments = command.registeredArguments.map((argument): Entry => {
    const term = `${argument.name()}${argument.variadic ? '...' : ''}`
    return [argument.required ? `<${term}>` : `[${term}]`, oneLine(argument.description)]
  })
  const forms = command.usage().split('\n')
  return {
    name,
    usage: forms.map((form) => `${name} ${form}`),
    description: oneLine(command.description()),
    commands: commandGroups(command),
    arguments: details.arguments === undefined ? declaredArguments : entriesOf(details.arguments),
    options: groupsOf(help.visibleOptions(command), (option) => option.helpGroupHeading ?? '', optionEntry),
    globalOptions: groupsOf(
      help.visibleGlobalOptions(command).filter(({ long }) => !command.options.some((own) => own.long === long)),
      (option) => inheritedTitle(option, command),
      optionEntry,
    ).toSorted((a, b) => a.title.length - b.title.length),
    notes: (details.notes ?? []).map(oneLine),
    lists: Object.entries(details.lists ?? {}).map(([title, list]) => ({ title, entries: entriesOf(list) })),
    examples: Object.entries(details.examples ?? {}),
    footer: details.footer ?? '',
  }
}

function commandGroups(command: BaseCommand): Group[] {
  const help = command.createHelp()
  return groupsOf(
    subcommandsOf(command),
    (child) => child.helpGroup(),
    (child) => [child.name(), oneLine(help.subcommandDescription(child))],
  )
}

/** Excludes hidden commands and commander's own `help` command. */
export function subcommandsOf(command: BaseCommand): readonly BaseCommand[] {
  const visible = command.createHelp().visibleCommands(command)
  return command.commands.filter((child) => visible.includes(child))
}

export function fullName(command: BaseCommand): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`
}

/**
 * Commander lets a subcommand accept its parent's options, but only the top-level program's options apply to
 * subcommands.
 */
function inheritedTitle(option: Option, { parent }: BaseCommand): string {
  const isParentOnly = parent !== null && parent.parent !== null && parent.options.includes(option)
  return isParentOnly ? `Inherited from "${fullName(parent)}" (no effect here)` : ''
}

function optionEntry({ flags, description, defaultValue }: Option): Entry {
  return [flags, oneLine(typeof defaultValue === 'string' ? `${description} (default: ${defaultValue})` : description)]
}

function groupsOf<T>(items: readonly T[], titleOf: (item: T) => string, entryOf: (item: T) => Entry): Group[] {
  return [...Map.groupBy(items, titleOf)].map(([title, members]) => ({ title, entries: members.map(entryOf) }))
}

function entriesOf(definitions: Definitions): Entry[] {
  return Object.entries(definitions).map(([term, description]) => [term, oneLine(description)])
}

function oneLine(text: string): string {
  return text.replace(/\s*\n\s*/g, ' ')
}
