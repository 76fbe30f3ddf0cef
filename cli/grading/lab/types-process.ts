/**
 * Says what TypeScript has against some files, in the words of `tsc`. Of what they import only the types are read: to check
 * the engine as well takes as long again.
 */
import { enableCompileCache } from 'node:module'
import type typescript from 'typescript'

const [compiler = '', ...files] = process.argv.slice(2)
enableCompileCache()
const { default: ts } = (await import(compiler)) as { readonly default: typeof typescript }
const options: typescript.CompilerOptions = {
  noEmit: true,
  strict: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  target: ts.ScriptTarget.ES2024,
  lib: ['lib.es2024.d.ts'],
}
const program = ts.createProgram(files, options)
const own = files.map((file) => program.getSourceFile(file)).filter((file) => file !== undefined)
const found = own.flatMap((file) => [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)])
const host = {
  getCanonicalFileName: (name: string) => name,
  getCurrentDirectory: () => process.cwd(),
  getNewLine: () => '\n',
}
process.stdout.write(ts.formatDiagnostics(found, host))
