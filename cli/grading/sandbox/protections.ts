import { spawnSync } from 'node:child_process'
import type { Isolation } from './isolation.ts'

/** Of the code's own heap, in MiB. */
export const heapLimit = 256

/** Of all its data, byte arrays included, in KiB. Node 24 and later have 562 MiB of it before any code runs. */
const dataLimit = 1024 * 1024

/** Of processor time, in seconds: no submission needs a tenth of it. */
const cpuLimit = 600

/** How the process with the code is started on this system, and what holds it. */
export interface Protections {
  /** What stands before `node` on the command line. */
  readonly before: readonly string[]
  /** The same without namespaces: limits and nothing else. */
  readonly limits: readonly string[]
  /** The limits of our own processes that read a student's files: in a package, a second thread reads TypeScript there. */
  readonly ours: readonly string[]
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

/** A limit that a shell sets by its letter. */
interface Limit {
  readonly letter: string
  readonly most: number
  readonly says: string
}

const limits: readonly Limit[] = [
  { letter: 'd', most: dataLimit, says: `${dataLimit / 1024} MiB of data` },
  { letter: 't', most: cpuLimit, says: `${cpuLimit} s of processor time` },
  { letter: 'f', most: 0, says: 'no files' },
  { letter: 'c', most: 0, says: 'no memory dumps' },
]

/** @param otherwise what the shell does if it cannot set one; default: it goes on */
function underLimits(held: readonly Limit[], otherwise = '2>/dev/null'): readonly string[] {
  if (held.length === 0) return []
  const set = held.map(({ letter, most }) => `ulimit -${letter} ${most} ${otherwise}`)
  return ['/bin/sh', '-c', `${set.join('; ')}; exec "$@"`, 'sh']
}

const always = [
  'a process of its own, and realms in it: one for each of the first 64 nodes, two for all others',
  `realms have the language only: no process, files, clock or chance; no code out of strings; heap of ${heapLimit} MiB`,
  "Node's permissions: reads the bundle of the files and nothing else; writes nothing; no processes, no threads, " +
    'no addons',
  'a clean environment, three descriptors of its own, output cut off',
  'budgets in events and packets, a limit of time for what hangs; verdicts are made and kept outside',
]

const doesNotHold = [
  'a flaw in V8 or in Node that lets code out of its realm: it could then share memory between its nodes',
  'code that knows the public networks by heart: judge with a key, in hidden networks',
  'code written by somebody else: see the similar pairs of a class',
]

let known: Protections | undefined

/** Tries once what this system offers. */
export function protections(): Protections {
  return (known ??= findProtections())
}

/**
 * Each is tried with Node itself, and left out where that does not start: some kernels of macOS count reserved addresses as
 * data, and Node reserves more than it uses.
 *
 * @param node the program that is to start
 */
export function findProtections(node = process.execPath): Protections {
  const whyNot = (before: readonly string[]): string | undefined => tryOut([...before, node, '--eval', '0'])
  const inForce = [...always]
  const missing: string[] = []
  if (process.allowedNodeEnvironmentFlags.has('--allow-net')) inForce.push("no network, by Node's permissions")
  else inForce.push('no network: the process gives up what Node opens sockets with before it loads the code')
  const unshare = ['unshare', ...namespaceFlags]
  const strict = (held: readonly Limit[]): readonly string[] => underLimits(held, '|| exit')
  // One start of Node where all is well.
  const isWell = whyNot([...unshare, ...strict(limits)]) === undefined
  const trouble = isWell ? undefined : whyNot(unshare)
  if (trouble === undefined) inForce.push('user, network, process and IPC namespaces of its own')
  else missing.push(`namespaces of its own: ${trouble}`)
  const tried = isWell || whyNot(strict(limits)) === undefined ? [] : limits
  const refused = tried.flatMap((limit) => {
    const reason = whyNot(strict([limit]))
    return reason === undefined ? [] : [{ limit, reason }]
  })
  const held = limits.filter((limit) => !refused.some((each) => each.limit === limit))
  if (refused.length > 0)
    missing.push(`limits of the system: ${refused.map(({ limit }) => limit.says).join(', ')}: ${refused[0]!.reason}`)
  if (held.length > 0) inForce.push(`limits of the system: ${held.map(({ says }) => says).join(', ')}`)
  const before = trouble === undefined ? unshare : []
  return {
    before: [...before, ...underLimits(held)],
    limits: underLimits(held),
    ours: underLimits(held.map((limit) => (limit.letter === 'd' ? { ...limit, most: 2 * dataLimit } : limit))),
    isolation: { inForce, missing, doesNotHold },
  }
}

/** What is wrong with a command, in the system's words; undefined: nothing is. */
function tryOut([command = '', ...rest]: readonly string[]): string | undefined {
  const { status, signal, error, stderr } = spawnSync(command, rest, { encoding: 'utf8', timeout: 10_000 })
  if (status === 0) return undefined
  return error?.message ?? (stderr.trim().split('\n')[0] || `Node ended with ${signal ?? String(status)}`)
}
