import type { Command } from 'commander'
import { helpPage, subcommandsOf, type Entry, type Group, type HelpPage } from '../../cli/shared/help/help-page.ts'
import { code, codeBlock, document, headingLink, table, text } from './markdown.ts'

/** Renders the help of every visible command as one Markdown page. */
export function cliReference(program: Command): string {
  const root = helpPage(program)
  return document([
    '# CLI reference',
    'This page lists every `peerlab` command with its arguments, options, and examples.',
    'Run a command as `npx peerlab <command>`, and add `--help` to read the same text in your terminal. To update ' +
      'this page, edit the help text in `cli/commands/` and run `npm run generate`.',
    '## Commands',
    table(
      ['Role', 'Command', 'Description'],
      root.commands.flatMap(({ title, entries }) =>
        entries.map((entry, i) => [i === 0 ? `**${title}**` : '', ...commandRow(root, entry)]),
      ),
    ),
    '## Global options',
    'Every command accepts these options.',
    ...root.options.map(({ entries }) => definitions('Option', entries)),
    ...root.lists.flatMap(({ title, entries }) => [`## ${title}`, definitions('Value', entries)]),
    ...subcommandsOf(program).flatMap((command) => commandSections(command, '##')),
  ])
}

function commandSections(command: Command, level: string): string[] {
  const page = helpPage(command)
  const subcommands = page.commands.flatMap(({ entries }) => entries.map((entry) => commandRow(page, entry)))
  return [
    `${level} ${page.name}`,
    prose(page.description),
    codeBlock('text', page.usage.join('\n')),
    table(['Command', 'Description'], subcommands),
    definitions('Argument', page.arguments),
    ...page.options.map(optionTable),
    ...page.notes.map(prose),
    ...page.lists.map(({ title, entries }) => definitions(title, entries)),
    table(
      ['Example', 'Command'],
      page.examples.map(([caption, line]) => [prose(caption), code(line)]),
    ),
    ...subcommandsOf(command).flatMap((child) => commandSections(child, `${level}#`)),
  ]
}

function commandRow(parent: HelpPage, [name, summary]: Entry): string[] {
  return [headingLink(code(name), `${parent.name} ${name}`), prose(summary)]
}

function optionTable({ title, entries }: Group): string {
  const own = entries.filter(([flags]) => !flags.endsWith('--help'))
  return definitions(title === '' ? 'Option' : `${title} options`, own)
}

function definitions(header: string, entries: readonly Entry[]): string {
  return table(
    [header, 'Description'],
    entries.map(([term, description]) => [term.split(', ').map(code).join(', '), prose(description)]),
  )
}

const literals = [
  /"[^"]+"/, // text to type
  /<[^>]+>/, // an HTML tag
  /\{[^}]+\}/, // a JSON shape
  /--[a-z][a-z-]*/, // a flag
  /\w[\w-]*=[\w.,:]*\w/, // a parameter with its values
  /(?<![^\s(])(?:\.\w*)?\/[\w./-]*\w/, // a path
  /[\w<>/-]+\.(?:md|ts|js|json|pdf|zip)\b/, // a file name
]
const literalPattern = new RegExp(`(${literals.map(({ source }) => source).join('|')})`)

/** Help is plain text, so we mark up its literals here and turn its references to the manual into links. */
function prose(help: string): string {
  const markUp = (part: string, i: number): string => {
    if (i % 2 === 0) return text(part)
    const page = /^docs\/(.+\.md)$/.exec(part)?.[1]
    return page === undefined ? code(part.replace(/^"|"$/g, '')) : `[${part}](${page})`
  }
  return help.split(literalPattern).map(markUp).join('')
}
