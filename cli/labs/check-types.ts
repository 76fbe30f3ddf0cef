import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { constants } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { labTypeOptions } from '../../compiler/labs/type-options.ts'
import { graderPrograms } from '../grading/programs/programs.ts'
import { projectRoot, workspaceRoot } from '../shared/project.ts'
import { trySetPriority } from '../shared/process-priority.ts'

const flags = Object.entries({ ...labTypeOptions, ignoreConfig: true, pretty: false }).flatMap(([name, value]) => [
  `--${name}`,
  String(value),
])

/** Suggested fixes for the TypeScript errors that beginners run into most often. */
const suggestedFixes: readonly (readonly [pattern: RegExp, fix: string])[] = [
  [/^(Property|Type|Argument) .*'AddressList'/, 'Convert it to an array first: Array.from(host.neighbors)'],
  [
    /to parameter of type 'Data\b/,
    'Copy an object with { ...entry }, or an array with entries.map((entry) => ({ ...entry }))',
  ],
  [/'\(message: Message\) => message is /, 'Use a type predicate: (message: Message): message is Nodes => …'],
]

/**
 * Returns the type errors in a lab's files, formatted as `gossip.ts:12: …`. The list is empty if the check is aborted
 * or TypeScript isn't installed, since Peerlab doesn't require it and the student's editor may bring its own.
 */
export async function checkTypes(
  dir: string,
  files: readonly string[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const compiler = findCompiler()
  if (compiler === undefined) return []
  // If this build fails, so does the grader, which reports it.
  const programs = await graderPrograms().catch(() => undefined)
  if (programs === undefined) return []
  const { types, globals } = programs
  // TypeScript 7 and later is a fast native executable, so we run it directly.
  const hasApi = Number.parseInt(compiler.version) < 7
  const program = hasApi ? [types, pathToFileURL(compiler.library).href] : [compiler.command, ...flags]
  return await new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [...program, globals, ...files],
      { cwd: dir, signal },
      (_error, stdout) => {
        // If the engine's types can't be resolved, all of the other errors are spurious.
        resolve(stdout.includes("'@peerlab/engine/lab'") ? [] : stdout.split(/\r?\n/).flatMap(parseDiagnostic))
      },
    )
    // Type errors don't affect the grade, so they shouldn't delay the results that the student is waiting for.
    if (child.pid !== undefined) trySetPriority(child.pid, constants.priority.PRIORITY_LOW)
  })
}

/** Parses a line such as `gossip.ts(12,5): error TS2339: …`. Ignores errors outside the lab's directory. */
function parseDiagnostic(line: string): string[] {
  const [, file, lineNumber, text] = /^([^(.][^(]*)\((\d+),\d+\): error TS\d+: (.+)$/.exec(line) ?? []
  if (file === undefined) return []
  const fix = suggestedFixes.find(([pattern]) => pattern.test(text!))?.[1]
  return [`${file}:${lineNumber}: ${text}${fix === undefined ? '' : ` ${fix}`}`]
}

interface Compiler {
  readonly version: string
  /** The path of the compiler's JavaScript API. */
  readonly library: string
  readonly command: string
}

/** Prefers TypeScript 7. A clone also has an older version, which some of our tools need. */
function findCompiler(): Compiler | undefined {
  for (const name of ['typescript-7', 'typescript']) {
    for (const dir of [workspaceRoot, projectRoot]) {
      try {
        const require = createRequire(join(dir, 'package.json'))
        const manifest = require.resolve(`${name}/package.json`)
        const { version } = require(manifest) as { readonly version: string }
        return { version, library: require.resolve(name), command: join(manifest, '..', 'bin', 'tsc') }
      } catch {
        // This version isn't installed here, so try the next location.
      }
    }
  }
  return undefined
}
