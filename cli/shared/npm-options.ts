/** npm keeps every option that comes before `--`, and a script only sees it as an `npm_config_*` variable. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { Option } from 'commander'
import { UsageError } from './failure.ts'
import { formatArgument } from './format.ts'

interface KeptOption {
  readonly option: Option
  readonly flag: string
  /** For both `--share` and `--port 80`, this is `true`. npm passes the 80 on as an argument. */
  readonly value: string
}

/** npm reads `--edit` as short for its own `--editor`, and `--plan` as `-p -l -a -n`. */
const npmSettings: Record<string, readonly string[]> = {
  '--edit': ['editor'],
  '--plan': ['parseable', 'long', 'all'],
  '--lang': ['global', 'long', 'all'],
}

/**
 * Throws if an npm script ran this command line, and npm kept any of these options.
 *
 * @param commandLine The program as the script spells it, followed by all of its arguments.
 * @param options In commander's notation, such as `--port <number>`.
 */
export function rejectOptionsKeptByNpm(commandLine: readonly string[], options: readonly string[]): void {
  const { npm_command: npmCommand = '', npm_lifecycle_event: name, npm_lifecycle_script: script = '' } = process.env
  if (!['run', 'run-script', 'start', 'test'].includes(npmCommand)) return
  // Every process below a script inherits these variables.
  const scriptWords = script.split(' && ').at(-1)!.split(' ')
  if (scriptWords.some((word, index) => word !== commandLine[index])) return

  const passed = new Set(commandLine.map((word) => word.split('=')[0]))
  const kept = options.flatMap((flags) => findKept(new Option(flags))).filter(({ flag }) => !passed.has(flag))
  if (kept.length === 0) return
  const flags = new Intl.ListFormat('en-US').format(new Set(kept.map(({ flag }) => flag)))
  const npm = npmCommand === name ? `npm ${name}` : `npm run ${name}`
  const args = restoreArguments(commandLine.slice(scriptWords.length), kept)
  throw new UsageError(
    `npm kept ${flags} for itself, because it only passes on the options that follow "--".`,
    args === undefined
      ? `Put "--" before your arguments: ${npm} -- ... ${kept.map(({ option }) => option.flags).join(' ')}`
      : `Run: ${npm} -- ${args.map(formatArgument).join(' ')}`,
  )
}

/** Returns an entry for each time that the user typed the option. */
function findKept(option: Option): KeptOption[] {
  const flag = option.long ?? option.short!
  const settings = npmSettings[flag] ?? [option.name().replace(/^no-/, '')]
  const values = settings.map((setting) => process.env[variableOf(setting)])
  if (values.includes(undefined)) return []
  // npm exports false as an empty string, but its --editor takes a value.
  const isNegated = values.includes('') && flag !== '--edit'
  if (isNegated !== option.negate || !settings.some(differsFromNpmrc)) return []
  return values[0]!.split('\n\n').map((value) => ({ option, flag, value }))
}

function variableOf(setting: string): string {
  return `npm_config_${setting.replaceAll('-', '_').toLowerCase()}`
}

/** npm exports the settings in every .npmrc in the same way, so we ask it what it would use without the variable. */
function differsFromNpmrc(setting: string): boolean {
  const { [variableOf(setting)]: exported, ...env } = process.env
  delete env['EDITOR'] // npm copies its editor setting there.
  const args = [env['npm_execpath']!, 'config', 'get', setting, '--no-workspaces', '--no-update-notifier']
  const { status, stdout } = spawnSync(process.execPath, args, { env, encoding: 'utf8' })
  return status === 0 && stdout.trim().replace(/^(?:false|null)$/, '') !== exported!.replaceAll('\n\n', ',').trim()
}

/** Returns undefined if we can't tell which argument was an option's value. */
function restoreArguments(args: readonly string[], kept: readonly KeptOption[]): string[] | undefined {
  const rest = [...args]
  const restored: string[] = []
  for (const { option, flag, value } of kept) {
    restored.push(flag)
    if (value !== 'true' && value !== '') restored.push(value)
    else if (option.required) {
      const operands = rest.filter((word, index) => !word.startsWith('-') && !rest[index - 1]?.startsWith('-'))
      const fitting = operands.filter((word) => operands.length === 1 || placeholdersFor(word).test(option.flags))
      if (fitting.length !== 1) return undefined
      restored.push(...rest.splice(rest.indexOf(fitting[0]!), 1))
    }
  }
  return [...rest, ...restored]
}

function placeholdersFor(word: string): RegExp {
  if (/^\d+$/.test(word)) return /<number>/
  if (word.includes('://')) return /<url>/
  return /[./\\]/.test(word) || existsSync(word) ? /<(?:dir|file|path|workshop)>/ : /<workshop>/
}
