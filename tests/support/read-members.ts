/** Reads what an author's module can rely on in a file of ui/ or slides/, without running the file. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
// Unlike vue/compiler-sfc, this doesn't load TypeScript to resolve the types of props.
import { babelParse, compileScript, extractIdentifiers, parse } from '@vue/compiler-sfc'

/**
 * Lists a script's exports, including types, or a component's props. A required prop ends with `!`. The props of a
 * component that a script exports are listed as `FigureNode.x!`.
 */
export function readMembers(file: string): readonly string[] {
  if (file.endsWith('.vue')) return readProps(file)
  return file.endsWith('.ts') ? readExports(file) : []
}

export const withoutMarker = (member: string): string => member.replace('!', '')

function readProps(file: string): readonly string[] {
  const source = readFileSync(file, 'utf8')
  if (!/define(?:Props|Model)/.test(source)) return []
  const { descriptor } = parse(source.replace(/^<template>[^]*^<\/template>/m, ''), {
    filename: file,
    sourceMap: false,
  })
  const fs = { fileExists: existsSync, readFile: (path: string) => readFileSync(path, 'utf8') }
  const { content } = compileScript(descriptor, { id: file, fs, sourceMap: false })
  const required = Array.from(content.matchAll(/(\w+)"?: \{ type: .*required: true(?!.*default)/g), ([, name]) => name)
  const models = Array.from(content.matchAll(/_useModel.*?\(__props, ['"](\w+)/g), ([, name]) => name!)
  const declared = Array.from(content.matchAll(/^ {4}(\w+): \{ type: .*required: /gm), ([, name]) => name!)
  return [...declared, ...models].map((name) => (required.includes(name) ? `${name}!` : name))
}

function readExports(file: string): readonly string[] {
  const { program } = babelParse(readFileSync(file, 'utf8'), { sourceType: 'module', plugins: ['typescript'] })
  return program.body.flatMap((node) => {
    if (node.type === 'ExportAllDeclaration') return readMembers(join(dirname(file), node.source.value))
    if (node.type !== 'ExportNamedDeclaration') return []
    const { declaration, specifiers, source } = node
    if (declaration?.type === 'VariableDeclaration')
      return declaration.declarations.flatMap(({ id }) => extractIdentifiers(id)).map(({ name }) => name)
    if (declaration && 'id' in declaration && declaration.id?.type === 'Identifier') return declaration.id.name
    const names = specifiers.map(({ exported }) => (exported.type === 'Identifier' ? exported.name : exported.value))
    const props = source?.value.endsWith('.vue') ? readProps(join(dirname(file), source.value)) : []
    return names.flatMap((name) => [name, ...props.map((prop) => `${name}.${prop}`)])
  })
}
