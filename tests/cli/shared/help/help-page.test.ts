import type { Command } from 'commander'
import { describe, expect, test } from 'vitest'
import { helpPage, subcommandsOf } from '../../../../cli/shared/help/help-page.ts'
import { createProgram } from '../../../../cli/main.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { runCli } from '../../support/workspace.ts'

restoreAfterEach()

const program = createProgram(terminal())
const withDescendants = (command: Command): Command[] => [command, ...subcommandsOf(command).flatMap(withDescendants)]
const commands = withDescendants(program).map((command) => ({ command, ...helpPage(command) }))

async function helpOf(name: string): Promise<string> {
  const { code, out, err } = await runCli(`${name} --help`.replace('peerlab ', ''))
  expect({ code, err }).toEqual({ code: 0, err: '' })
  return out
}

/** Returns the first column under a heading, as a script would read it. */
function termsUnder(heading: string, help: string): string[] {
  const section = help.split(/^(?=\S)/m).find((text) => text.startsWith(`${heading}\n`)) ?? ''
  return section.match(/(?<=^ {2})\S.*?(?= {2}|$)/gm) ?? []
}

test('the main help groups the commands by role and omits the command that only npm calls', async () => {
  const help = await helpOf('peerlab')
  expect(help.match(/(?<=^ )\w+(?=:$)/gm)).toEqual(['Learn', 'Present', 'Teach', 'Experiment', 'Author'])
  expect(help).toMatch(/^ Teach:\n {2}class .*\n {2}grade .*\n\n/m)
  const names = program.commands.map((command) => command.name())
  expect(termsUnder('Commands:', help)).toEqual(names.filter((name) => name !== 'prepare'))
})

describe.each(commands)('the help of $name', ({ command, name, examples }) => {
  test('lists every subcommand and option under the standard headings, even if they are grouped', async () => {
    const help = await helpOf(name)
    expect(help).toMatch(new RegExp(`^Usage: ${name} [^]*--plain`))
    const names = subcommandsOf(command).map((child) => child.name())
    expect(termsUnder('Commands:', help).toSorted()).toEqual(names.toSorted())
    expect(termsUnder('Options:', help).toSorted()).toEqual(
      [...command.options.filter(({ hidden }) => !hidden).map(({ flags }) => flags), '-h, --help'].toSorted(),
    )
  })

  test('the help text wraps at 80 columns', () => {
    const lines = command
      .configureOutput({ getOutHelpWidth: () => 80 })
      .helpInformation()
      .split('\n')
    const commandLines = examples.map(([, commandLine]) => `    ${commandLine}`)
    expect(lines.filter((line) => line.length > 80 && !commandLines.includes(line))).toEqual([])
  })
})

test.each(commands.flatMap(({ examples }) => examples))('the example "%s" uses only options that exist', (_, line) => {
  const target = commands.findLast(({ name }) => `${line} `.startsWith(`npx ${name} `))!
  const known = target.command.options.map(({ long }) => long)
  expect(known).toEqual(expect.arrayContaining(line.match(/(?<= )--[a-z-]+/g) ?? []))
})

test('a quoted command is never split across lines', async () => {
  expect(await helpOf('peerlab run')).toContain('"npx peerlab scenarios"')
})

test('"sweep merge" omits the options that only apply to "sweep"', async () => {
  expect(termsUnder('Global Options:', await helpOf('peerlab sweep merge'))).toEqual(['--plain', '-V, --version'])
})

test('headings are bold on a color terminal', async () => {
  expect((await runCli('lab --help', { isTTY: true, hasColor: true })).out).toMatch(/^\p{Cc}\[1mUsage:/u)
})
