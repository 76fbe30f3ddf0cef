import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'

/** Those that are to end with this process, however it ends. */
const alive = new Set<ChildProcess>()

process.on('exit', () => {
  for (const child of alive) endGroup(child)
})

/** Starts a process of which nothing stays behind: neither what it starts, nor itself when this one ends. */
export function startGroup([command = '', ...rest]: readonly string[], options: SpawnOptions): ChildProcess {
  // A group of its own, so that all of it can be ended.
  const child = spawn(command, rest, { ...options, detached: process.platform !== 'win32' })
  alive.add(child)
  return child
}

/** Must be called in the end, also for one that has ended by itself. */
export function endGroup(child: ChildProcess): void {
  alive.delete(child)
  try {
    if (process.platform === 'win32') child.kill('SIGKILL')
    else if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
  } catch {
    // It is gone already.
  }
}

/** Processor time that a group has had so far, in ms. Only Linux says it: elsewhere the clock on the wall has to do. */
export function processorTimeOf({ pid }: ChildProcess): number {
  if (process.platform !== 'linux') return performance.now()
  let ticks = 0
  for (const entry of readdirSync('/proc')) {
    if (!/^\d+$/.test(entry)) continue
    let line: string
    try {
      line = readFileSync(`/proc/${entry}/stat`, 'latin1')
    } catch {
      continue // it has ended in the meantime
    }
    // After the name, which stands in parentheses and may hold anything: see proc_pid_stat(5).
    const fields = line.slice(line.lastIndexOf(')') + 2).split(' ')
    const [group, user, system] = [fields[2], fields[11], fields[12]].map(Number)
    if (group === pid) ticks += user! + system!
  }
  return ticks * 10 // in all that Linux tells programs, a second has 100
}
