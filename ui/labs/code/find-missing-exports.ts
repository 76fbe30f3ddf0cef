import { parse } from '@babel/parser'
import { resolveImport } from '../../../compiler/labs/source-rules.ts'
import type { CompileError } from './compile-error.ts'
import type { Files } from './labs.ts'
import { libraries } from './libraries.ts'

type Statement = ReturnType<typeof parse>['program']['body'][number]

/**
 * Finds imported names that their module doesn't export. The terminal's bundler rejects these, whereas Sucrase would
 * leave them undefined and cause an unrelated error later. All files must be syntactically valid.
 *
 * @param files the code without its types and unused imports
 * @param sources the code as the student wrote it
 */
export function findMissingExports(files: Files, sources: Files): CompileError[] {
  const [mainFile] = Object.keys(files)
  const modules = new Map(Object.entries(files).map(([file, text]) => [file, statementsOf(text)]))
  return [...modules].flatMap(([file, statements]) =>
    statements.flatMap((statement) => {
      if (statement.type !== 'ImportDeclaration') return []
      const specifier = statement.source.value
      const target = resolveImport({ importer: file, specifier, isDynamic: false, mainFile }, (path) => path in files)!
      const library = libraries.get(target)
      return statement.specifiers.flatMap((each) => {
        if (each.type === 'ImportNamespaceSpecifier') return []
        const name = each.type === 'ImportSpecifier' ? nameOf(each.imported) : 'default'
        const exists = library ? name in library : modules.get(target)?.some((other) => mayExport(other, name))
        if (exists !== false) return []
        const message = `No matching export in "${specifier}" for import "${name}"`
        return [{ file, ...positionOf(each.local.name, sources[file]!, each.loc!.end.line), message }]
      })
    }),
  )
}

function statementsOf(code: string): Statement[] {
  return parse(code, { sourceType: 'module', errorRecovery: true }).program.body
}

/** Gives `export *` and destructured exports the benefit of the doubt. */
function mayExport(statement: Statement, name: string): boolean {
  if (statement.type === 'ExportDefaultDeclaration') return name === 'default'
  if (statement.type !== 'ExportNamedDeclaration') return statement.type === 'ExportAllDeclaration'
  const { declaration, specifiers } = statement
  if (!declaration) return specifiers.some(({ exported }) => nameOf(exported) === name)
  const declared = declaration.type === 'VariableDeclaration' ? declaration.declarations : [declaration]
  return declared.some((each) => 'id' in each && (each.id?.type !== 'Identifier' || each.id.name === name))
}

function nameOf(node: { readonly name: string } | { readonly value: string }): string {
  return 'name' in node ? node.name : node.value
}

/** Removing types preserves lines but not columns, so we look for the name in the original line. */
function positionOf(name: string, text: string, line: number): Pick<CompileError, 'line' | 'column' | 'at'> {
  const lines = text.split('\n')
  const offset = Math.max(0, lines[line - 1]?.indexOf(name) ?? 0)
  const lineStart = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0)
  return { line, column: offset + 1, at: lineStart + offset }
}
