/** Writes an option in a message the way that the instructor has to type it, since a class file refuses the flags. */
import { stringify } from 'yaml'
import { quoteArgument } from '../shared/format.ts'
import { gradeOptions, toFlag, type ClassFileOption } from './grade-options.ts'

export type OptionValue = string | readonly string[] | { readonly [name: string]: string | number }

/** Without a value, it only names the option. */
export type SpellOption = (name: ClassFileOption, value?: OptionValue) => string

/** Returns text such as `--columns "id=Student No"`. */
export function asFlag(name: ClassFileOption, value?: OptionValue): string {
  if (value === undefined) return toFlag(name)
  if (typeof value === 'string' || Array.isArray(value)) return `${toFlag(name)} ${[value].flat().join(',')}`
  const pairs = Object.entries(value)
    .map((pair) => pair.join('='))
    .join(',')
  return `${toFlag(name)} ${name === 'columns' ? quoteArgument(pairs) : pairs}`
}

/** Returns text such as `timeZone: Europe/Berlin`. */
export function asKey(name: ClassFileOption, value?: OptionValue): string {
  const key = gradeOptions[name].inFile.split(':')[0]!
  if (value === undefined) return `"${key}" in the class file`
  const entry = yamlEntry(key, value)
  // The class and each assignment can have a roster, each with its own columns.
  return `${entry} ${name === 'columns' ? 'beside "roster"' : 'in the class file'}`
}

/** Quotes a value that YAML would misread, such as a path with ` #`. */
export function yamlEntry(key: string, value: OptionValue): string {
  return `${key}: ${stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()}`
}

export function spellingFor({ classFile }: { readonly classFile?: string | undefined }): SpellOption {
  return classFile === undefined ? asFlag : asKey
}
