import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { createTempFolder } from '../../shared/temp-folder.ts'

/** The only parts of the file system that a confined compiler can see, apart from the system's libraries. */
export interface Visible {
  /** The working directory, which is the only writable one. */
  readonly work: string
  readonly readOnly: readonly string[]
}

export interface Confinement {
  readonly name: string
  prefix(visible: Visible): string[]
}

export const compileLimits = { cpuSeconds: 60, wallSeconds: 300, memoryMiB: 2048, fileMiB: 128 } as const

const systemPaths = ['/bin', '/lib', '/lib64', '/usr/bin', '/usr/lib', '/usr/lib64', '/etc/ld.so.cache', '/nix/store']

const readOnlyPaths = ({ readOnly }: Visible): string[] =>
  [...new Set([...systemPaths, ...readOnly])].filter(existsSync)

const bubblewrap: Confinement = {
  name: 'bubblewrap',
  prefix: (visible) => [
    ...['bwrap', '--unshare-all', '--die-with-parent', '--proc', '/proc', '--dev', '/dev'],
    ...readOnlyPaths(visible).flatMap((path) => ['--ro-bind', path, path]),
    ...['--bind', visible.work, visible.work, '--chdir', visible.work, '--'],
  ],
}

/** Builds a new root from bind mounts. Its arguments are the working directory, the other paths, `--`, and a command. */
const chrootScript = `set -e
work=$1 root=$1/.root; shift
mkdir -p "$root"; mount -t tmpfs tmpfs "$root"
bind() {
  if [ -d "$1" ]; then mkdir -p "$root$1"; else mkdir -p "$root\${1%/*}"; : > "$root$1"; fi
  mount --bind $2 "$1" "$root$1"
}
while [ "$1" != -- ]; do bind "$1" -r; shift; done; shift
bind /dev/null; bind "$work"
mkdir "$root/proc"; mount -t proc proc "$root/proc"
exec unshare --root="$root" --wd="$work" "$@"`

const namespaces: Confinement = {
  name: 'unshare',
  prefix: (visible) => [
    ...['unshare', '--user', '--map-root-user', '--mount', '--net', '--ipc', '--pid', '--fork', '--kill-child'],
    ...['/bin/sh', '-c', chrootScript, 'sh', visible.work, ...readOnlyPaths(visible), '--'],
  ],
}

/** For systems without namespaces. The checks in compile-rust.ts and compile-go.ts don't depend on confinement. */
export const unconfined: Confinement = { name: 'none', prefix: () => [] }

export const confinements = [bubblewrap, namespaces] as const

let cached: Confinement | undefined

/** Returns the first kind of confinement that works on this system. */
export function findConfinement(): Confinement {
  return (cached ??= (process.platform === 'linux' ? confinements.find(isWorking) : undefined) ?? unconfined)
}

/** Tests that a confined process starts, sees its working directory, and doesn't see the file next to it. */
export function isWorking(confinement: Confinement): boolean {
  using dir = createTempFolder('probe')
  const work = join(dir.path, 'work')
  mkdirSync(work)
  for (const path of [join(dir.path, 'hidden'), join(work, 'visible')]) writeFileSync(path, '')
  const test = ['/bin/sh', '-c', 'test -e visible && test ! -e ../hidden']
  const [command, ...rest] = [...confinement.prefix({ work, readOnly: [] }), ...test]
  return spawnSync(command!, rest, { cwd: work, env: scrubbedEnvironment(work), timeout: 20_000 }).status === 0
}

/** A limit that the system refuses is skipped. macOS counts reserved address space as data, so it gets no such limit. */
export function limitsPrefix(): string[] {
  if (process.platform === 'win32') return []
  const { cpuSeconds, memoryMiB, fileMiB } = compileLimits
  const limits = [`-t ${cpuSeconds}`, `-f ${fileMiB * 2048}`, '-c 0']
  if (process.platform === 'linux') limits.push(`-d ${memoryMiB * 1024}`)
  return ['/bin/sh', '-c', `${limits.map((limit) => `ulimit ${limit} 2>/dev/null; `).join('')}exec "$@"`, 'sh']
}

/** Contains nothing from our own environment, except what Windows needs to start a process. */
export function scrubbedEnvironment(work: string): NodeJS.ProcessEnv {
  if (process.platform === 'win32') return { SystemRoot: process.env['SystemRoot'], TMP: work, TEMP: work }
  return { PATH: '/usr/bin:/bin', TMPDIR: work }
}

/** Describes how the compile step is isolated on this system. */
export function compileProtections(): { inForce: string[]; missing: string[] } {
  const { cpuSeconds, wallSeconds, memoryMiB } = compileLimits
  const inForce = [
    "Rust and Go: only source files are compiled, with Peerlab's own settings, no build scripts, and an empty environment",
    'Rust and Go: code that reads any other file or an environment variable at compile time is rejected',
    `Rust and Go: the compiler is stopped after ${process.platform === 'win32' ? `${wallSeconds} s` : `${cpuSeconds} s of CPU time`}`,
  ]
  const missing: string[] = []
  const memory = `Rust and Go: the compiler is limited to ${memoryMiB} MiB of memory`
  const files = 'Rust and Go: the compiler sees only the submission and the toolchain, and has no network'
  if (process.platform === 'linux') inForce.push(memory)
  else missing.push(`${memory}: requires Linux`)
  if (findConfinement() === unconfined) missing.push(`${files}: requires Linux with user namespaces`)
  else inForce.push(`${files} (${findConfinement().name})`)
  return { inForce, missing }
}
