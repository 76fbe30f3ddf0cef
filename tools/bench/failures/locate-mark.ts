import { parse } from '@babel/parser'

export type MarkPlace = 'changed method' | 'elsewhere' | 'nowhere'

/** Says whether a line is in a method, function, or field that differs from the reference solution's. */
export function locateMark(line: number, source: string, solution: string): MarkPlace {
  const { body } = parse(source, { sourceType: 'module', plugins: ['typescript'] }).program
  const members = body
    .map((statement) => (statement.type === 'ExportNamedDeclaration' && statement.declaration) || statement)
    .map((declaration) => (declaration.type === 'ClassDeclaration' ? declaration.body.body : [declaration]))
  const marked = members.flat().find(({ loc }) => loc!.start.line <= line && line <= loc!.end.line)
  return marked === undefined || solution.includes(source.slice(marked.start!, marked.end!))
    ? 'elsewhere'
    : 'changed method'
}
