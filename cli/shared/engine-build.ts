import { existsSync } from 'node:fs'
import * as nodeModule from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { BuildOptions, BuildResult } from 'esbuild'
import { engineEntries } from '../../course/engine-entries.ts'
import { builtPartSync, folderOf, type BuiltPart } from './built-part.ts'
import { isInstalled, projectRoot } from './project.ts'

const source = join(projectRoot, 'engine')

/** Built anew when a file of the engine has changed, or a package. */
const part: BuiltPart = { name: 'engine', sources: ['engine', 'node_modules/.package-lock.json'], byTime: true }

/**
 * From now on this thread loads the engine as a few large files instead of some 600 small ones: that takes a fifth of the
 * time. They are built again when a source has changed. Where that is not possible the sources are loaded.
 */
export function loadBuiltEngine(): void {
  let folder: string | undefined
  // Node 22.15 and newer.
  nodeModule.registerHooks?.({
    resolve(specifier, context, next) {
      const entry = engineEntries[specifier]
      if (entry === undefined) return next(specifier, context)
      folder ??= builtEngine()
      const file = join(folder, entry.replace(/\.ts$/, '.js'))
      // A process that has run for long may find its build gone.
      if (folder === '' || !existsSync(file)) return next(specifier, context)
      return { url: pathToFileURL(file).href, format: 'module', shortCircuit: true }
    },
  })
}

/** Writes the engine as JavaScript into a folder. */
export function buildEngine(folder: string): void {
  const { buildSync } = nodeModule.createRequire(import.meta.url)('esbuild') as {
    readonly buildSync: (options: BuildOptions) => BuildResult
  }
  buildSync({
    entryPoints: Object.values(engineEntries).map((entry) => join(source, entry)),
    absWorkingDir: source, // the current folder may be gone
    outbase: source,
    outdir: folder,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'es2024',
    keepNames: true, // messages name classes
    sourcemap: true, // and errors the lines of protocols
    sourcesContent: false,
    logLevel: 'silent',
  })
}

/** The folder with the engine as it is now; '' where it cannot be built. */
function builtEngine(): string {
  // So that an error names the file and line of a protocol.
  process.setSourceMapsEnabled(true)
  if (isInstalled) return folderOf(part)
  try {
    return builtPartSync(part, buildEngine)
  } catch {
    // Loading the sources still works on a read-only disk, and reports any errors in them.
    return ''
  }
}
