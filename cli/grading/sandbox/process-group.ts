import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { getPriority } from 'node:os'
import { setSessionPriority } from '../../shared/process-priority.ts'

/** The child processes to kill when this process exits. */
const alive = new Set<ChildProcess>()

process.on('exit', () => {
  for (const child of alive) killGroup(child)
})

/**
 * Spawns a process that's killed, along with its descendants, when this process exits.
 *
 * @param priority a nice value, from 0 (normal) to 19. Default: this process's own.
 */
export function spawnGroup(
  [command = '', ...rest]: readonly string[],
  options: SpawnOptions,
  priority = getPriority(),
): ChildProcess {
  // A separate process group lets us kill all descendants with one signal.
  const child = spawn(command, rest, { ...options, detached: process.platform !== 'win32' })
  alive.add(child)
  if (priority > 0) setSessionPriority(child, priority)
  return child
}

/**
 * The environment for a confined Node process. Debuggers attach through NODE_OPTIONS, and the process would wait forever
 * for one that it can't reach.
 */
export function withoutNodeOptions(): NodeJS.ProcessEnv {
  return { ...process.env, NODE_OPTIONS: undefined }
}

/** Call this for every process that we spawn, even if it has already exited. */
export function killGroup(child: ChildProcess): void {
  alive.delete(child)
  try {
    if (process.platform === 'win32') child.kill('SIGKILL')
    else if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
  } catch {
    // The process group has already exited.
  }
}

/** Returns a process group's total CPU time. Only Linux exposes this, so other systems fall back to wall-clock time. */
export function groupCpuTimeMs({ pid }: ChildProcess): number {
  if (process.platform !== 'linux') return performance.now()
  let ticks = 0
  for (const entry of readdirSync('/proc')) {
    if (!/^\d+$/.test(entry)) continue
    let line: string
    try {
      line = readFileSync(`/proc/${entry}/stat`, 'latin1')
    } catch {
      continue // The process exited after we listed the directory.
    }
    // Skip the command name, which is in parentheses and can contain any character. See proc_pid_stat(5).
    const fields = line.slice(line.lastIndexOf(')') + 2).split(' ')
    const [group, user, system] = [fields[2], fields[11], fields[12]].map(Number)
    if (group === pid) ticks += user! + system!
  }
  return ticks * 10 // Linux reports 100 ticks per second to user space.
}
