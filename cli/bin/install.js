/**
 * Installs a clone's dependencies if they're missing or out of date, so that `npm start` and `npm test` work right after
 * `git clone` or `git pull`. It has no dependencies, and it's JavaScript so that an old Node gets as far as the error.
 *
 * Without `--all`, it leaves out the test tools.
 */
import './require-node.js'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, rmSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { InstallLock } from '../setup/install-lock.js'
import {
  explainIncompleteInstall,
  explainNpmFailure,
  recallProblem,
  rememberProblem,
} from '../setup/install-problem.js'
import { absentWorkspaces, findOutdatedPackages } from '../setup/outdated-packages.js'
import { npmEnvironment } from '../shared/npm-environment.js'

const root = fileURLToPath(new URL('../../', import.meta.url))
const couldNotRun = 3
const isWindows = process.platform === 'win32'
const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP']
/** After Ctrl+C, npm finishes its downloads before it rolls back, which can take minutes. */
const stopTimeoutMs = 3000

const lock = new InstallLock(root)
/** The signal that interrupted the install, if any. */
let interruption

try {
  if (lock.exists() || planInstall() !== undefined) await installExclusively()
} catch (error) {
  if (interruption === undefined) {
    console.error(`Error: Couldn't install the dependencies: ${error.message}`)
    console.error('Fix that problem, and then run the same command again. See also docs/troubleshooting.md.')
    process.exitCode = couldNotRun
  } else {
    console.error('The install was interrupted. To finish it, run the same command again.')
    process.exitCode = 128 + constants.signals[interruption]
  }
}

async function installExclusively() {
  await lock.acquire(markIncomplete)
  try {
    // Another install may have done the work while we waited.
    const plan = planInstall()
    if (plan === undefined) return
    const known = recallProblem(root, plan)
    if (known !== undefined) console.error('Skipping an install that already failed today. To retry it, run: npm ci')
    const problem = known ?? (await install(plan))
    if (problem?.isFatal) throw new Error(problem.message)
    if (problem !== undefined) console.error(`Warning: ${problem.message}`)
  } finally {
    lock.release()
  }
}

/** Returns undefined if the locked tree is now installed. */
async function install({ announcement, args }) {
  console.error(announcement)
  const { code, stdout } = await npm([...args, '--json'])
  if (code !== 0) {
    const { message, isLasting } = explainNpmFailure(root, stdout)
    const problem = { message, isFatal: true }
    if (isLasting) rememberProblem(root, planInstall(), problem)
    return problem
  }
  const prepared = await npm(['run', 'prepare', '--silent'])
  if (prepared.code !== 0) {
    markIncomplete()
    return { message: '"npm run prepare" failed, and its output above says why.', isFatal: true }
  }
  const remaining = planInstall()
  if (remaining === undefined) return undefined
  // The command may not need the packages that are missing.
  const problem = { message: explainIncompleteInstall(root, remaining), isFatal: remaining.outdated === undefined }
  rememberProblem(root, remaining, problem)
  return problem
}

/** Returns undefined if the dependencies are up to date. */
function planInstall() {
  const skipped = process.argv.includes('--all') ? [] : absentWorkspaces(root)
  // No dependency needs its install script. Our .npmrc has the other settings, so that a plain `npm ci` gets them too.
  const flags = ['--ignore-scripts', '--prefer-offline', ...workspaceFlags(skipped)]
  const outdated = findOutdatedPackages(root, skipped)
  if (outdated === undefined) {
    return {
      announcement: 'Installing dependencies. This is a large download, and only happens once.',
      args: ['ci', ...flags],
    }
  }
  if (outdated.length === 0) return undefined
  return {
    announcement: 'Updating dependencies to match package-lock.json.',
    // Unlike `npm ci`, `npm install` doesn't start by deleting node_modules.
    args: ['install', '--no-save', ...flags],
    outdated,
  }
}

/** Selects workspaces by name, because a path would also select those below it. */
function workspaceFlags(skipped) {
  if (skipped.length === 0) return []
  const manifestOf = (dir) => JSON.parse(readFileSync(join(root, dir, 'package.json'), 'utf8'))
  const wanted = manifestOf('.').workspaces.filter((dir) => !skipped.includes(dir))
  return ['--include-workspace-root', ...wanted.map((dir) => `--workspace=${manifestOf(dir).name}`)]
}

/** Settles only once npm has exited, even after Ctrl+C, and rejects if it was stopped. */
async function npm(args) {
  const stop = (signal) => {
    interruption = signal
    // On Windows, npm receives Ctrl+C directly, and `kill` would stop only its shell.
    if (isWindows) return
    child.kill(signal)
    setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs).unref()
  }
  for (const each of stopSignals) process.on(each, stop)
  const options = { cwd: root, env: npmEnvironment(), stdio: ['inherit', 'pipe', 'inherit'] }
  // On Windows, npm is a batch script. Elsewhere, a shell would keep our signals from reaching it.
  const child = isWindows ? spawn(`npm ${args.join(' ')}`, { ...options, shell: true }) : spawn('npm', args, options)
  lock.shareWith(child.pid)
  let stdout = ''
  child.stdout.on('data', (chunk) => (stdout += chunk))
  const [code, signal] = await once(child, 'close')
  for (const each of stopSignals) process.off(each, stop)

  if (signal === null && interruption === undefined) return { code, stdout }
  markIncomplete()
  throw new Error(`"npm ${args[0]}" was stopped by ${signal ?? interruption}.`)
}

/** Makes the next run use `npm ci`, because `npm install` can't repair half-written packages. */
function markIncomplete() {
  rmSync(join(root, 'node_modules', '.package-lock.json'), { force: true })
}
