import type { Command, Help } from 'commander'
import { helpPage, type Entry, type Group } from './help-page.ts'

/** Longer lines are hard to read, even if the terminal has room for them. */
const maxColumns = 100

/** A term longer than this gets its own line, so that it doesn't narrow the description column for the whole list. */
const maxTermColumns = 24

/**
 * Formats a command's help for a terminal. Scripts find commands and options under commander's usual headings, so we
 * keep those and show our groups as indented subheadings, as GNU tools do.
 */
export function terminalHelp(command: Command, help: Help): string {
  const page = helpPage(command)
  const columns = Math.min(help.helpWidth ?? 80, maxColumns)
  const heading = (title: string): string => help.styleTitle(`${title}:`)
  const wrap = (text: string, indent = 0): string => {
    // Masking the spaces keeps a quoted command on one line, so that it can be copied.
    const masked = text.replace(/"[^"]*"/g, (quoted) => quoted.replaceAll(' ', '\0'))
    const wrapped = help.boxWrap(masked, columns - indent).replaceAll('\0', ' ')
    return wrapped.replaceAll('\n', `\n${' '.repeat(indent)}`)
  }

  const list = (title: string, groups: readonly Group[], alignedWith = groups): string => {
    const terms = alignedWith.flatMap(({ entries }) => entries.map(([term]) => term.length))
    const width = Math.max(0, ...terms.filter((length) => length <= maxTermColumns))
    const row = ([term, description]: Entry): string => {
      const start = term.length > width ? `${term}\n  ${' '.repeat(width)}` : term.padEnd(width)
      return `  ${start}  ${wrap(description, width + 4)}`
    }
    const blocks = groups
      .filter(({ entries }) => entries.length > 0)
      .map((group) => [...(group.title === '' ? [] : [` ${heading(group.title)}`]), ...group.entries.map(row)])
    return blocks.length === 0 ? '' : `${heading(title)}\n${blocks.map((lines) => lines.join('\n')).join('\n\n')}`
  }

  const argumentGroups = [{ title: '', entries: page.arguments }]
  const inputs = [...argumentGroups, ...page.options, ...page.globalOptions]
  const examples = page.examples.map(([caption, commandLine]) => `  ${wrap(`${caption}:`, 2)}\n    ${commandLine}`)
  const sections = [
    `${heading('Usage')} ${page.usage.join('\n       ')}`,
    wrap(page.description),
    list('Commands', page.commands),
    list('Arguments', argumentGroups, inputs),
    list('Options', page.options, inputs),
    list('Global Options', page.globalOptions, inputs),
    ...page.notes.map((note) => wrap(note)),
    ...page.lists.map(({ title, entries }) => list(title, [{ title: '', entries }])),
    examples.length === 0 ? '' : `${heading('Examples')}\n${examples.join('\n\n')}`,
    wrap(page.footer),
  ]
  return `${sections.filter((section) => section !== '').join('\n\n')}\n`
}
