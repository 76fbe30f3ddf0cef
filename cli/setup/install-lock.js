/** Keeps two installs from writing to one node_modules. This is JavaScript because install.js imports it. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const pollIntervalMs = 250
/** An older lock was left by a crash, and unrelated processes may have its IDs by now. */
const maxAgeMs = 30 * 60_000

export class InstallLock {
  #path

  constructor(root) {
    this.#path = join(root, '.peerlab', 'install.lock')
  }

  /** True while an install is running, and after one was killed. */
  exists() {
    return existsSync(this.#path)
  }

  /** Returns the ID of a running process that holds the lock, if there is one. */
  findHolder() {
    try {
      if (Date.now() - statSync(this.#path).mtimeMs > maxAgeMs) return undefined
      const pids = readFileSync(this.#path, 'utf8').split(' ').map(Number)
      return pids.find((pid) => pid > 0 && pid !== process.pid && isRunning(pid))
    } catch {
      return undefined // There's no lock file.
    }
  }

  /** Calls `onAbandoned` before it takes over the lock of an install that was killed. */
  async acquire(onAbandoned) {
    mkdirSync(dirname(this.#path), { recursive: true })
    let hasAnnounced = false
    while (!this.#tryCreate()) {
      const holder = this.findHolder()
      if (holder === undefined) {
        if (this.exists()) onAbandoned()
        this.release()
        continue
      }
      if (!hasAnnounced)
        console.error(`Waiting for another install (process ${holder}). If there is none, delete ${this.#path}`)
      hasAnnounced = true
      await new Promise((resolve) => setTimeout(resolve, pollIntervalMs))
    }
  }

  /** Keeps the lock valid while a child runs, even if this process is killed. */
  shareWith(pid) {
    appendFileSync(this.#path, ` ${pid}`)
  }

  release() {
    rmSync(this.#path, { force: true })
  }

  #tryCreate() {
    try {
      writeFileSync(this.#path, String(process.pid), { flag: 'wx' })
      return true
    } catch (error) {
      if (error.code === 'EEXIST') return false
      throw error
    }
  }
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0) && !isZombie(pid)
  } catch {
    return false
  }
}

/** In a container without an init process, nothing reaps a killed npm, so its ID stays in use. */
function isZombie(pid) {
  const status = `/proc/${pid}/status`
  return existsSync(status) && /^State:\s+Z/m.test(readFileSync(status, 'utf8'))
}
