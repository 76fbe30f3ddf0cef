import { existsSync } from 'node:fs'
import type { SourceMapPayload } from 'node:module'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import {
  build,
  type BuildFailure,
  type BuildOptions,
  type Message,
  type Metafile,
  type OnLoadResult,
  type OnResolveResult,
  type Plugin,
} from 'esbuild'
import { fileKinds } from '../../shared/file-limits.ts'
import { shiftColumns } from '../map-insertions.ts'
import type { Shift } from '../syntax-tree.ts'
import { findComputedImports } from './computed-imports.ts'
import { exposeState, exposeStateToDebugger } from './expose-state.ts'
import { followLinks } from './follow-links.ts'
import { LabProblem, readLabFile } from './lab-file.ts'
import { capstoneLibrary, codeFile, importProblem, labLibrary, nestingProblem, resolveImport } from './source-rules.ts'

/** A lab's files, bundled as an ES module with an inline source map. */
export interface Bundle {
  readonly code: string
}

/** A lab's files, bundled as a script that assigns their exports to the variable `lab`. */
export interface LabScript {
  readonly code: string
  readonly map: SourceMapPayload
}

type ResolveLibrary = (name: string) => OnResolveResult

const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

/** The esbuild namespace for the files that {@link labFiles} loads. */
const labNamespace = 'lab'

/** A virtual entry point, which {@link labFiles} resolves to the lab's main file. */
const entry = 'lab-entry'

/** Not the student's directory, because esbuild reads configuration files from its working directory. */
const workingDir = join(projectRoot, 'compiler')

const commonOptions: BuildOptions = {
  bundle: true,
  write: false,
  target: 'es2024',
  sourcesContent: false,
  logLevel: 'silent',
  absWorkingDir: workingDir,
  outdir: workingDir,
  tsconfigRaw: {},
}

const foreignFileProblem = `can't bundle the code: a lab may import only "${labLibrary}" and files in its own directory`

/**
 * Bundles a lab as an ES module for this process. {@link labLibrary} stays external, so that it's only loaded once for
 * all runs. Any other import from outside the lab's directory is rejected, which stops students from submitting the
 * engine's own protocol.
 */
export async function bundleLab(dir: string, file: string): Promise<Bundle> {
  const library: ResolveLibrary = (name) => ({ path: import.meta.resolve(name), external: true })
  const [code] = await bundleWith({ format: 'esm', sourcemap: 'inline', define: hideNodeGlobals() }, library, dir, file)
  return { code: exposeState(code!, `${labNamespace}:`) }
}

/** Bundles a lab as a self-contained script, for a realm that has no module loader. */
export async function bundleScript(dir: string, file: string): Promise<LabScript> {
  const { code, map } = await bundlePlainScript(dir, file)
  const shifts: Shift[] = []
  const exposed = exposeState(code, `${labNamespace}:`, shifts)
  return { code: exposed, map: shiftColumns(map, shifts) }
}

/** Returns the same code as {@link bundleScript}, along with the debugger's copy. */
export async function bundleForPlayer(dir: string, file: string): Promise<{ code: string; debugCode: string }> {
  const { code } = await bundlePlainScript(dir, file)
  return { code: exposeState(code, `${labNamespace}:`), debugCode: exposeStateToDebugger(code, `${labNamespace}:`) }
}

async function bundlePlainScript(dir: string, file: string): Promise<LabScript> {
  // The realm doesn't support import() either, so any remaining dynamic import fails at runtime.
  const options = {
    format: 'iife',
    globalName: 'lab',
    sourcemap: 'external',
    supported: { 'dynamic-import': false },
  } as const
  const library: ResolveLibrary = (name) => ({ path: join(projectRoot, 'engine', `${basename(name)}.ts`) })
  const [map, code] = await bundleWith(options, library, dir, file)
  const { sources, ...rest } = JSON.parse(map!) as SourceMapPayload
  return {
    code: code!,
    map: { ...rest, sources: sources.map((source) => stripNamespace(source!)) },
  }
}

/** Renames the globals that the grader doesn't provide. Clocks and randomness stay, because `run --check` reports them. */
function hideNodeGlobals(): Record<string, string> {
  const standard = runInNewContext('Object.getOwnPropertyNames(globalThis)') as string[]
  const kept = [...standard, 'TextEncoder', 'TextDecoder', 'structuredClone', 'btoa', 'atob', 'performance', 'crypto']
  const hidden = Object.getOwnPropertyNames(globalThis).filter(
    (name) => /^[a-z]\w*$/i.test(name) && !kept.includes(name),
  )
  return Object.fromEntries(
    [...hidden, 'Intl', 'WebAssembly', 'SharedArrayBuffer', 'Atomics'].flatMap((name) =>
      ['', 'globalThis.'].map((scope) => [scope + name, `${scope}peerlab$${name}`]),
    ),
  )
}

