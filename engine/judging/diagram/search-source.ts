/** Finds places in the student's source text. It works line by line, because the text can be in three languages. */
import { handlerNames, type NodeEvent } from '../subject/subject.ts'
import type { ResponsibleCode } from './failure-diagram.ts'

/** The student's files by their paths in the lab's directory, with the main file first. */
export type SourceFiles = { readonly [file: string]: string }

export type Position = Omit<ResponsibleCode, 'note'>

/** Returns the innermost frame of a stack trace that's in one of the student's files. */
export function topFrame(stack: string | undefined, sources: SourceFiles): Position | undefined {
  return framesOf(stack, sources)[0]
}

/** Like {@link topFrame}, but skips a one-line method that only passes on a message that its caller built. */
export function callSite(stack: string | undefined, sources: SourceFiles): Position | undefined {
  const [inner, outer] = framesOf(stack, sources)
  if (inner === undefined || outer === undefined) return inner
  const [header = '', call = '', end = ''] = sources[inner.file]!.split('\n').slice(inner.line - 2)
  const [, argument] = /^(?!.*\b(?:for|forEach)\b).*, (\w+)\);?\s*$/.exec(call.slice(0, 300)) ?? []
  const isParameter = new RegExp(`^\\s*#?(?!on[A-Z])\\w+\\(.*\\b${argument}\\b.*\\{\\s*$`).test(header.slice(0, 300))
  return argument !== undefined && isParameter && end.trim() === '}' ? outer : inner
}

/** Like {@link topFrame}, but skips methods with several callers, because it's the caller that decided to act. */
export function decisionSite(stack: string | undefined, sources: SourceFiles): Position | undefined {
  return framesOf(stack, sources).find((frame) => !hasSeveralCallers(sources, frame))
}

/** If a frame is in a method with several callers, returns the call to that method in the same file. */
export function findHelperCall(stack: string | undefined, sources: SourceFiles, frame: Position): Position | undefined {
  const frames = framesOf(stack, sources).filter(({ file }) => file === frame.file)
  const index = frames.findLastIndex(({ line }) => line === frame.line)
  return index >= 0 && hasSeveralCallers(sources, frame) ? frames[index + 1] : undefined
}

/** Returns the calls in the same file that led to a frame, innermost first. Callbacks and recursion don't repeat a method. */
export function findCallers(
  stack: string | undefined,
  sources: SourceFiles,
  frame: Position,
): NonNullable<ResponsibleCode['callers']> {
  const frames = framesOf(stack, sources).filter(({ file }) => file === frame.file)
  const calls = frames
    .slice(frames.findIndex(({ line }) => line === frame.line))
    .map((each) => ({ method: findEnclosing(sources, each)?.method ?? 'a function', line: each.line }))
  return calls.filter(({ method }, i) => i > 0 && method !== calls[i - 1]!.method)
}

/** Like {@link topFrame}, but skips the sections of a lab file whose heading says that we provided them. */
export function findOwnFrame(stack: string | undefined, sources: SourceFiles): Position | undefined {
  return framesOf(stack, sources).find((frame) => !isProvided(sources, frame))
}

export function isProvided(sources: SourceFiles, { file, line }: Position): boolean {
  const heading = sources[file]!.split('\n', line).findLast((text) => text.includes('// ── '))
  return /── (?:Provided|Given)\b/.test(heading ?? '')
}

/** Returns the innermost frame of each method on a stack whose own code mentions a name. */
export function findFramesUsing(stack: string | undefined, sources: SourceFiles, name: string): Position[] {
  const pattern = new RegExp(`\\b${toPattern(name)}\\b`)
  const found: Position[] = []
  for (const frame of framesOf(stack, sources)) {
    const method = findEnclosing(sources, frame)
    if (method === undefined || found.some((other) => contains(sources, method, other))) continue
    if (readBody(sources, method).some(({ text }) => pattern.test(text))) found.push(frame)
  }
  return found
}

function hasSeveralCallers(sources: SourceFiles, frame: Position): boolean {
  const method = findEnclosing(sources, frame)?.method
  return readLines(sources, frame.file).filter(({ text }) => text.includes(`this.${method}(`)).length > 1
}

