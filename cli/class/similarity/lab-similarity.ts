import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { filesUnder } from '../../../shared/list-files.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { languagesOf, mainFileOf } from '../../grading/languages/index.ts'
import { projectRoot } from '../../shared/project.ts'
import type { LabSubmission } from '../submissions/lab-submission.ts'
import { reportSeeds, type SeedReport } from './diagnosis-seeds.ts'
import { importedFiles } from './imported-files.ts'
import { allGramHashes, anyOf, ownHashes, overlapFraction, similarPairs, type SimilarPair } from './similarity.ts'
import { labProvidedCode, starterSources } from './lab-provided-code.ts'
import { findProvenance } from './provided-code.ts'
import { gramHashes, type HashFilter } from './winnowing.ts'

/** How similar one lab's submissions are to each other and to the reference code. */
export interface LabSimilarity {
  readonly lab: string
  readonly pairs: readonly SimilarPair[]
  /** For each submission, the fraction of its own code that also appears in the solution or the engine. */
  readonly referenceSimilarity: ReadonlyMap<string, number>
  /** For each submission, the fraction of its non-starter code that matches the hints. */
  readonly hintShare: ReadonlyMap<string, number>
  /** Only for incident labs. */
  readonly seeds?: SeedReport
}

/** @param labSubmissions must all be for this lab */
export function labSimilarity(manifest: Manifest, labSubmissions: readonly LabSubmission[]): LabSimilarity {
  const provided = labProvidedCode(manifest)
  const programs = labSubmissions.map(({ submission, files: submitted }) => {
    const files = importedFiles(manifest, submitted)
    return { name: submission, files, ...findProvenance(files, provided) }
  })
  const typeScript = referenceSources(manifest)
  const starter = allGramHashes(starterSources(manifest))
  const published = anyOf(allGramHashes([...typeScript.solution, ...compiledSolutions(manifest)]), engineProtocols)
  const referenceSimilarity = programs.flatMap((program) => {
    const share = overlapFraction(ownHashes(program, starter), published)
    return share === null ? [] : [[program.name, share] as const]
  })
  return {
    lab: manifest.id,
    pairs: similarPairs(programs, { common: anyOf(starter, published) }),
    referenceSimilarity: new Map(referenceSimilarity),
    hintShare: new Map(programs.map(({ name, hintShare }) => [name, hintShare])),
    ...(manifest.exports.includes('diagnosis') && {
      seeds: reportSeeds(programs, manifest.files[0]!, typeScript.solution),
    }),
  }
}

let engineHashes: ReadonlySet<number> | undefined

/** Hashing the protocols takes about a second, so we wait for the first lookup, and every lab shares the result. */
const engineProtocols: HashFilter = {
  has: (hash) => (engineHashes ??= hashEngineProtocols()).has(hash),
}

function hashEngineProtocols(): Set<number> {
  const paths = filesUnder(join(projectRoot, 'engine', 'protocols')).filter((path) => path.endsWith('.ts'))
  return new Set(paths.flatMap(readIfExists).flatMap(gramHashes))
}

/** Returns the reference code that submissions are compared with. */
export function referenceSources(manifest: Manifest): Record<'starter' | 'solution', string[]> {
  const { id, files } = manifest
  return {
    starter: files.map((file) => starterText(manifest, file)),
    solution: files.map((file) => join(foldersOf(id).solution, file)).flatMap(readIfExists),
  }
}

function compiledSolutions(manifest: Manifest): string[] {
  const languages = languagesOf(manifest).filter((language) => language !== 'ts')
  const { solution } = foldersOf(manifest.id)
  return languages.flatMap((language) => readIfExists(join(solution, language, mainFileOf(manifest, language))))
}

/** The student repository doesn't contain the solutions. */
function readIfExists(path: string): string[] {
  return existsSync(path) ? [readFileSync(path, 'utf8')] : []
}
