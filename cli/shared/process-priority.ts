import type { ChildProcess } from 'node:child_process'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { setPriority } from 'node:os'

/** Linux lets all unprivileged users together change one autogroup in this time. */
const autogroupIntervalMs = 100

/** Returns false if the system refuses, or the process has exited. */
export function trySetPriority(pid: number, priority: number): boolean {
  try {
    // On Linux, each thread has its own priority.
    const threadsDir = `/proc/${pid}/task`
    for (const id of existsSync(threadsDir) ? readdirSync(threadsDir) : [pid]) setPriority(Number(id), priority)
    return true
  } catch {
    return false
  }
}

/**
 * Sets the priority of a detached process. Linux may give each session an equal share of the CPU, whatever the priority
 * of its processes, so we set the session's too. See "The autogroup feature" in sched(7).
 */
export function setSessionPriority(child: ChildProcess, priority: number): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return
  trySetPriority(child.pid, priority)
  try {
    writeFileSync(`/proc/${child.pid}/autogroup`, String(priority), { flag: 'r+' })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN')
      setTimeout(setSessionPriority, autogroupIntervalMs, child, priority).unref()
  }
}
