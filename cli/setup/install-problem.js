/** Explains a failed install, and remembers one that would fail again. It's JavaScript for install.js. */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { npmEnvironment } from '../shared/npm-environment.js'

/** The settings that make npm refuse an install, by its error code. */
const refusals = {
  ETARGET: ['min-release-age', 'before'],
  ENOVERSIONS: ['min-release-age', 'before'],
  ENOTCACHED: ['offline'],
  EALLOWDIRECTORY: ['allow-directory'],
  EALLOWFILE: ['allow-file'],
  EALLOWREMOTE: ['allow-remote'],
  ESTRICTALLOWSCRIPTS: ['strict-allow-scripts'],
}
const downloadErrors = /^E(?:\d{3}|CONN|NET|HOST|NOTFOUND|AI_|TARGET|INTEGRITY)|TIME|PROXY|CERT|SIGNATURE|FETCH/
const downloadSettings = ['registry', 'proxy', 'https-proxy', 'cafile']
const defaultValues = [undefined, null, false, '', 'all']

/** Explains the output of a failed `npm --json`. A lasting problem stays until the user changes a setting. */
export function explainNpmFailure(root, stdout) {
  const code = parseJson(stdout).error?.code ?? ''
  const settings = readSettings(root)
  const refusing = describeSettings(settings, refusals[code] ?? [])
  if (refusing !== '') {
    const fix = refusals[code].includes('before') ? 'Wait until the packages are old enough, or relax' : 'Change'
    return {
      message: `your npm setting ${refusing} stopped npm with ${code}.\n${fix} that setting, which Peerlab never overrides.`,
      isLasting: true,
    }
  }
  const used = downloadErrors.test(code) ? describeSettings(settings, downloadSettings) : ''
  const hint = used === '' ? '' : ` Check your npm settings: ${used}`
  return { message: `npm failed, and its output above says why.${hint}`, isLasting: false }
}

/** Explains why there's still something to install although npm succeeded. */
export function explainIncompleteInstall(root, { outdated }) {
  const missing = outdated === undefined ? 'anything' : `the locked version of ${outdated[0].name}`
  const cause = describeSettings(readSettings(root), ['dry-run', 'workspace'])
  return `npm finished without installing ${missing}. Check your npm settings: ${cause || 'npm config list'}`
}

export function rememberProblem(root, plan, problem) {
  writeFileSync(problemFile(root), JSON.stringify({ inputs: hashInputs(root, plan), problem }))
}

/** Returns the problem that the same install has already run into, if any. */
export function recallProblem(root, plan) {
  if (!existsSync(problemFile(root))) return undefined
  const { inputs, problem } = parseJson(readFileSync(problemFile(root), 'utf8'))
  return inputs === hashInputs(root, plan) ? problem : undefined
}

function problemFile(root) {
  return join(root, '.peerlab', 'install-problem.json')
}

/** The date is an input, because a package that's too new today may be old enough tomorrow. */
function hashInputs(root, plan) {
  const settings = Object.entries(readSettings(root)).sort()
  const inputs = [plan, settings, readFileSync(join(root, 'package-lock.json'), 'utf8'), new Date().toDateString()]
  return createHash('sha256').update(JSON.stringify(inputs)).digest('hex')
}

function readSettings(root) {
  const env = npmEnvironment()
  const { status, stdout } = spawnSync('npm config list --json', { cwd: root, env, shell: true })
  if (status !== 0) return {}
  // npm lists a setting even if it's unset, but leaves out one that contains a password.
  const hidden = Object.fromEntries(downloadSettings.map((name) => [name, '(hidden)']))
  const settings = { ...hidden, ...parseJson(stdout) }
  return { ...settings, 'https-proxy': settings['https-proxy'] ?? env['HTTPS_PROXY'] ?? env['https_proxy'] }
}

/** Lists those that the user has set, without the credentials in a URL. */
function describeSettings(settings, names) {
  return names
    .filter((name) => [settings[name]].flat().some((value) => !defaultValues.includes(value)))
    .map((name) => `${name}=${String(settings[name]).replace(/[^/]*@/, '')}`)
    .join(', ')
}

function parseJson(text) {
  try {
    return JSON.parse(text) ?? {}
  } catch {
    return {} // A crash can leave anything.
  }
}
