/** Parses every command, plan, and class file in the manual with Peerlab's own parsers. The slow tests here run them. */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command, CommanderError } from 'commander'
import { describe, expect, test } from 'vitest'
import { classKeys, readClassFile } from '../../cli/class/class-file/read-class-file.ts'
import { createProgram } from '../../cli/main.ts'
import { readCourse } from '../../cli/present/plan/read-course.ts'
import { readPlan } from '../../cli/present/plan/read-plan.ts'
import { exitCodes, type CliError } from '../../cli/shared/failure.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { createTempDir } from '../support/temp-dir.ts'
import messageBoard from '../../labs/message-board/package.json' with { type: 'json' }
import manifest from '../../package.json' with { type: 'json' }
import { terminal } from '../cli/support/terminal.ts'
import { blocksIn, blockUnder, codeSpansIn, commandsIn, labReadmes, pages, peerlabArguments } from './support/manual.ts'

const npmScripts = new Set(Object.keys({ ...manifest.scripts, ...messageBoard.scripts }))
const courseIds = new Set(['labs', 'slides'].flatMap((dir) => readdirSync(join(projectRoot, dir))))

/** A sentence can name a command or an option without its arguments. */
const omissions = new Set(
  ['missingArgument', 'optionMissingArgument', 'missingMandatoryOptionValue'].map((code) => `commander.${code}`),
)

function removeActions(command: Command): void {
  command.action(() => {})
  for (const child of command.commands) removeActions(child)
}

/** Returns the CLI's usage error, if any, without running the command. */
async function usageError(words: readonly string[], { isMention = false } = {}): Promise<string[]> {
  const args = peerlabArguments(words)
  if (args === undefined) return []
  const program = createProgram(terminal())
  removeActions(program)
  try {
    await program.parseAsync(args, { from: 'user' })
    return []
  } catch (error) {
    const { exitCode, message, cause } = error as CliError
    const isOmission = isMention && omissions.has((cause as CommanderError | undefined)?.code ?? '')
    return exitCode === exitCodes.done || isOmission ? [] : [`${words.join(' ')}: ${message}`]
  }
}

describe.each([...pages, ...labReadmes])('%s', (page) => {
  // The labs' commands are in blocks without a language.
  const commands = [...blocksIn(page, 'sh'), ...blocksIn(page, '')].flatMap(({ text }) => commandsIn(text))
  // A sentence usually shortens "npx peerlab lab watch" to "lab watch".
  const mentions = codeSpansIn(page).flatMap((code) =>
    commandsIn(code.replace(/^(?=(?:lab|class|plan|module|session) [a-z])/, 'peerlab ')),
  )

  test('the CLI accepts every command', async () => {
    const errors = await Promise.all([
      ...commands.map((words) => usageError(words)),
      ...mentions.map((words) => usageError(words, { isMention: true })),
    ])
    expect(errors.flat(), 'Correct the command, as its --help describes').toEqual([])
  })

  test('every numbered lab or deck in a command exists', () => {
    const args = [...commands, ...mentions].flatMap((words) => peerlabArguments(words) ?? [])
    const ids = args.flatMap((arg) => /^\d\d[a-z]?-[a-z][\w-]*/.exec(arg) ?? [])
    expect(
      ids.filter((id) => !courseIds.has(id)),
      'Name a directory in labs/ or slides/',
    ).toEqual([])
  })

  test('no command asks npx for Peerlab outside its directory', () => {
    const cd = commands.findIndex(([program]) => program === 'cd')
    const isLinked = commands.some((words) => words[0] === 'ln' && words.at(-1)!.endsWith('node_modules/.bin'))
    const outside = cd === -1 || isLinked ? [] : commands.slice(cd)
    expect(outside.filter(([program, name]) => program === 'npx' && name === 'peerlab')).toEqual([])
  })

  test("no command expects to run in the class's directory", () => {
    const lines = [...commands, ...mentions].map((words) => words.join(' '))
    const withoutPath = /^npx peerlab class (?:grade(?: -|$)|(?:set|withdraw|regrade) (?!.*--out))/
    expect(lines.filter((line) => withoutPath.test(line))).toEqual([])
  })

  test('every npm script exists', () => {
    const scripts = [...commands, ...mentions].flatMap(([program, verb, name]) =>
      program === 'npm' && verb === 'run' ? (name ?? []) : [],
    )
    expect(
      scripts.filter((name) => !npmScripts.has(name)),
      'Name a script from package.json',
    ).toEqual([])
  })
})

const yamlBlocks = pages.flatMap((page) => blocksIn(page, 'yaml'))

describe('plans', () => {
  // These plans need the reader's module, so tests/e2e/package and tests/cli/labs/fetch run them.
  const ownModulePages = ['docs/module-tutorial.md', 'docs/own-workshop.md']
  const plans = yamlBlocks.filter(({ page, text }) => /^agenda:/m.test(text) && !ownModulePages.includes(page))
  const course = readCourse()

  test.each(plans)('the plan under $heading in $page has no errors or warnings', ({ text }) => {
    const dir = createTempDir()
    for (const [, name] of text.matchAll(/\b(?:logo|slides): (\S+\.\w+)/g)) writeFileSync(join(dir, name!), '# Ours')
    writeFileSync(join(dir, 'plan.yaml'), text)
    expect(readPlan(join(dir, 'plan.yaml'), course).warnings).toEqual([])
  })
})

describe('class files', () => {
  const classKey = new RegExp(`^(?:${classKeys.join('|')}):`, 'm')
  const guideAssignments = blockUnder('docs/class.md', 'Describe the class', 'yaml').split(/^assignments:/m)[1]!
  const assignment = /^[\w-]+:[^]*\b(?:labs|exam|grades):/

  /** An example can be a whole file, some of its keys, or some assignments. */
  function complete(example: string): string {
    const text = classKey.test(example) ? example : `assignments:\n${example.replaceAll(/^(?=.)/gm, '  ')}`
    const required = { roster: 'roster.csv', assignments: guideAssignments }
    const missing = Object.entries(required).filter(([key]) => !new RegExp(`^${key}:`, 'm').test(text))
    return text + missing.map(([key, value]) => `${key}: ${value}\n`).join('')
  }

  const classFiles = yamlBlocks.filter(({ text }) => classKey.test(text) || assignment.test(text.replace(/^#.*\n/, '')))

  test.each(classFiles)('the class file under $heading in $page is valid', ({ text }) => {
    const path = join(createTempDir(), 'class.yaml')
    writeFileSync(path, complete(text))
    expect(() => readClassFile(path)).not.toThrow()
  })
})
