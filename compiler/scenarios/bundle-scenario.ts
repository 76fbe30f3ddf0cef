import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build, type BuildFailure, type BuildOptions, type Message, type Plugin } from 'esbuild'
import { readText } from '../../shared/read-text.ts'
import { engineEntries } from '../engine-entries.ts'
import { findSource } from '../find-source.ts'
import { defaultLoopLimitMs, guardLoops } from './guard-loops.ts'

const engineDir = fileURLToPath(new URL('../../engine', import.meta.url))

/** A scenario file and its imports, bundled into one ES module. */
export interface ScenarioBundle {
  readonly code: string
  /** Absolute paths of the input files. */
  readonly files: readonly string[]
}

/** Thrown when a scenario file can't be bundled. */
export class ScenarioFileError extends Error {
  override readonly name = 'ScenarioFileError'
}

/**
 * Where the bundle will run, which determines how engine imports are resolved.
 *
 * - `'node'` shares the engine that this process has already loaded.
 * - `'browser'` inlines the engine.
 * - A function maps each import specifier to a URL, for a program that has its own copy of the engine.
 */
export type BundleTarget = 'node' | 'browser' | ((specifier: string) => string)

/**
 * Bundles a scenario file. `@peerlab/engine` always resolves to this installation's engine, so users don't have to
 * install it next to their file, and each of their loops gets a time limit. Throws a {@link ScenarioFileError} with the file and line of the error.
 */
export async function bundleScenario(file: string, target: BundleTarget): Promise<ScenarioBundle> {
  const path = resolve(file)
  return await bundleCode({ entryPoints: [path] }, dirname(path), target, withGuardedLoops)
}

/**
 * Like {@link bundleScenario}, but for any esbuild entry point.
 *
 * @param baseDir File paths in error messages are relative to this directory.
 * @param transform Rewrites each source file before it's compiled.
 */
export async function bundleCode(
  entry: Pick<BuildOptions, 'entryPoints' | 'stdin' | 'nodePaths'>,
  baseDir: string,
  target: BundleTarget,
  transform: Transform = (source) => source,
): Promise<ScenarioBundle> {
  const isForBrowser = target === 'browser'
  try {
    const { outputFiles, metafile } = await build({
      ...entry,
      absWorkingDir: baseDir,
      plugins: [resolveEnginePlugin(target), preferSourcesPlugin, loadSourcePlugin(transform)],
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      platform: isForBrowser ? 'browser' : 'node',
      target: 'es2024',
      // The source map lets runtime errors point to the user's file and line.
      sourcemap: 'inline',
      sourceRoot: `${pathToFileURL(baseDir).href}/`,
      outfile: 'scenario.mjs',
      tsconfigRaw: {},
      logLevel: 'silent',
    })
    const files = Object.keys(metafile.inputs).map((name) => resolve(baseDir, name))
    return { code: outputFiles![0]!.text, files }
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined || errors.length === 0) throw error
    throw new ScenarioFileError(errors.slice(0, 3).map(formatError).join('\n'))
  }

  function formatError({ text, location }: Message): string {
    if (location === null) return text
    // The line that esbuild saw may have been transformed, so quote it from the file.
    const path = resolve(baseDir, location.file)
    const line = ((existsSync(path) && readText(path).split('\n')[location.line - 1]) || location.lineText).trim()
    return `${location.file}:${location.line}: ${text}${importHint(text)}${line === '' ? '' : `\n    ${line}`}`
  }
}

/** Users often start by copying a built-in scenario, whose relative imports no longer resolve. */
function importHint(message: string): string {
  const [, path] = /^Could not resolve "(?:\.\.?\/)+([^"]+)"/.exec(message) ?? []
  const isEngineFile =
    path !== undefined && ['', 'framework', 'scenarios'].some((subdir) => existsSync(join(engineDir, subdir, path)))
  return isEngineFile ? '. That file is internal to Peerlab. Import from "@peerlab/engine" instead.' : ''
}

/** Resolves engine imports relative to this installation instead of the user's file. */
function resolveEnginePlugin(target: BundleTarget): Plugin {
  const resolveUrl = target === 'node' ? (path: string) => import.meta.resolve(path) : target
  return {
    name: 'own-engine',
    setup({ onResolve }) {
      onResolve({ filter: /^@peerlab\/engine(?:\/|$)/ }, ({ path }) => {
        const source = engineEntries[path]
        if (source === undefined)
          return { errors: [{ text: `Unknown entry point "${path}". Import from "@peerlab/engine" instead.` }] }
        // In Node, reuse the engine that's already loaded, which may be a prebuilt bundle. For browsers, bundle the
        // sources so that unused code is tree-shaken.
        if (resolveUrl !== 'browser') return { path: resolveUrl(path), external: true }
        return { path: join(engineDir, source), sideEffects: false }
      })
    },
  }
}

/** esbuild already prefers TypeScript for an import without an extension. */
export const preferSourcesPlugin: Plugin = {
  name: 'prefer-sources',
  setup({ onResolve }) {
    onResolve({ filter: /^\..*\.[cm]?js$/ }, ({ path, resolveDir }) => {
      const source = findSource(path, resolveDir)
      return source === undefined ? undefined : { path: source }
    })
  },
}

export type Transform = (source: string, path: string) => string

/** Leaves out the engine and JavaScript libraries, because a stopped loop should point to a line that the user wrote. */
export const withGuardedLoops: Transform = (source, path) =>
  path.startsWith(engineDir + sep) || /[\\/]node_modules[\\/].*js$/.test(path)
    ? source
    : guardLoops(source, relative('', path), Number(process.env['PEERLAB_PATIENCE']) || defaultLoopLimitMs)

/** Decodes source files in other encodings, because esbuild only reads UTF-8. */
function loadSourcePlugin(transform: Transform): Plugin {
  return {
    name: 'as-saved',
    setup({ onLoad }) {
      onLoad({ filter: /\.[cm]?[jt]s$/ }, ({ path }) => ({
        contents: transform(readText(path), path),
        loader: 'default',
      }))
    },
  }
}
