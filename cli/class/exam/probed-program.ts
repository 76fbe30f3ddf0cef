import { posix } from 'node:path'
import { resolveImport } from '../../../compiler/labs/source-rules.ts'
import { withInsertions, type Insertion } from '../../../compiler/syntax-tree.ts'
import { probeExports, probeSource } from '../../../course/labs/exam/probe.ts'
import type { Statement } from '../../../course/labs/exam/question.ts'
import type { SubmittedFile } from '../submissions/lab-submission.ts'
import { outlineFile, type Outline, type Span } from './outline.ts'
import type { ListedFile } from './sheet.ts'

/** A lab's code, instrumented with calls to the probe. */
export interface ProbedProgram {
  readonly files: readonly SubmittedFile[]
  readonly statements: readonly Statement[]
  /** Lists the original code, without comments, types, or the functions that didn't run. */
  readonly listing: (coverage: readonly number[]) => ListedFile[]
}

interface OutlinedFile extends SubmittedFile, Outline {
  /** The total length of the files before this one. A span's probe ID is this plus its start. */
  readonly offset: number
}

const probePath = 'peerlab-probe.ts'

/**
 * Returns undefined if the main file is missing, or if a file doesn't parse or refers to the probe itself.
 *
 * @param helpers the names of functions to leave out of both the listing and the removable statements
 */
export function addProbe(
  files: readonly SubmittedFile[],
  mainPath: string,
  helpers: readonly string[] = [],
): ProbedProgram | undefined {
  const outlined = outlineProgram(files, mainPath)?.map((file) => withoutHelpers(file, helpers))
  if (outlined === undefined || outlined.some(({ text }) => /peerlab-?probe/i.test(text))) return undefined
  return {
    files: [...outlined.map(instrument), { path: probePath, text: probeSource }],
    statements: outlined.flatMap(({ path, text, offset, statements }) =>
      statements.map(({ start, end }) => ({
        id: offset + start,
        path,
        line: text.slice(0, start).split('\n').length,
        code: text.slice(start, end).replace(/\s*\n\s*/g, ' '),
      })),
    ),
    listing: (coverage) => outlined.map((file) => list(file, coverage)).filter(({ lines }) => lines.length > 0),
  }
}

/** Follows the imports from the main file. */
function outlineProgram(files: readonly SubmittedFile[], mainPath: string): OutlinedFile[] | undefined {
  const texts = new Map(files.map(({ path, text }) => [path, text.replace(/\r\n?/g, '\n')]))
  const reachable = new Set([mainPath])
  const outlined: OutlinedFile[] = []
  let offset = 0
  for (const path of reachable) {
    const text = texts.get(path)
    const outline = text === undefined ? undefined : outlineFile(text)
    if (text === undefined || outline === undefined) return undefined
    outlined.push({ ...outline, path, text, offset })
    offset += text.length
    for (const specifier of outline.imports) {
      const imported = resolveImport({ importer: path, specifier, isDynamic: false }, (each) => texts.has(each))
      if (imported !== undefined) reachable.add(imported)
    }
  }
  return outlined
}

function withoutHelpers(file: OutlinedFile, names: readonly string[]): OutlinedFile {
  const helpers = file.functions.filter(({ name }) => name !== undefined && names.includes(name))
  const isInHelper = ({ start }: Span): boolean => helpers.some((helper) => helper.start < start && start < helper.end)
  return {
    ...file,
    clutter: [...file.clutter, ...helpers],
    statements: file.statements.filter((statement) => !isInHelper(statement)),
  }
}

function instrument({ path, text, offset, functions, statements }: OutlinedFile): SubmittedFile {
  const { visit, begin, coverage } = probeExports
  const insertions = [
    ...functions.map(({ start, bodyStart }): Insertion => [bodyStart, `${visit}(${offset + start});`]),
    ...statements.flatMap(({ start, end }): Insertion[] => [
      [start, `{if(${visit}(${offset + start})){`],
      [end, '}}'],
    ]),
  ]
  const probe = `./${posix.relative(posix.dirname(path), probePath)}`
  const footer = `\nimport { ${visit} } from '${probe}'\nexport { ${begin}, ${coverage} } from '${probe}'\n`
  return { path, text: withInsertions(text, insertions) + footer }
}

function list({ path, text, offset, functions, clutter }: OutlinedFile, coverage: readonly number[]): ListedFile {
  const unused = functions.filter(({ start }) => !coverage.includes(offset + start))
  const isHidden = new Uint8Array(text.length)
  for (const { start, end } of [...clutter, ...unused]) isHidden.fill(1, start, end)
  const visible = text.replace(/[^\n]/g, (character, index: number) => (isHidden[index] === 1 ? '' : character))
  const lines = visible.split('\n').map((line, i) => ({ number: i + 1, text: line.trimEnd() }))
  return { path, lines: lines.filter((line) => line.text !== '') }
}
