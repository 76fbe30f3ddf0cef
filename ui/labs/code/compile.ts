/** Bundles a lab in the browser, with the grader's bundler and options. */
import type { build, BuildFailure, Message, Plugin } from 'esbuild'
import { countSteps } from '../../../compiler/labs/count-steps.ts'
import { exposeState, exposeStateToDebugger } from '../../../compiler/labs/expose-state.ts'
import {
  labBuildOptions,
  labPrefix,
  scriptFormat,
  withoutLabPrefix,
  type BuildHost,
} from '../../../compiler/labs/lab-build.ts'
import { editScript, toLabScript, type LabScript } from '../../../compiler/labs/lab-script.ts'
import { preventTailCalls } from '../../../compiler/labs/prevent-tail-calls.ts'
import { sizeProblem } from '../../../compiler/labs/source-rules.ts'
import { fileKinds } from '../../../shared/file-limits.ts'
import { importerName, libraries } from '../../player/libraries.ts'
import type { CompileError } from './compile-error.ts'
import type { Files } from './labs.ts'
import type { Scripts } from './messages.ts'

export interface Compiled {
  /** Undefined if any file has an error. */
  readonly scripts?: Scripts
  readonly faults: readonly CompileError[]
  /** The relative imports that the code needs, but that match no file, as the student wrote them. */
  readonly missing?: readonly string[]
  /** True if the compiler timed out or crashed, so the same files may compile on another attempt. */
  readonly isInterrupted?: boolean
}

/** Compiles the first file, and those that it imports. */
export async function compile(files: Files, esbuild: typeof build, workingDir = '/'): Promise<Compiled> {
  const mainFile = Object.keys(files)[0]!
  const host: BuildHost = {
    build: esbuild,
    workingDir,
    realPath: (path) => path,
    exists: (path) => Object.hasOwn(files, path),
    read: (path) => readFile(path, files[path]!),
    resolveLibrary: (name) => ({ path: `${name}.js`, namespace: libraryNamespace, pluginData: name }),
  }
  const options = labBuildOptions(mainFile, scriptFormat, host)
  try {
    const { outputFiles } = await esbuild({ ...options, plugins: [...options.plugins, libraryStubs] })
    return { scripts: instrument(toLabScript(outputFiles), files), faults: [] }
  } catch (error) {
    // Our parser rejects some code that esbuild accepts, such as deep nesting. Its positions refer to the bundle.
    const { message, errors = [{ text: message.replace(/ \(\d+:\d+\)$/, '') }] } = error as BuildFailure
    const specifiers = errors.map(({ detail }: Partial<Message>) => String(detail))
    return {
      faults: errors.map((each) => toCompileError(each, files)),
      missing: [...new Set(specifiers.filter((specifier) => specifier.startsWith('.')))],
    }
  }
}

function readFile(path: string, text: string): ReturnType<BuildHost['read']> {
  const { length } = new TextEncoder().encode(text)
  const { maxBytes } = fileKinds.labCode
  return length > maxBytes ? { problem: sizeProblem(path, length, maxBytes) } : { text }
}

const libraryNamespace = 'library'

/** The worker that runs the script already has the libraries, so esbuild only needs to know what they export. */
const libraryStubs: Plugin = {
  name: 'library-stubs',
  setup(build) {
    build.onLoad({ filter: /.*/, namespace: libraryNamespace }, ({ pluginData: library }) => {
      const exports = Object.keys(libraries[library]!).map(
        (name) => `export const ${name} = /* @__PURE__ */ ${importerName}('${library}', '${name}')`,
      )
      return { contents: exports.join('\n') }
    })
  },
}

function instrument(script: LabScript, files: Files): Scripts {
  const exposed = editScript(script, (code, shifts) => exposeState(code, labPrefix, shifts))
  const traced = editScript(script, (code, shifts) => exposeStateToDebugger(code, labPrefix, shifts))
  const player = editScript(exposed, preventTailCalls)
  const debug = editScript(traced, preventTailCalls)
  return {
    code: player.code,
    map: player.map,
    debugCode: debug.code,
    debugMap: debug.map,
    counted: editScript(player, (code, shifts) => countSteps(code, undefined, shifts)),
    files,
    isolatesNodes: true,
  }
}

function toCompileError({ text: message, location }: Partial<Message> & { text: string }, files: Files): CompileError {
  const file = withoutLabPrefix(location?.file ?? '')
  if (!location || !Object.hasOwn(files, file))
    return { file: Object.keys(files)[0]!, line: 1, column: 1, at: 0, message }
  const { line, lineText } = location
  // esbuild counts columns in bytes.
  const { length: offset } = new TextDecoder().decode(new TextEncoder().encode(lineText).subarray(0, location.column))
  const earlierLines = files[file]!.split('\n', line - 1)
  const lineStart = earlierLines.reduce((sum, { length }) => sum + length + 1, 0)
  return { file, line, column: offset + 1, at: lineStart + offset, message }
}
