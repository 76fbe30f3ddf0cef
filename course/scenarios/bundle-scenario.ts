import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build, type BuildFailure, type BuildOptions, type Message, type Plugin } from 'esbuild'
import { readText } from '../../shared/read-text.ts'
import { engineEntries } from '../engine-entries.ts'

const engine = fileURLToPath(new URL('../../engine', import.meta.url))

/** A scenario's file, with all that it imports, as one module. */
export interface ScenarioBundle {
  readonly code: string
  /** The files that it is made of, by their absolute paths. */
  readonly files: readonly string[]
}

/** The file of a scenario cannot be used as it is. */
export class ScenarioFileProblem extends Error {
  override readonly name = 'ScenarioFileProblem'
}

/**
 * Where code is to run: this process has an engine already, which the module then shares; a browser gets it inside. Another
 * program has an engine of its own, and says where: by what an import says, as an address.
 */
export type Place = 'node' | 'browser' | ((specifier: string) => string)

/**
 * Makes one module of a scenario's file. `@peerlab/engine` is the engine of this very Peerlab, wherever the file is: it need
 * not be installed beside it. Throws a {@link ScenarioFileProblem} that names file and line.
 */
export async function bundleScenario(file: string, place: Place): Promise<ScenarioBundle> {
  const path = resolve(file)
  return await bundleCode({ entryPoints: [path] }, dirname(path), place)
}

/**
 * The same for any code of a module.
 *
 * @param folder what messages name files from
 */
export async function bundleCode(
  entry: Pick<BuildOptions, 'entryPoints' | 'stdin'>,
  folder: string,
  place: Place,
): Promise<ScenarioBundle> {
  const isForBrowser = place === 'browser'
  try {
    const { outputFiles, metafile } = await build({
      ...entry,
      absWorkingDir: folder,
      plugins: [ownEngine(place), asSaved],
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      platform: isForBrowser ? 'browser' : 'node',
      target: 'es2024',
      // What breaks while it runs is then named by the user's file and line.
      sourcemap: 'inline',
      sourceRoot: `${pathToFileURL(folder).href}/`,
      outfile: 'scenario.mjs',
      tsconfigRaw: {},
      logLevel: 'silent',
    })
    const files = Object.keys(metafile.inputs).map((name) => resolve(folder, name))
    return { code: outputFiles![0]!.text, files }
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>
    if (errors === undefined || errors.length === 0) throw error
    throw new ScenarioFileProblem(errors.slice(0, 3).map(inWords).join('\n'))
  }

  function inWords({ text, location }: Message): string {
    if (location === null) return text
    const line = location.lineText.trim()
    return `${location.file}:${location.line}: ${text}${wayOut(text)}${line === '' ? '' : `\n    ${line}`}`
  }
}

/** Many scenarios begin as a copy of one of Peerlab's, which imports files beside it. */
function wayOut(problem: string): string {
  const [, path] = /^Could not resolve "(?:\.\.?\/)+([^"]+)"/.exec(problem) ?? []
  const isOfEngine = path !== undefined && ['', 'scenarios'].some((room) => existsSync(join(engine, room, path)))
  return isOfEngine ? ', which is a file of Peerlab: import what you need from "@peerlab/engine"' : ''
}

/** Finds the engine where this file is, and not where the user's is. */
function ownEngine(place: Place): Plugin {
  const addressOf = place === 'node' ? (path: string) => import.meta.resolve(path) : place
  return {
    name: 'own-engine',
    setup({ onResolve }) {
      onResolve({ filter: /^@peerlab\/engine(?:\/|$)/ }, ({ path }) => {
        const source = engineEntries[path]
        if (source === undefined)
          return { errors: [{ text: `there is no "${path}"; import what you need from "@peerlab/engine"` }] }
        // A process has loaded it already, perhaps as a build. Of the sources, a page gets no more than it needs.
        if (addressOf !== 'browser') return { path: addressOf(path), external: true }
        return { path: join(engine, source), sideEffects: false }
      })
    },
  }
}

/** By itself esbuild reads UTF-8 only. */
const asSaved: Plugin = {
  name: 'as-saved',
  setup({ onLoad }) {
    onLoad({ filter: /\.[cm]?[jt]s$/ }, ({ path }) => ({ contents: readText(path), loader: 'default' }))
  },
}
