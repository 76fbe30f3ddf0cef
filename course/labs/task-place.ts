/**
 * Finds where a student works on a task. The file may be half-written, or in Rust or Go, so we go by names and
 * indentation instead of parsing it.
 */
import type { Manifest } from './manifest.ts'

/** Lines count from 1, and both ends are included. */
export interface LineRange {
  readonly from: number
  readonly to: number
}

export interface TaskPlace {
  readonly file: string
  /** Where the cursor goes, counting from 1: a TODO if one is left, or else the start of the declaration. */
  readonly line: number
  /** The declarations that the task is about. If this is empty, any part of the file may matter. */
  readonly ranges: readonly LineRange[]
  /** Set if the task names no declaration and no TODO is left, so that `line` says nothing about the task. */
  readonly isFallback?: true
}

/**
 * Looks for the declarations that the task `opens`. Without any, it falls back to a TODO that names the task, the first
 * TODO, the lab's export, and finally line 1.
 *
 * @param sources The student's current code, by file name.
 */
export function taskPlace(
  { files, exports, tasks }: Pick<Manifest, 'files' | 'exports' | 'tasks'>,
  taskId: string,
  sources: { readonly [file: string]: string | undefined },
): TaskPlace {
  const names = tasks.find(({ id }) => id === taskId)?.opens ?? []
  const candidates = files.map((file) => {
    const lines = (sources[file] ?? '').split(/\r\n?|\n/)
    return { file, lines, ranges: names.flatMap((name) => findDeclaration(lines, name) ?? []) }
  })
  const { file, lines, ranges } =
    candidates.find((candidate) => candidate.ranges.length > 0) ??
    candidates.find((candidate) => candidate.lines.some(isTodo)) ??
    candidates[0]!
  const { from, to } = ranges[0] ?? { from: 1, to: lines.length }
  const todos = lines.flatMap((text, i) => (isTodo(text) && i + 1 >= from && i < to ? i + 1 : []))
  const namesTask = (line: number) =>
    /TODO \((.*?)\)/
      .exec(lines[line - 1]!)?.[1]
      ?.split(/, */)
      .includes(taskId)
  const line = todos.find(namesTask) ?? todos[0] ?? ranges[0]?.from
  if (line !== undefined) return { file, line, ranges }
  return { file, line: findDeclaration(lines, exports[0] ?? '')?.from ?? 1, ranges, isFallback: true }
}

const isTodo = (line: string): boolean => /(?:\/\/|\/?\*)\s*TODO\b/.test(line)

/** @param name A function, class, type, constant, method, or private or readonly field, which may be qualified, as in `Gossip.onMessage`. */
export function findDeclaration(lines: readonly string[], name: string): LineRange | undefined {
  const [member = '', owner] = name.split('.').reverse()
  const start = owner === undefined ? 0 : (findDeclaration(lines, owner)?.from ?? 0)
  // A class `Lookup` and a method `lookup` differ only in case, so an exact match comes first.
  return (
    findName(lines, start, (found) => found === member) ??
    findName(lines, start, (found) => normalize(found) === normalize(member))
  )
}

function findName(lines: readonly string[], start: number, matches: (name: string) => boolean): LineRange | undefined {
  for (let index = start; index < lines.length; index++) {
    const [, field] = fieldStart.exec(lines[index]!) ?? []
    // A public field needs its owner's name, since an interface often has one that's named like a method.
    if (field !== undefined && matches(field) && (start > 0 || field.startsWith('#')))
      return { from: index + 1, to: lastLineOf(lines, index) }
    const [, keyword, found] = declarationStart.exec(lines[index]!) ?? []
    if (found === undefined || !matches(found)) continue
    // Local variables, calls, and the signatures in an interface look much like declarations.
    if (keyword === 'const' && indentOf(lines[index]!) > 0) continue
    const range = { from: index + 1, to: lastLineOf(lines, index) }
    if (keyword !== undefined || /\}\s*(?:\/\/.*)?$/.test(lines[range.to - 1]!) || /\{\s*$/.test(lines[index]!))
      return range
  }
  return undefined
}

const fieldStart = /^\s*(?:readonly |(?=#))(#?\w+)\s*[?:=]/
const declarationStart =
  /^\s*(?:(?:export|pub|public|private|static|override|get) )*(?:(function\*?|class|interface|const|struct|type|fn|func(?: \(.*?\))?) |(?=#?\w+ ?[(<]))(#?\w+)/

/** `onMessage` is `on_message` in Rust and `OnMessage` in Go. */
const normalize = (name: string): string => name.replaceAll('_', '').toLowerCase()

const indentOf = (line: string): number => line.search(/\S/)

/** A declaration goes on while its lines are indented further or close a bracket. */
function lastLineOf(lines: readonly string[], start: number): number {
  const indent = indentOf(lines[start]!)
  let last = start
  for (let index = start + 1; index < lines.length; index++) {
    const line = lines[index]!
    if (/^\s*(?:\/\/|$)/.test(line)) continue
    if (indentOf(line) < indent || (indentOf(line) === indent && !/^\s*[)\]{}>]/.test(line))) break
    last = index
  }
  return last + 1
}
