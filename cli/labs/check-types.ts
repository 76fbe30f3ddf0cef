import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { graderPrograms } from '../grading/programs/programs.ts'
import { projectRoot, workspaceRoot } from '../shared/project.ts'

const options = [
  ...['--ignoreConfig', '--noEmit', '--strict', '--skipLibCheck', '--allowImportingTsExtensions', '--pretty', 'false'],
  ...['--module', 'esnext', '--moduleResolution', 'bundler', '--target', 'es2024', '--lib', 'es2024'],
]

/** TypeScript says what is wrong in terms of its own. For what newcomers run into, this is the form that it accepts. */
const accepted: readonly (readonly [complaint: RegExp, form: string])[] = [
  [/^(Property|Type) .*'ArrayLike</, 'Make an array of it first: Array.from(host.neighbors)'],
  [
    /to parameter of type 'Data\b/,
    'Copy an object with { ...entry }, and a list with entries.map((entry) => ({ ...entry }))',
  ],
  [/'\(message: Message\) => message is /, 'Say what it finds: (message: Message): message is Nodes => …'],
]

/**
 * What TypeScript has against a lab's files, as `gossip.ts:12: …`. Nothing where there is no TypeScript: Peerlab runs
 * without it, and the editor may have one of its own. Aborting it is no error.
 */
export async function checkTypes(
  folder: string,
  files: readonly string[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const compiler = findCompiler()
  if (compiler === undefined) return []
  const { types, globals } = await graderPrograms()
  // From 7 on it is a program of its own, and quick.
  const hasApi = Number.parseInt(compiler.version) < 7
  const program = hasApi ? [types, pathToFileURL(compiler.library).href] : [compiler.command, ...options]
  return await new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [...program, globals, ...files],
      { cwd: folder, signal },
      (_error, stdout) => {
        // Without the engine's types all else that it says is wrong.
        resolve(stdout.includes("'@peerlab/engine/lab'") ? [] : stdout.split(/\r?\n/).flatMap(complaintIn))
      },
    )
    if (child.pid !== undefined) lowerPriority(child.pid)
  })
}

/** Whoever saves a file waits for the first task that fails, and types cost no points. */
function lowerPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_LOW)
  } catch {
    // It has ended, or the system does not allow it.
  }
}

/** `gossip.ts(12,5): error TS2339: …`; what is said of other folders is not the student's. */
function complaintIn(line: string): string[] {
  const [, file, at, text] = /^([^(.][^(]*)\((\d+),\d+\): error TS\d+: (.+)$/.exec(line) ?? []
  if (file === undefined) return []
  const form = accepted.find(([complaint]) => complaint.test(text!))?.[1]
  return [`${file}:${at}: ${text}${form === undefined ? '' : ` ${form}`}`]
}

interface Compiler {
  readonly version: string
  /** The file that other programs import. */
  readonly library: string
  readonly command: string
}

/** In a clone there are two: some of our tools need the older one. */
function findCompiler(): Compiler | undefined {
  for (const name of ['typescript-7', 'typescript']) {
    for (const folder of [workspaceRoot, projectRoot]) {
      try {
        const require = createRequire(join(folder, 'package.json'))
        const manifest = require.resolve(`${name}/package.json`)
        const { version } = require(manifest) as { readonly version: string }
        return { version, library: require.resolve(name), command: join(manifest, '..', 'bin', 'tsc') }
      } catch {
        // It is not there.
      }
    }
  }
  return undefined
}
