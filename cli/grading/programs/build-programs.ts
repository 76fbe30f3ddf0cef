import { mkdirSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { dirname, join, relative, sep } from 'node:path'
import { build, stop, type Plugin } from 'esbuild'
import { engineEntries } from '../../../course/engine-entries.ts'
import { labGlobals } from '../lab/lab-globals.ts'
import { projectRoot } from '../../shared/project.ts'
import { contractFile, engineFile } from './programs.ts'
import { bundleSandboxFiles } from '../sandbox/sandbox-files.ts'

/** A thread does not inherit the command's compile cache, and must turn it on before it loads the engine. */
const thread = `import { enableCompileCache } from 'node:module'
enableCompileCache()
await import('./judge.js')
`

/** Bundles all programs of the grader into a folder. Returns the sources, as paths in the project. */
export async function buildPrograms(folder: string, labs: readonly string[]): Promise<readonly string[]> {
  try {
    const source = (...path: readonly string[]): string => join(projectRoot, ...path)
    const [{ metafile }, { process, realm }] = await Promise.all([
      build({
        entryPoints: {
          judge: source('cli', 'grading', 'judge-worker.ts'),
          arena: source('cli', 'simulate', 'arena', 'arena-worker.ts'),
          bundler: source('cli', 'grading', 'bundle-process.ts'),
          types: source('cli', 'grading', 'lab', 'types-process.ts'),
          ...Object.fromEntries(
            Object.entries(engineEntries).map(([specifier, file]) => [
              engineFile(specifier).slice(0, -'.js'.length),
              source('engine', file),
            ]),
          ),
          ...Object.fromEntries(
            labs.map((lab) => [contractFile(lab).slice(0, -'.js'.length), source('labs', lab, 'contract', 'index.ts')]),
          ),
        },
        outdir: folder,
        bundle: true,
        // The contracts and the thread share one engine.
        splitting: true,
        format: 'esm',
        platform: 'node',
        target: 'es2024',
        mainFields: ['module', 'main'],
        conditions: ['import'],
        external: ['esbuild'],
        absWorkingDir: projectRoot,
        logLevel: 'silent',
        metafile: true,
        plugins: [ownPlaces(folder)],
      }),
      bundleSandboxFiles(),
    ])
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'thread.js'), thread)
    writeFileSync(join(folder, 'process.cjs'), process)
    writeFileSync(join(folder, 'realm.js'), realm)
    writeFileSync(join(folder, 'globals.d.ts'), labGlobals)
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n')
    return Object.keys(metafile.inputs)
  } catch (error) {
    await stop() // a service that has broken down stays so
    throw error
  }
}

/** A module of the command finds files by its own place: in a bundle it still has the place of its source. */
function ownPlaces(folder: string): Plugin {
  return {
    name: 'own-places',
    setup(build) {
      build.onLoad({ filter: /[\\/](?:cli|course[\\/]labs)[\\/].*\.ts$/ }, async ({ path }) => {
        const place = relative(folder, path).replaceAll(sep, '/')
        const own = `new URL(${JSON.stringify(place)}, import.meta.url).href`
        const text = await readFile(path, 'utf8')
        return { contents: text.replaceAll('import.meta.url', own), loader: 'ts', resolveDir: dirname(path) }
      })
    },
  }
}
