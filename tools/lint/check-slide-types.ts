/**
 * Type-checks a directory that contains Vue components (default: `slides`). Like vue-tsc, it uses Vue's language tools
 * to convert components to TypeScript, but it passes the result to the native compiler, which vue-tsc doesn't support
 * yet.
 */
import { globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, relative, resolve, sep } from 'node:path'
import type * as Vue from '@vue/language-core'
import type TypeScript from 'typescript'
import { createFileSystemLayer } from 'typescript-7/fs'
import { API, flattenDiagnosticMessage, type Diagnostic } from 'typescript-7/sync'

// We use require() because import would make Node scan these large CommonJS files for named exports first.
const require = createRequire(import.meta.url)
const ts = require('typescript') as typeof TypeScript
const vue = require('@vue/language-core') as typeof Vue

const projectRoot = join(import.meta.dirname, '..', '..')
const projectDir = resolve(process.argv[2] ?? join(projectRoot, 'slides'))
const config = withSlashes(join(projectDir, 'tsconfig.json'))
const { options, vueOptions } = vue.createParsedCommandLine(ts, ts.sys, config)
const plugin = vue.createVueLanguagePlugin(ts, options, vueOptions)

/**
 * The generated TypeScript for each component, keyed by the path that the compiler resolves (`./A.vue` → `./A.vue.ts`).
 */
const components = new Map(
  globSync(['**/*.vue', '../{apps,ui}/**/*.vue'], { cwd: projectDir, exclude: ['**/node_modules', '**/dist'] })
    .map((name) => withSlashes(join(projectDir, name)))
    .map((file) => [`${file}.ts`, translate(file)]),
)

/** The theme's plugins import the server, but the root project checks that, with Node's newer built-ins. */
const nodeOnly = /^(?:cli|stage(?!\/protocol))\//
const errors = compile()
  .filter(({ fileName = config }) => !nodeOnly.test(withSlashes(relative(projectRoot, fileName))))
  .flatMap(formatDiagnostic)
for (const error of errors) console.log(error)
process.exitCode = errors.length === 0 ? 0 : 1

function translate(file: string): Vue.VirtualCode {
  const text = ts.ScriptSnapshot.fromString(readFileSync(file, 'utf8'))
  const root = plugin.createVirtualCode!(file, 'vue', text, { getAssociatedScript: () => undefined })!
  const code = [...vue.forEachEmbeddedCode(root)].find(({ id }) => id === 'script_ts')
  if (code === undefined) throw new Error(`The script in ${file} isn't TypeScript. Add lang="ts" to its <script> tag.`)
  return code
}

function compile(): Diagnostic[] {
  const files = [...components].map(([file, { text }]) => [file, text] as const)
  const api = new API({ cwd: projectDir })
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

/** Formats a diagnostic with its source position. Returns an empty array if it applies only to generated code. */
function formatDiagnostic(diagnostic: Diagnostic): string[] {
  const { fileName = config, pos, end, code } = diagnostic
  const line = (file: string, offset: number): string => {
    const lines = readFileSync(file, 'utf8').slice(0, Math.max(0, offset)).split('\n')
    const position = `${relative('.', file)}:${lines.length}:${lines.at(-1)!.length + 1}`
    return `${position}: error TS${code}: ${flattenDiagnosticMessage(diagnostic, '\n')}`
  }
  const component = components.get(fileName)
  if (component === undefined) return [line(fileName, pos)]
  const shouldReport = (data: Vue.CodeInformation): boolean => vue.shouldReportDiagnostics(data, 'ts', String(code))
  const [range] = new vue.SourceMap(component.mappings!).toSourceRange(pos, end, true, shouldReport)
  return range === undefined ? [] : [line(fileName.slice(0, -'.ts'.length), range[0])]
}

function withSlashes(path: string): string {
  return path.replaceAll(sep, '/')
}