/** Returns esbuild's output files: either the code alone, or the source map followed by the code. */
async function bundleWith(
  formatOptions: BuildOptions,
  library: ResolveLibrary,
  dir: string,
  file: string,
): Promise<readonly string[]> {
  const main = existsSync(dir) ? followLinks(dir, file) : file
  if (main === undefined)
    throw new LabProblem(`${file} is a symlink to a file outside its directory, so submit the file itself instead`)
  if (!existsSync(join(dir, main)))
    throw new LabProblem(`couldn't find ${file} (the lab's main file must have this name)`)
  const options = { ...commonOptions, ...formatOptions }
  try {
    const { outputFiles, metafile } = await build({
      ...options,
      entryPoints: [entry],
      metafile: true,
      logOverride: { 'empty-glob': 'error' },
      plugins: [labFiles(dir, file, library, options)],
    })
    if (hasForeignInput(metafile)) throw new LabProblem(foreignFileProblem)
    return outputFiles!.map(({ text }) => text)
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined) throw error
    if (!errors.every(isAboutOwnCode)) throw new LabProblem(foreignFileProblem)
    throw new LabProblem(errors.slice(0, 3).map(formatBuildError).join('\n'))
  }
}

/**
 * Denies by default: every input must be a file that {@link labFiles} loaded, the library that it resolved, or something
 * that the library imports. A file that esbuild found by itself is none of these, because no import leads to it.
 */
function hasForeignInput({ inputs }: Metafile): boolean {
  const allowed = new Set(Object.keys(inputs).filter(isLabPath))
  for (const path of allowed) {
    for (const imported of inputs[path]!.imports) if (!imported.external) allowed.add(imported.path)
  }
  return Object.keys(inputs).some((path) => !allowed.has(path))
}

/** Any other error could quote a foreign file, or reveal whether one exists. */
function isAboutOwnCode({ id, text, location, pluginName }: Message): boolean {
  const isFailedSearch = id === 'empty-glob' || text.startsWith('Could not resolve')
  return pluginName !== '' || (isLabPath(location?.file ?? '') && !isFailedSearch)
}

/**
 * Resolves and loads the student's files ourselves, so that esbuild never opens a package.json, source map, or pipe
 * next to them.
 */
function labFiles(dir: string, file: string, library: ResolveLibrary, options: BuildOptions): Plugin {
  // A link out of the directory counts as existing, so that its error doesn't depend on what's there.
  const exists = (path: string): boolean => {
    const target = followLinks(dir, path)
    return target === undefined || existsSync(join(dir, target))
  }
  // The target's name selects the loader, so a link mustn't lead to another kind of file, such as CSS.
  const isLabFile = (path: string): boolean => codeFile.test(followLinks(dir, path) ?? '') && exists(path)
  return {
    name: 'lab-files',
    setup(build) {
      build.onResolve({ filter: new RegExp(`^${entry}$`) }, ({ kind }) =>
        kind === 'entry-point' ? { path: file, namespace: labNamespace } : undefined,
      )
      // Limit this hook to the student's files, because esbuild would otherwise call back for every import in the
      // engine.
      build.onResolve({ filter: /.*/, namespace: labNamespace }, ({ path, kind, importer }) => {
        const labImport = { importer, specifier: path, isDynamic: kind === 'dynamic-import', mainFile: file }
        const target = resolveImport(labImport, isLabFile)
        if (target === undefined) return { errors: [{ text: importProblem(labImport, exists) }] }
        if (target === labLibrary || target === capstoneLibrary) return library(target)
        return { path: followLinks(dir, target)!, namespace: labNamespace }
      })
      build.onLoad({ filter: /.*/, namespace: labNamespace }, ({ path }) => load(dir, path, options))
    },
  }
}

async function load(dir: string, name: string, options: BuildOptions): Promise<OnLoadResult> {
  try {
    const { text } = readLabFile(join(dir, followLinks(dir, name)!), name, fileKinds.labCode.maxBytes)
    const problem = nestingProblem(name, text)
    if (problem !== undefined) throw new LabProblem(problem)
    if (name.endsWith('.json')) return { contents: text, loader: 'json' }
    const errors = await findComputedImports(name, text, options)
    // esbuild uses the last sourceMappingURL comment, so appending an empty map overrides the student's.
    const noMap = text.includes('sourceMappingURL=') ? '\n//# sourceMappingURL=data:application/json,{}' : ''
    return { contents: text + noMap, loader: 'default', resolveDir: workingDir, errors }
  } catch (error) {
    if (error instanceof LabProblem) return { errors: [{ text: error.message }] }
    throw error
  }
}

function isLabPath(path: string): boolean {
  return path.startsWith(`${labNamespace}:`)
}

function stripNamespace(source: string): string {
  return isLabPath(source) ? source.slice(labNamespace.length + 1) : source
}

/**
 * Formats a build error. An import path can contain newlines, which we remove so that it can't inject lines into a
 * report.
 */
function formatBuildError({ text: rawText, location }: Message): string {
  const text = rawText.replace(/\s*[\n\r\u2028\u2029]\s*/g, ' ')
  if (location === null) return text
  const line = location.lineText.trim()
  const position = `${stripNamespace(location.file)}:${location.line}:${location.column + 1}`
  return `${position}: ${text}${line === '' ? '' : `\n    ${line}`}`
}
