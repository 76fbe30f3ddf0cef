/** npm keeps every option that comes before `--`, and a script only sees it as an `npm_config_*` variable. */
import { spawnSync } from 'node:child_process'
import { Option } from 'commander'
import type { Context } from './context.ts'
import { UsageError } from './failure.ts'

type NpmValue = string | number | boolean | null | NpmValue[]

/** npm reads `--edit` as short for its own `--editor`, and `--plan` as `-p -l -a -n`. */
const npmSettings: Record<string, readonly string[]> = {
  '--edit': ['editor'],
  '--plan': ['parseable', 'long', 'all'],
  '--lang': ['global', 'long', 'all'],
}

/**
 * Warns if an npm script ran this command line, and npm kept any of these options. A variable from the shell or a
 * wrapper script looks just like a typed option, so this only throws if continuing could publish the labs' answers.
 *
 * @param commandLine The program as the script spells it, followed by all of its arguments.
 * @param options In commander's notation, such as `--port <number>`.
 */
export function checkOptionsKeptByNpm(
  { err }: Context,
  commandLine: readonly string[],
  options: readonly string[],
): void {
  const { npm_command: npmCommand = '', npm_lifecycle_event: name, npm_lifecycle_script: script = '' } = process.env
  if (!['run', 'run-script', 'start', 'test'].includes(npmCommand)) return
  // Every process below a script inherits these variables.
  const scriptWords = script.split(' && ').at(-1)!.split(' ')
  if (scriptWords.some((word, index) => word !== commandLine[index])) return

  const passed = new Set(commandLine.map((word) => word.split('=')[0]))
  const kept = options
    .map((flags) => new Option(flags))
    .filter((option) => !passed.has(flagOf(option)) && isKept(option))
    .map(flagOf)
  if (kept.length === 0) return

  const flags = new Intl.ListFormat('en-US').format(kept)
  const npm = npmCommand === name ? `npm ${name}` : `npm run ${name}`
  const problem = `npm kept ${flags} for itself, because it only passes on the options that follow "--".`
  // We can't print the whole command, because npm leaves no trace of some options, such as --key.
  const fix = `Repeat your command with "--" right after "${npm}". If you didn't type ${flags}, check your npm_config_* variables.`
  if (kept.includes('--no-answers') && !passed.has('--answers')) throw new UsageError(problem, fix)
  err.line(`Warning: ${problem}`)
  err.line(fix)
}

function flagOf(option: Option): string {
  return option.long ?? option.short!
}

function isKept(option: Option): boolean {
  const flag = flagOf(option)
  const settings = npmSettings[flag] ?? [option.name().replace(/^no-/, '')]
  const values = settings.map((setting) => process.env[variableOf(setting)])
  if (values.includes(undefined)) return false
  // npm exports false as an empty string, but its --editor takes a value.
  const isNegated = values.includes('') && flag !== '--edit'
  return isNegated === option.negate && settings.some(differsFromNpmrc)
}

function variableOf(setting: string): string {
  return `npm_config_${setting.replaceAll('-', '_').toLowerCase()}`
}

/** npm exports the settings in every .npmrc in the same way, so we ask it what it would use without the variable. */
function differsFromNpmrc(setting: string): boolean {
  const variable = variableOf(setting)
  const { [variable]: exported, ...env } = process.env
  delete env['EDITOR'] // npm copies its editor setting there.
  const listing = runNpmConfig(['list', '--json'], env)
  if (listing === undefined) return false
  const config = JSON.parse(listing) as Record<string, NpmValue>
  // Our own --json overrides that setting in the listing.
  if (setting === 'json') config['json'] = runNpmConfig(['get', 'json', '--no-long'], env) ?? null
  // The keys keep their spelling, so `SITE_URL` and `site-url` both set the same variable.
  return !Object.entries(config).some(([key, value]) => variableOf(key) === variable && asExported(value) === exported)
}

function runNpmConfig(args: readonly string[], env: NodeJS.ProcessEnv): string | undefined {
  const npmArgs = [env['npm_execpath']!, 'config', ...args, '--no-workspaces', '--no-update-notifier']
  const { status, stdout } = spawnSync(process.execPath, npmArgs, { env, encoding: 'utf8' })
  return status === 0 ? stdout.trim() : undefined
}

function asExported(value: NpmValue): string {
  if (Array.isArray(value)) return value.map(asExported).join('\n\n')
  return value === false || value === null ? '' : String(value)
}
