#!/usr/bin/env node
/** The launcher. Node doesn't strip types inside node_modules, so an installed package runs in a process that has tsx. */
import './require-node.js'
import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { fileURLToPath } from 'node:url'

if (import.meta.url.includes('/node_modules/')) runWithTsx()
else await import('./run.js')

function runWithTsx() {
  const script = fileURLToPath(new URL('run.js', import.meta.url))
  const preload = new URL('read-typescript.js', import.meta.url)
  // Worker threads and child processes inherit this variable.
  const options = [process.env['NODE_OPTIONS'], `--import=${preload.href}`]
  const child = spawn(process.execPath, [script, ...process.argv.slice(2)], {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    env: { ...process.env, NODE_OPTIONS: options.filter(Boolean).join(' ') },
  })
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']
  for (const signal of signals) {
    process.on(signal, () => {
      // On Windows, the child receives Ctrl+C directly, and `kill` would terminate it without cleanup.
      if (process.platform !== 'win32' || signal !== 'SIGINT') child.kill(signal)
    })
  }
  child.on('exit', (code, signal) => {
    for (const each of signals) process.removeAllListeners(each)
    if (signal === null) process.exitCode = code
    else {
      // As PID 1 in a container, we can't kill ourselves with a signal, so we also set the equivalent exit code.
      process.exitCode = 128 + constants.signals[signal]
      process.kill(process.pid, signal)
    }
  })
}
