/** The code in an answer. An attribute of its fence, such as `replace="onMessage"`, says where it goes. */
import { findDeclaration, type LineRange } from '../task-place.ts'
import { LabTextError } from './lab-text-error.ts'

const instructions = {
  replace: 'Replace',
  before: 'Add this before',
  after: 'Add this after',
  start: 'Add this at the top of',
  end: 'Add this at the end of',
  body: 'Replace the body of',
  'replace-line': 'Replace the line containing',
  'before-line': 'Add this before the line containing',
  'after-line': 'Add this after the line containing',
}

type Placement = keyof typeof instructions

export interface CodeEdit {
  readonly placement: Placement
  /** The name of a declaration, or part of a line. */
  readonly target: string
  /** The declaration in which to look for the line. Default: the whole file. */
  readonly scope?: string | undefined
  /** Default: the lab's main file. */
  readonly file?: string | undefined
  readonly code: string
}

const attribute = /([\w-]+)=(["'])(.+?)\2(?=\s|$)/g
const isPlacement = (name: string): name is Placement => Object.hasOwn(instructions, name)

export const targetsLine = ({ placement }: CodeEdit): boolean => placement.endsWith('-line')

/** Returns undefined for a fence without attributes, and throws a {@link LabTextError} for invalid ones. */
export function parseEdit(info: string, code: string): CodeEdit | undefined {
  if (/^[\w-]*$/.test(info.trim())) return undefined
  const entries = Array.from(info.matchAll(attribute), ([, name, , value]) => [name!, value!] as const)
  const { file, in: scope, ...placements } = Object.fromEntries(entries)
  const [placement = '', ...others] = Object.keys(placements)
  const hasStrayText = !/^\w*$/.test(info.replaceAll(attribute, '').trim())
  if (!isPlacement(placement) || others.length > 0 || hasStrayText) {
    const names = Object.keys(instructions).join(', ')
    throw new LabTextError(`the fence '${info}' needs one placement, as in end="onMessage". Choose from: ${names}`)
  }
  return { placement, target: placements[placement]!, scope, file, code }
}

/** Tells the student what to do with the code. */
export function describeEdit(edit: CodeEdit): string {
  const place = [edit.target, edit.scope, edit.file].flatMap((name) => (name ? `\`${name}\`` : [])).join(' in ')
  const instruction = `${instructions[edit.placement]} ${place}`
  return edit.code === '' ? `${instruction} with nothing.` : `${instruction}:`
}

/** Pastes the code as a student would. Throws a {@link LabTextError} if the source has no such place. */
export function applyEdit(source: string, edit: CodeEdit): string {
  const lines = source.split(/\r?\n/)
  const { from, to } = targetsLine(edit) ? findLine(lines, edit) : requireDeclaration(lines, edit.target)
  const first = from - 1
  const margin = /^\s*/.exec(lines[first]!)![0]
  const code = edit.code === '' ? [] : edit.code.split('\n').map((line) => line && margin + line)
  const body = code.map((line) => line && `  ${line}`)
  // Blank lines separate methods and functions, but not fields or statements.
  const gap = edit.code.endsWith('\n}') || margin === '' ? [''] : []
  const splice = (start: number, end: number, added: readonly string[]): string =>
    lines.toSpliced(start, end - start, ...added).join('\n')
  const insert = (index: number, added: readonly string[]): string => splice(index, index, added)

  switch (edit.placement) {
    case 'replace': {
      const replacesComment = edit.code === '' || edit.code.startsWith('/*')
      return splice(replacesComment ? commentStart(lines, first) : first, to, code)
    }
    case 'before':
      return insert(commentStart(lines, first), [...code, ...gap])
    case 'after':
      return insert(to, [...gap, ...code])
    case 'start':
      return insert(bodyStart(lines, first, to), body)
    case 'end':
      return insert(to - 1, /\bclass /.test(lines[first]!) ? ['', ...body] : body)
    case 'body':
      return splice(bodyStart(lines, first, to), to - 1, body)
    case 'replace-line':
      return splice(first, to, code)
    case 'before-line':
      return insert(first, code)
    case 'after-line':
      return insert(to, lines[first]!.endsWith('{') ? body : code)
  }
}

function requireDeclaration(lines: readonly string[], name: string): LineRange {
  const range = findDeclaration(lines, name)
  if (range === undefined) throw new LabTextError(`neither the starter nor an earlier answer declares "${name}"`)
  return range
}

function findLine(lines: readonly string[], { target, scope }: CodeEdit): LineRange {
  const { from, to } = scope === undefined ? { from: 1, to: lines.length } : requireDeclaration(lines, scope)
  const matches = lines.slice(from - 1, to).flatMap((line, index) => (line.includes(target) ? from + index : []))
  if (matches.length !== 1) throw new LabTextError(`one line must contain "${target}", but ${matches.length} do`)
  return { from: matches[0]!, to: matches[0]! }
}

/** The index of the first line of a declaration's doc comment, or of the declaration if it has none. */
function commentStart(lines: readonly string[], first: number): number {
  return lines.slice(0, first).findLastIndex((line) => !/^\s*\/?\*/.test(line)) + 1
}

/** The index of the line after a declaration's signature, which may take several lines. */
function bodyStart(lines: readonly string[], first: number, end: number): number {
  const indent = lines[first]!.search(/\S/)
  const offset = lines.slice(first, end).findLastIndex((line) => line.search(/\S/) === indent && /[{[]$/.test(line))
  if (offset < 0) throw new LabTextError(`"${lines[first]!.trim()}" needs its braces on separate lines`)
  return first + offset + 1
}
