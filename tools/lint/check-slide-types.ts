/**
 * Checks the types of a folder with components, by default `slides`. Like vue-tsc, it lets Vue's own tools turn each
 * component into TypeScript. But it gives the result to the native compiler, which vue-tsc cannot use yet.
 */
import { globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, relative, resolve, sep } from 'node:path'
import type * as Vue from '@vue/language-core'
import type TypeScript from 'typescript'
import { createFileSystemLayer } from 'typescript-7/fs'
import { API, flattenDiagnosticMessage, type Diagnostic } from 'typescript-7/sync'

// To import them, Node would first search their whole text for the names that they export.
const require = createRequire(import.meta.url)
const ts = require('typescript') as typeof TypeScript
const vue = require('@vue/language-core') as typeof Vue

const folder = resolve(process.argv[2] ?? join(import.meta.dirname, '..', '..', 'slides'))
const config = withSlashes(join(folder, 'tsconfig.json'))
const { options, vueOptions } = vue.createParsedCommandLine(ts, ts.sys, config)
const plugin = vue.createVueLanguagePlugin<string>(ts, options, vueOptions, (file) => file)

/** Each component as TypeScript, by the name under which the compiler finds it: `./A.vue` leads to `./A.vue.ts`. */
const components = new Map(
  globSync('**/*.vue', { cwd: folder, exclude: ['**/node_modules', '**/dist'] })
    .map((name) => withSlashes(join(folder, name)))
    .map((file) => [`${file}.ts`, translate(file)]),
)

const errors = compile().flatMap(describe)
for (const error of errors) console.log(error)
process.exitCode = errors.length === 0 ? 0 : 1

function translate(file: string): Vue.VirtualCode {
  const text = ts.ScriptSnapshot.fromString(readFileSync(file, 'utf8'))
  const root = plugin.createVirtualCode!(file, 'vue', text, { getAssociatedScript: () => undefined })!
  const code = [...vue.forEachEmbeddedCode(root)].find(({ id }) => id === 'script_ts')
  if (code === undefined) throw new Error(`The script of ${file} is not TypeScript. Add lang="ts" to it.`)
  return code
}

function compile(): Diagnostic[] {
  const files = [...components].map(
    ([file, { snapshot }]) => [file, snapshot.getText(0, snapshot.getLength())] as const,
  )
  const api = new API({ cwd: folder })
  try {
    const snapshot = api.createSnapshot({ openProjects: [config], fileSystem: createFileSystemLayer(files) })
    const { program } = snapshot.getProjects()[0]!
    return [
      ...program.getConfigFileParsingDiagnostics(),
      ...program.getProgramDiagnostics(),
      ...program.getSyntacticDiagnostics(),
      ...program.getSemanticDiagnostics(),
      ...program.getGlobalDiagnostics(),
    ]
  } finally {
    api.close()
  }
}

/** The error with its place in the source. Nothing where it is only about code that Vue's tools have added. */
function describe(diagnostic: Diagnostic): string[] {
  const { fileName = config, pos, end, code } = diagnostic
  const line = (file: string, offset: number): string => {
    const lines = readFileSync(file, 'utf8').slice(0, Math.max(0, offset)).split('\n')
    const place = `${relative('.', file)}:${lines.length}:${lines.at(-1)!.length + 1}`
    return `${place}: error TS${code}: ${flattenDiagnosticMessage(diagnostic, '\n')}`
  }
  const component = components.get(fileName)
  if (component === undefined) return [line(fileName, pos)]
  const isShown = (data: Vue.CodeInformation): boolean => vue.shouldReportDiagnostics(data, 'ts', String(code))
  const [range] = new vue.SourceMap(component.mappings).toSourceRange(pos, end, true, isShown)
  return range === undefined ? [] : [line(fileName.slice(0, -'.ts'.length), range[0])]
}

function withSlashes(path: string): string {
  return path.replaceAll(sep, '/')
}
