/** Recognizes a lab's main file among a submission's files, and ranks its versions. */
import { isPartName } from '../parts.ts'
import type { CodeFile } from './code-file.ts'
import { copyNumber, hasCodeExtension, isCompiled, isNamedAfter, isNameVariant } from './name-variants.ts'
import { submissionLimits } from './scan.ts'

export interface MainFile {
  readonly name: string
  /** Matches source code that has the lab's export. */
  readonly pattern: RegExp
  /** Set if the name alone isn't enough. */
  readonly needsExport?: boolean
}

/** Finds the files that have the main file's name or its export, in any directory. */
export function findMainFiles(files: readonly CodeFile[], { name, pattern, needsExport }: MainFile): CodeFile[] {
  const searched = new Set(files.filter(mayBeCode).slice(0, submissionLimits.searchedFiles))
  const language = languageOfName(name)
  return files.filter((file) => {
    if ((languageOfName(file.name) ?? language) !== language || isPartName(file.name)) return false
    const hasName = isNameVariant(file.name, name)
    if (hasName && languageOfName(file.name) !== undefined && !needsExport) return true
    return (hasName || searched.has(file) || isNamedAfter(file.name, name)) && pattern.test(file.textOrEmpty)
  })
}

/** Matches TypeScript or JavaScript that exports this class or function. */
export function scriptExportPattern(exported: string): RegExp {
  const name = `${exported}(?![\\w$])`
  const declared = `(?:default\\s+)?(?:abstract\\s+|async\\s+)?(?:class|function\\*?|const|let|var)\\s+${name}`
  return new RegExp(`(?:^|[;}])[ \\t]*export\\b\\s*(?:${declared}|\\{[^}]{0,1000}\\b${name})`, 'm')
}

export function mayBeCode({ name }: CodeFile): boolean {
  return languageOfName(name) !== undefined || /\.(?:txt|[jt]sx)$/i.test(name)
}

export function isCrateRoot({ name }: CodeFile): boolean {
  return languageOfName(name) === 'rust' && ['lib.rs', 'main.rs'].some((root) => isNameVariant(name, root))
}

export function languageOfName(name: string): 'ts' | 'rust' | 'go' | undefined {
  if (hasCodeExtension(name)) return 'ts'
  return /\.rs(?:\.txt)?$/i.test(name) ? 'rust' : /\.go(?:\.txt)?$/i.test(name) ? 'go' : undefined
}

/** Copying and unpacking overwrite file dates, so we treat dates that differ by less than this as equal. */
const fileDateToleranceMs = 60_000

/** Prefers source files that are named after the lab, then the newest, and then the usual location and name. */
export function inPreferredOrder<Candidate extends { readonly main: CodeFile; readonly used: readonly CodeFile[] }>(
  candidates: readonly Candidate[],
  lab: string,
  expectedNameOf: (candidate: Candidate) => string,
): Candidate[] {
  const names = candidates.map(({ main }) => main.name)
  const timeOf = ({ used }: Candidate): number => Math.max(...used.map(({ content }) => content.time))
  const rankOf = (candidate: Candidate): readonly number[] => {
    const { main } = candidate
    const expectedName = expectedNameOf(candidate)
    const isVariant = isNameVariant(main.name, expectedName) || isCrateRoot(main)
    const labDir = main.folder.replace(/(?<=^|\/)(?:rust\/src|rust|go)\/$/, '')
    return [
      Number(isCompiled(main.name, names)),
      Number(!isVariant && !isNamedAfter(main.name, expectedName)),
      candidates.filter((other) => timeOf(other) - timeOf(candidate) >= fileDateToleranceMs).length,
      Number(labDir !== '' && !labDir.endsWith(`${lab}/`)),
      Number(!isVariant),
      -(copyNumber(main.name) ?? -1),
      Number(!isCrateRoot(main)),
    ]
  }
  return candidates
    .map((candidate) => ({ candidate, rank: rankOf(candidate) }))
    .sort((a, b) => a.rank.map((value, i) => value - b.rank[i]!).find((difference) => difference !== 0) ?? 0)
    .map(({ candidate }) => candidate)
}
