import { existsSync, realpathSync } from 'node:fs'
import type { SourceMapPayload } from 'node:module'
import { isAbsolute, join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  build,
  type BuildFailure,
  type BuildOptions,
  type Message,
  type OnLoadResult,
  type OnResolveResult,
  type Plugin,
} from 'esbuild'
import { LabProblem, readLabFile } from './lab-file.ts'
import { importProblem, labLibrary, nestingProblem, resolveImport } from './source-rules.ts'

/** A lab's files as one module, with a source map inside. */
export interface Bundle {
  readonly code: string
}

/** A lab's files as one script that puts their exports into the variable `lab`. */
export interface LabScript {
  readonly code: string
  readonly map: SourceMapPayload
}

const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

/** In bytes. */
const maxSize = 1 << 20

/** How esbuild marks the files that {@link labFiles} reads. */
const own = 'lab'

/** The entry point that esbuild gets. {@link labFiles} resolves it to the lab's file. */
const entry = 'lab-entry'

/**
 * Makes one module of the lab file in `folder`, for this process: it imports {@link labLibrary} as it is here, which is loaded
 * once for all runs. Refuses imports of anything else but files in the folder; so a lab cannot hand in the engine's own
 * protocol.
 */
export async function bundleLab(folder: string, file: string): Promise<Bundle> {
  const library = { path: import.meta.resolve(labLibrary), external: true }
  const [code] = await bundleWith({ format: 'esm', sourcemap: 'inline' }, library, folder, file)
  return { code: code! }
}

/** The same as a script, for a realm that knows no modules. */
export async function bundleScript(folder: string, file: string): Promise<LabScript> {
  // Without modules there is no import() either: what is left of one fails when it is reached.
  const options = {
    format: 'iife',
    globalName: 'lab',
    sourcemap: 'external',
    supported: { 'dynamic-import': false },
  } as const
  const [map, code] = await bundleWith(options, { path: join(projectRoot, 'engine', 'lab.ts') }, folder, file)
  const { sources, ...rest } = JSON.parse(map!) as SourceMapPayload
  return { code: code!, map: { ...rest, sources: sources.map((source) => withoutMark(source!)) } }
}

/** The texts that esbuild makes: the code, or the map and the code. */
async function bundleWith(
  options: BuildOptions,
  library: OnResolveResult,
  folder: string,
  file: string,
): Promise<readonly string[]> {
  if (!existsSync(join(folder, file))) throw new LabProblem(`there is no ${file}; the lab's file must have this name`)
  const root = realpathSync(folder)
  if (!isInside(root, join(root, file))) {
    throw new LabProblem(`${file} is a link to a file outside of its folder; hand in the file itself`)
  }
  // Not the student's folder: esbuild reads what configures it where it works.
  const workingDir = join(projectRoot, 'course')
  try {
    const result = await build({
      ...options,
      entryPoints: [entry],
      bundle: true,
      write: false,
      target: 'es2024',
      sourcesContent: false,
      logLevel: 'silent',
      absWorkingDir: workingDir,
      outdir: workingDir,
      tsconfigRaw: {},
      plugins: [labFiles(root, file, library)],
    })
    return result.outputFiles!.map(({ text }) => text)
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined) throw error
    throw new LabProblem(errors.slice(0, 3).map(inWords).join('\n'))
  }
}

/** Finds and reads the student's files, so that esbuild opens none beside them: no package.json, no map, no pipe. */
function labFiles(root: string, file: string, library: OnResolveResult): Plugin {
  const isLabFile = (path: string): boolean => existsSync(join(root, path)) && isInside(root, join(root, path))
  return {
    name: 'lab-files',
    setup(build) {
      build.onResolve({ filter: new RegExp(`^${entry}$`) }, ({ kind }) =>
        kind === 'entry-point' ? { path: file, namespace: own } : undefined,
      )
      // Only for the student's files: esbuild would wait for us at each of the engine's imports.
      build.onResolve({ filter: /.*/, namespace: own }, ({ path, kind, importer }) => {
        const target = resolveImport({ importer, specifier: path, isDynamic: kind === 'dynamic-import' }, isLabFile)
        if (target === undefined) return { errors: [{ text: importProblem(path) }] }
        if (target === labLibrary) return library
        return { path: relative(root, realpathSync(join(root, target))).replaceAll(sep, '/'), namespace: own }
      })
      build.onLoad({ filter: /.*/, namespace: own }, ({ path }) => load(join(root, path), path))
    },
  }
}

function load(path: string, name: string): OnLoadResult {
  try {
    const { text } = readLabFile(realpathSync(path), name, maxSize)
    const problem = nestingProblem(name, text)
    if (problem !== undefined) throw new LabProblem(problem)
    if (name.endsWith('.json')) return { contents: text, loader: 'json' }
    // esbuild follows the last such comment: to a map that maps nothing, and not to where the student's leads.
    const noMap = text.includes('sourceMappingURL=') ? '\n//# sourceMappingURL=data:application/json,{}' : ''
    return { contents: text + noMap, loader: 'default' }
  } catch (error) {
    if (error instanceof LabProblem) return { errors: [{ text: error.message }] }
    throw error
  }
}

function isInside(root: string, file: string): boolean {
  const path = relative(root, realpathSync(file))
  return path !== '' && !isAbsolute(path) && path !== '..' && !path.startsWith(`..${sep}`)
}

function withoutMark(source: string): string {
  return source.startsWith(`${own}:`) ? source.slice(own.length + 1) : source
}

/** A path in an import may have line ends, which must not add lines to a report. */
function inWords({ text: said, location }: Message): string {
  const text = said.replace(/\s*[\n\r\u2028\u2029]\s*/g, ' ')
  if (location === null) return text
  const line = location.lineText.trim()
  const place = `${withoutMark(location.file)}:${location.line}:${location.column + 1}`
  return `${place}: ${text}${line === '' ? '' : `\n    ${line}`}`
}
