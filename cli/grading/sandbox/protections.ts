import { spawnSync } from 'node:child_process'
import { ExecutionError } from '../../shared/failure.ts'
import type { Isolation } from './isolation.ts'
import { withoutNodeOptions } from './process-group.ts'

/** The limit on the sandbox's JavaScript heap. */
export const heapLimitMiB = 256

/** The limit on the whole data segment, including byte arrays. Node uses about 560 MiB of it at startup. */
const dataLimitKiB = 1024 * 1024

/** No submission should need even a tenth of this much CPU time. */
const cpuLimitSeconds = 600

/** Node starts in a fraction of a second, even on a busy machine. */
const probeTimeoutMs = 30_000

/** The command prefixes that confine a process on this system. */
export interface Protections {
  /** The full command prefix for a sandbox, with namespaces and resource limits. */
  readonly sandboxPrefix: readonly string[]
  /** The command prefix that applies only resource limits. */
  readonly limitsPrefix: readonly string[]
  /**
   * The prefix for our own processes that read student files. They get more memory, because in an installed package a
   * second thread loads TypeScript.
   */
  readonly helperPrefix: readonly string[]
  /**
   * The full command prefix for a sandbox that runs WebAssembly. It gets as much memory as a helper, so that a module
   * always reaches the host's deterministic limits first.
   */
  readonly modulePrefix: readonly string[]
  readonly isolation: Isolation
}

const namespaceFlags = [
  '--user',
  '--map-root-user',
  '--net',
  '--pid',
  '--fork',
  '--kill-child',
  '--mount-proc',
  '--ipc',
]

/** A resource limit that we set with `ulimit`. */
interface Limit {
  readonly flag: string
  readonly value: number
  readonly description: string
}

const resourceLimits: readonly Limit[] = [
  { flag: 'd', value: dataLimitKiB, description: `${dataLimitKiB / 1024} MiB of memory` },
  { flag: 't', value: cpuLimitSeconds, description: `${cpuLimitSeconds} s of CPU time` },
  { flag: 'f', value: 0, description: 'no file writes' },
  { flag: 'c', value: 0, description: 'no core dumps' },
]

/** @param onFailure Shell code that handles a limit that can't be set. By default, the error is ignored. */
function ulimitPrefix(enabled: readonly Limit[], onFailure = '2>/dev/null'): readonly string[] {
  if (enabled.length === 0) return []
  const commands = enabled.map(({ flag, value }) => `ulimit -${flag} ${value} ${onFailure}`)
  return ['/bin/sh', '-c', `${commands.join('; ')}; exec "$@"`, 'sh']
}

const baseProtections = [
  'a separate process, with one realm for each of the first 64 nodes and two shared by the rest',
  `realms without access to the process, files, clock, randomness, or eval, and a heap limit of ${heapLimitMiB} MiB`,
  "Node's permission model as a second line of defense, which only allows reading the bundle and blocks writes, " +
    'child processes, threads, and addons (node:sqlite is turned off)',
  'an empty environment, private standard streams, and truncated output',
  'event, packet, and time limits, with all checks running outside the sandbox',
  "no network access (blocked by Node's permission model)",
]

const doesNotHold = [
  'a V8 or Node vulnerability that lets code escape its realm, and then share memory between nodes or read files',
  "code that's tuned to the public tests, unless hidden tests ran too",
  'plagiarism (see the similarity report for a class)',
]

let cached: Protections | undefined

/** Detects the available protections once and caches the result. */
export function protections(): Protections {
  return (cached ??= findProtections())
}

/**
 * Tests each protection by starting Node under it, and skips any that prevent startup. For example, some macOS kernels
 * count reserved address space as data, and Node reserves far more than it uses.
 *
 * @param node The executable to test with.
 * @throws ExecutionError if a test times out, since that's no reason to go without a protection.
 */
export function findProtections(node = process.execPath, timeoutMs = probeTimeoutMs): Protections {
  const startupError = (prefix: readonly string[]): string | undefined =>
    probeCommand([...prefix, node, '--eval', '0'], timeoutMs)
  const inForce = [...baseProtections]
  const missing: string[] = []
  if (process.platform === 'win32') {
    const isolation = {
      inForce,
      missing: ['separate namespaces and resource limits: not supported on Windows'],
      doesNotHold,
    }
    return { sandboxPrefix: [], limitsPrefix: [], helperPrefix: [], modulePrefix: [], isolation }
  }
  const unshare = ['unshare', ...namespaceFlags]
  const strict = (enabled: readonly Limit[]): readonly string[] => ulimitPrefix(enabled, '|| exit')
  // Try all protections together first, so that the common case only starts Node once.
  const allSupported = startupError([...unshare, ...strict(resourceLimits)]) === undefined
  const namespaceError = allSupported ? undefined : startupError(unshare)
  if (namespaceError === undefined) inForce.push('separate user, network, process, and IPC namespaces')
  else missing.push(`separate namespaces: ${namespaceError}`)
  const tried = allSupported || startupError(strict(resourceLimits)) === undefined ? [] : resourceLimits
  const refused = tried.flatMap((limit) => {
    const reason = startupError(strict([limit]))
    return reason === undefined ? [] : [{ limit, reason }]
  })
  const enabled = resourceLimits.filter((limit) => !refused.some((each) => each.limit === limit))
  if (refused.length > 0)
    missing.push(`resource limits: ${refused.map(({ limit }) => limit.description).join(', ')}: ${refused[0]!.reason}`)
  if (enabled.length > 0) inForce.push(`resource limits: ${enabled.map(({ description }) => description).join(', ')}`)
  const prefix = namespaceError === undefined ? unshare : []
  const helperPrefix = ulimitPrefix(
    enabled.map((limit) => (limit.flag === 'd' ? { ...limit, value: 2 * dataLimitKiB } : limit)),
  )
  return {
    sandboxPrefix: [...prefix, ...ulimitPrefix(enabled)],
    limitsPrefix: ulimitPrefix(enabled),
    helperPrefix,
    modulePrefix: [...prefix, ...helperPrefix],
    isolation: { inForce, missing, doesNotHold },
  }
}

/** Runs a command and returns the system's error message, or undefined if it succeeds. */
function probeCommand([command = '', ...rest]: readonly string[], timeoutMs: number): string | undefined {
  const { status, signal, error, stderr } = spawnSync(command, rest, {
    encoding: 'utf8',
    env: withoutNodeOptions(),
    timeout: timeoutMs,
    // unshare ignores SIGTERM while it waits for its child.
    killSignal: 'SIGKILL',
  })
  if (status === 0) return undefined
  const code = (error as NodeJS.ErrnoException | undefined)?.code
  if (code === 'ENOENT') return `this system has no ${command} command`
  if (code === 'ETIMEDOUT') {
    throw new ExecutionError(
      `Couldn't set up the sandbox, because Node didn't start under ${command} within ${timeoutMs / 1000} s.`,
      'Try again when this machine is less busy.',
    )
  }
  return error?.message ?? (stderr.trim().split('\n')[0] || `Node exited with ${signal ?? String(status)}`)
}
