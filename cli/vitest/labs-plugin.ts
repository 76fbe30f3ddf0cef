import { existsSync } from 'node:fs'
import inspector from 'node:inspector'
import { basename, dirname, join, posix, relative, resolve } from 'node:path'
import type { Plugin, ViteUserConfig } from 'vitest/config'
import type { Vitest } from 'vitest/node'
import { junkPatterns } from '../../shared/junk-files.ts'
import { namesIn } from '../../shared/list-files.ts'
import { engineEntries } from '../../compiler/engine-entries.ts'
import { findSource } from '../../compiler/find-source.ts'
import { isTestFile } from '../../compiler/labs/source-rules.ts'
import { defaultLoopLimitMs, guardLoopsWithMap } from '../../compiler/scenarios/guard-loops.ts'
import { messageBoard } from '../../course/labs/message-board.ts'
import { builtEngine } from '../shared/engine-build.ts'
import { projectRoot } from '../shared/project.ts'
import { assertTestableRoot } from './check-root.ts'
import { declareTasks } from './declare-tasks.ts'
import { labsMatchedByAccident } from './lab-filters.ts'
import { LabReporter } from './reporter.ts'
import { importVitest } from './running-vitest.ts'

const { configDefaults, defaultExclude } = await importVitest('config')
const { parseCLI } = await importVitest('node')

/** A handler normally takes well under a millisecond. A loop in a test may rightly run many simulations. */
const protocolLoopLimitMs = 2000

/** The message board has its own dependencies and Vitest configuration. */
const notLabs = ['**/.peerlab/**', `${messageBoard.dir}/**`]

/** Captures the directory of the lab that a source file belongs to, unless it's build output. */
const labSource =
  /^(.*\/labs\/[^/]+)\/(?!.*\b(?:node_modules|target)\/)(?:.*\.(?:[cm]?[jt]s|json|rs|go)|language\.txt)$/

/** The CLI and the engine's bundles are left to Node, which loads them several times as fast as Vite does. */
const loadedByNode = new RegExp(`^${projectRoot.replaceAll('\\', '/').replace(/[^\w/]/g, '.')}(?:cli|\\.peerlab)/`, 'i')

/** Documented in plugin.d.ts. */
export function labsPlugin(): Plugin {
  let vitest: Vitest
  let isDebugging = false
  return {
    name: 'peerlab',
    enforce: 'pre',
    config({ root = '.', test }) {
      assertTestableRoot(resolve(root))
      // Vitest doesn't pass the filters to a configuration.
      const { filter } = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true })
      const otherLabs = labsMatchedByAccident(root, filter).map((lab) => `labs/${lab}/**`)
      const inLab = labDirectoryConfig(resolve(test?.root ?? root))
      return {
        ...inLab,
        test: {
          ...inLab.test,
          // Vite appends arrays to the user's own, which replace the defaults.
          exclude: [
            ...(test?.exclude ? [] : defaultExclude),
            ...notLabs,
            ...otherLabs,
            ...junkPatterns.map((pattern) => `**/${pattern}`),
          ],
          // On GitHub Actions, the defaults have a second reporter.
          ...(!test?.reporters && { reporters: [new LabReporter(), ...configDefaults.reporters.slice(1)] }),
          provide: { hasPeerlabPlugin: true },
          // The grader reads the lab's files itself, so they may be missing from Vite's module graph.
          watchTriggerPatterns: [{ pattern: labSource, testsToRun: (file, [, lab]) => testsOf(vitest, file, lab!) }],
          server: { deps: { external: [loadedByNode] } },
          taskTitleValueFormatTruncate: 200,
        },
      }
    },
    configureVitest(context) {
      vitest = context.vitest
      isDebugging = vitest.config.inspector.enabled === true || inspector.url() !== undefined
      if (isDebugging) context.project.config.testTimeout = 0
    },
    resolveId(specifier, importer) {
      const source = importer && findSource(specifier, dirname(importer))
      // Vite still has to follow links and normalize the path.
      if (source && source !== resolve(importer)) return this.resolve(source, importer)
      const entry = engineEntries[specifier]?.replace(/\.ts$/, '.js')
      const dir = entry === undefined ? '' : builtEngine()
      return dir === '' ? undefined : join(dir, entry!).replaceAll('\\', '/')
    },
    transform(source, file) {
      if (!/\.[cm]?[jt]s$/.test(file) || file.includes('/node_modules/')) return undefined
      const code = isTestFile(file) ? declareTasks(source, file) : source
      if (isDebugging) return { code, map: null }
      const name = relative(vitest.config.root, file).replaceAll('\\', '/')
      return guardLoopsWithMap(code, name, isTestFile(file) ? defaultLoopLimitMs : protocolLoopLimitMs)
    },
  }
}

/** In a lab's directory, filters such as `labs/03-gossip` keep working, and the cache stays out of the student's work. */
function labDirectoryConfig(root: string): ViteUserConfig {
  const workspace = join(root, '..', '..')
  const lab = `labs/${basename(root)}`
  if (!existsSync(join(workspace, lab, 'manifest.json'))) return {}
  return {
    cacheDir: join(workspace, 'node_modules', '.vite'),
    test: { dir: workspace, include: configDefaults.include.map((pattern) => `${lab}/${pattern}`) },
  }
}

/** Returns the test files in the lab's directory, and any others that import the changed file. */
function testsOf(vitest: Vitest, file: string, labDir: string): string[] | undefined {
  // The whole workspace may be inside a directory that's named labs.
  if (isTestFile(file) || !existsSync(join(labDir, 'manifest.json'))) return undefined
  const modules = new Set(
    vitest.projects.flatMap(({ vite }) => [...(vite.environments.ssr.moduleGraph.getModulesByFile(file) ?? [])]),
  )
  // The loop also visits the modules that it adds.
  for (const { importers } of modules) for (const importer of importers) modules.add(importer)
  const importers = [...modules].flatMap((module) => module.file ?? [])
  return [...namesIn(labDir).map((name) => posix.join(labDir, name)), ...importers].filter(isTestFile)
}