function framesOf(stack: string | undefined, sources: SourceFiles): Position[] {
  return [...(stack ?? '').matchAll(/^(?:\s*at )?(.*):(\d+):\d+\)?$/gm)].flatMap(([, path = '', line]) => {
    if (Object.hasOwn(sources, path)) return { file: path, line: Number(line) }
    // The library has files with the same names as some labs' files.
    const file = /(?:^|[\\/])engine[\\/]/.test(path) ? '' : path.split(/[\\/(@]/).at(-1)!
    return Object.hasOwn(sources, file) ? { file, line: Number(line) } : []
  })
}

/**
 * Finds a function or method in TypeScript, Rust, or Go, where `onMessage` is spelled `on_message` and `OnMessage`.
 *
 * @param className The class whose method to prefer if several classes have one with this name.
 */
export function findDefinition(sources: SourceFiles, name: string, className = ''): Position | undefined {
  const spellings = name.replace(/\W/g, '').replace(/(?<=.)[A-Z]/g, '_?$&')
  const declaration = new RegExp(`^[\\w\\s()]*\\b(?:function|const|fn|func(?: \\(.*?\\))?) ${spellings}\\b`, 'i')
  const member = new RegExp(
    `^\\s*(?:(?:public|override|readonly|async) )*#?${spellings}\\s*(?:=[^=]|\\((?:.*\\{.*|\\s*)$)`,
  )
  const files = Object.entries(sources).map(([file, text]) => {
    const lines = text.split(/\r?\n/).map((line) => line.slice(0, 300))
    const classAt = lines.findIndex((line) => /\b(?:class|for) (\w+)\b.*\{/.exec(line)?.[1] === className)
    const matches = lines.flatMap((line, index) => (declaration.test(line) || member.test(line) ? index : []))
    return { file, classAt, index: matches.find((index) => index > classAt) ?? matches[0] }
  })
  const candidates = files.filter(({ index }) => index !== undefined)
  const found = candidates.find(({ classAt }) => classAt >= 0) ?? candidates[0]
  return found && { file: found.file, line: found.index! + 1 }
}

/** Finds the declaration of a class field or a module-level variable, unless several have that name. */
export function findField(sources: SourceFiles, name: string): Position | undefined {
  const modifiers = '(?:(?:private|protected|public|static|readonly) +)*'
  const pattern = new RegExp(
    `^(?:\\s+${modifiers}|(?:const|let|var) )${toPattern(name)}\\s*(?::[^=]*)?(?:=[^=]|;?\\s*$)`,
  )
  const found = Object.keys(sources)
    .flatMap((file) => readLines(sources, file))
    .filter(({ text }) => pattern.test(text))
  const initialized = found.length > 1 ? found.filter(({ text }) => text.includes('=')) : found
  return initialized.length === 1 ? initialized[0]!.position : undefined
}

/** Returns the method to which a handler passes every message of a type (or timer of a name), or else the handler. */
export function followDispatch(sources: SourceFiles, handler: Position, type: string): Position {
  const body = readBody(sources, handler)
    .map(({ text }) => text)
    .join('\n')
  const test = `(?:type === |name === |case )['"]${toPattern(type)}['"]`
  if (body.match(new RegExp(test, 'g'))?.length !== 1) return handler
  const call = String.raw`(?:return \[?)?this\.(#?\w+)\([^\n]*`
  const branchEnd = String.raw`\n\s*(?:\}|else\b|case\b|default\b|break\b|if \(\S*(?:type|name) ===)`
  // If the condition also reads the node's state, the method may never have been called.
  const conditionEnd = String.raw`(?::|(?:(?!this\.).)*?\))`
  const [, method] = new RegExp(`${test}${conditionEnd}[\\s{]+${call}${branchEnd}`).exec(`${body}\n}`) ?? []
  return (method === undefined ? undefined : findDefinition(sources, method)) ?? handler
}

/** Returns the only line that removes entries from a field in a method or its callees, or else the method. */
export function findRemoval(sources: SourceFiles, method: Position, field: string): Position {
  const name = toPattern(field)
  const pattern = new RegExp(`[\\s.]${name}(?:\\.(?:delete|clear|shift|pop|splice)\\(| = )|delete \\S*${name}\\[`)
  const removals = readWithCallees(sources, method).filter(({ text }) => pattern.test(text))
  return removals.length === 1 ? removals[0]!.position : method
}

/** Whether the handlers use a field's collection, but none adds to it after startup. Writes through an alias aren't found. */
export function isOnlyRead(sources: SourceFiles, field: string, className: string): boolean {
  const code = [handlerNames.message, handlerNames.timer, handlerNames.command]
    .map((name) => readReachableCode(sources, findDefinition(sources, name, className)))
    .join('\n')
  const write = new RegExp(`\\.${toPattern(field)}(?:\\.(?:add|set|push|unshift|splice)\\(|(?:\\[.*\\])? \\S*= )`)
  return code.includes(`this.${field}`) && !write.test(code)
}

/** Returns the text of a method and of the methods that it calls. */
export function readReachableCode(sources: SourceFiles, method: Position | undefined): string {
  const lines = method === undefined ? [] : readWithCallees(sources, method)
  return lines.map(({ text }) => text).join('\n')
}

/** Returns the names of the student's other methods that a method calls directly. */
export function listHelpers(sources: SourceFiles, method: Position): string[] {
  const names = readBody(sources, method).flatMap(({ text }) => listCallees(text))
  return [...new Set(names)].filter((name) => {
    const definition = findDefinition(sources, name)
    return definition !== undefined && definition.line !== method.line && !isProvided(sources, definition)
  })
}

function listCallees(code: string): string[] {
  return Array.from(code.matchAll(/\bthis\.(#?\w+)\(/g), ([, name]) => name!)
}

function readWithCallees(sources: SourceFiles, method: Position): SourceLine[] {
  const lines = readBody(sources, method)
  const visited = new Set<string>()
  // The loop also visits the lines that it appends.
  for (const { text } of lines) {
    for (const callee of listCallees(text)) {
      const definition = visited.has(callee) ? undefined : findDefinition(sources, callee)
      visited.add(callee)
      if (definition !== undefined) lines.push(...readBody(sources, definition))
    }
  }
  return lines
}

/** Returns the most specific method that's known to handle an input. */
export function findHandler(sources: SourceFiles, input: NodeEvent, className: string): Position | undefined {
  const handler = findDefinition(sources, handlerNames[input.kind], className)
  return handler && input.kind === 'message' ? followDispatch(sources, handler, input.message.type) : handler
}

const functionHeader = /\b(?:function|fn|func(?: \(.*?\))?) (\w+)/
const methodHeader = /^\s+(?:(?:public|private|static|override) )*(#?\w+)\((?:.*\{)?\s*$/

/** Returns the outermost method or function around a position, with its name. */
export function findEnclosing(sources: SourceFiles, inner: Position): Position | undefined {
  for (const { text, position } of readLines(sources, inner.file).slice(0, inner.line)) {
    const [, method] = functionHeader.exec(text) ?? methodHeader.exec(text) ?? []
    if (method !== undefined && contains(sources, position, inner)) return { ...position, method }
  }
  return undefined
}

/** Whether a position is inside a method. */
export function contains(sources: SourceFiles, method: Position, { file, line }: Position): boolean {
  return file === method.file && readBody(sources, method).some(({ position }) => position.line === line)
}

interface SourceLine {
  readonly position: Position
  readonly text: string
}

/** Drops comments, and cuts off long lines so that patterns stay fast. */
function readLines(sources: SourceFiles, file: string): SourceLine[] {
  return sources[file]!.split(/\r?\n/).map((text, i) => ({
    position: { file, line: i + 1 },
    text: text.slice(0, 300).replace(/\/\/.*/, ''),
  }))
}

/** Returns a definition's first line and the indented lines that follow it. */
function readBody(sources: SourceFiles, { file, line }: Position): SourceLine[] {
  const lines = readLines(sources, file)
    .slice(line - 1)
    .filter(({ text }) => text.trim() !== '')
  const indent = lines[0]?.text.search(/\S/) ?? 0
  const end = lines.findIndex(({ text }, i) => i > 0 && text.search(/[^\s)]|$/) <= indent)
  return end < 0 ? lines : lines.slice(0, end)
}

function toPattern(name: string): string {
  return String(name).replace(/[^\w#-]/g, '\\$&')
}
