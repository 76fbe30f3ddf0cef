#!/usr/bin/env node
/**
 * Starts the command with a Node that can run it, which is not always the one that runs this. Plain JavaScript that
 * Node 14.18 understands; all else is TypeScript.
 */
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { constants } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = new URL('../../', import.meta.url)
const require = createRequire(import.meta.url)
const couldNotRun = 3
/** PowerShell refuses the script `npm`. */
const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm'
/** The sandbox of the labs needs Node's permissions. */
const lowest = [22, 13]
/** Packages of those who write decks ask for this, and it reads TypeScript by itself. */
const whole = [22, 22]
/** Node reads no TypeScript of packages, so tsx does. */
const isInstalled = /\/node_modules\//.test(root.pathname)
/**
 * Where users of an old Node can install a newer one. It's a separate npm project, because a build of Node among their own
 * dependencies would break their module or class repository on every other system.
 */
const nodePrefix = join(fileURLToPath(root).split(/[\\/]node_modules[\\/]/)[0], '.peerlab', 'node')

if (!isInstalled && isAtLeast(whole) && !process.versions.node.startsWith('23.')) {
  const { run } = await import('./run.js')
  await run()
} else if (!isInstalled && !existsSync(new URL('node_modules', root))) {
  refuse('The packages of Peerlab are not installed.', `Run "${npm} ci" in ${fileURLToPath(root)} and try again.`)
} else runWithFitting()

function runWithFitting() {
  const own = isInstalled && isAtLeast(lowest) ? undefined : findOwnNode()
  if (own !== undefined) runWith(own, isInstalled)
  else if (isAtLeast(lowest)) runWith(process.execPath, true)
  else refuse(`This is Node ${process.versions.node}, and Peerlab needs ${lowest.join('.')} or newer.`, howToGetNode())
}

function isAtLeast([wantedMajor, wantedMinor]) {
  const [major, minor] = process.versions.node.split('.').map(Number)
  return major > wantedMajor || (major === wantedMajor && minor >= wantedMinor)
}

/** The packages of Node, each for one system: npm installs the one that fits. */
function ownNodes() {
  return JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')).optionalDependencies
}

function findOwnNode() {
  const program = process.platform === 'win32' ? 'node.exe' : 'node'
  for (const name of Object.keys(ownNodes())) {
    for (const folder of [join(nodePrefix, 'node_modules'), ...(require.resolve.paths(name) || [])]) {
      const path = `${folder}/${name}/bin/${program}`
      if (existsSync(path)) return path
    }
  }
  return undefined
}

function howToGetNode() {
  const system = `${process.platform === 'win32' ? 'win' : process.platform}-${process.arch}`
  const [name, version] = Object.entries(ownNodes()).find(([each]) => each.endsWith(`-${system}`)) || []
  const install = `Install Node ${lowest.join('.')} or newer and try again.`
  if (!isInstalled || name === undefined) return install
  const prefix = relative('.', nodePrefix)
  const quoted = /^[\w./-]+$/.test(prefix) ? prefix : `"${prefix}"`
  return `${install} Or get one just for Peerlab: ${npm} install --prefix ${quoted} ${name}@${version}`
}

function runWith(node, needsTsx) {
  const child = spawn(node, [fileURLToPath(new URL('run.js', import.meta.url)), ...process.argv.slice(2)], {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    env: needsTsx ? { ...process.env, ...tsx() } : process.env,
  })
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']
  for (const signal of signals) {
    process.on(signal, () => {
      // On Windows Ctrl-C reaches the child by itself, and sending a signal would end it at once.
      if (process.platform !== 'win32' || signal !== 'SIGINT') child.kill(signal)
    })
  }
  const refuseNode = (why) => {
    if (node !== process.execPath && isAtLeast(lowest)) runWith(process.execPath, true)
    else refuse(`Peerlab's own Node does not start on this computer: ${why}`, howToGetNode())
  }
  child.on('error', (error) => refuseNode(error.message))
  child.on('exit', (code, signal) => {
    for (const each of signals) process.removeAllListeners(each)
    const why = code === 0 || signals.includes(signal) ? undefined : whyNotStarting(node)
    if (why !== undefined) refuseNode(why)
    else if (signal === null) process.exitCode = code
    else {
      // As PID 1 in a container, we can't kill ourselves with a signal, so we also set the exit code that it stands for.
      process.exitCode = 128 + constants.signals[signal]
      process.kill(process.pid, signal)
    }
  })
}

/**
 * What the system says of a Node that it cannot load; undefined: it can. One that is made for glibc is not found on Alpine,
 * Linux ends it with 127 or 1 where a library is missing or too old, and an older macOS kills it.
 */
function whyNotStarting(node) {
  const { error, status, signal, stderr } = spawnSync(node, ['--version'], { encoding: 'utf8' })
  if (status === 0) return undefined
  const said = error ? error.message : stderr.trim().split('\n')[0] || `it ended with ${signal || status}`
  return process.platform === 'darwin' ? `${said}. It needs macOS 13.5; Node 22 also runs on macOS 11 and 12.` : said
}

/** In the environment, so that threads and processes that the command starts have it too. */
function tsx() {
  const preload = new URL('read-typescript.js', import.meta.url)
  const options = [process.env['NODE_OPTIONS'], `--import=${preload.href}`, '--disable-warning=ExperimentalWarning']
  return { NODE_OPTIONS: options.filter(Boolean).join(' ') }
}

function refuse(what, fix) {
  console.error(`Error: ${what}\n${fix}`)
  process.exitCode = couldNotRun
}
