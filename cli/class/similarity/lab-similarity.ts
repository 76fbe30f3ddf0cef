import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { starterText } from '../../grading/lab/starter.ts'
import { projectRoot } from '../../shared/project.ts'
import type { HandIn } from '../submissions/hand-in.ts'
import { hashesOf, ownHashes, shareOf, similarPairs, type Program, type SimilarPair } from './similarity.ts'

/** Similar pairs in one lab, and how much each submission has of what anybody can read. */
export interface LabSimilarity {
  readonly lab: string
  readonly pairs: readonly SimilarPair[]
  /** By submission: the share of its own code that the solution or the engine has, 0 to 1. */
  readonly like: ReadonlyMap<string, number>
}

/** @param handIns for this lab */
export function similarityOf(manifest: Manifest, handIns: readonly HandIn[]): LabSimilarity {
  const programs = handIns.map(({ submission, files }): Program => ({ name: submission, files }))
  const { starter, solution, engine } = knownTexts(manifest)
  const published = [...solution, ...engine]
  const there = hashesOf(published)
  const like = programs.flatMap((program) => {
    const share = shareOf(ownHashes(program, starter), there)
    return share === null ? [] : [[program.name, share] as const]
  })
  return {
    lab: manifest.id,
    pairs: similarPairs(programs, { common: [...starter, ...published] }),
    like: new Map(like),
  }
}

/** What students start from, and what they can read. */
export function knownTexts(manifest: Manifest): Record<'starter' | 'solution' | 'engine', string[]> {
  const { id, files } = manifest
  return {
    starter: files.map((file) => starterText(manifest, file)),
    solution: files.map((file) => join(foldersOf(id).solution, file)).flatMap(readIfThere),
    engine: codeIn(join(projectRoot, 'engine', 'protocols')),
  }
}

/** Students have no solutions. */
function readIfThere(path: string): string[] {
  return existsSync(path) ? [readFileSync(path, 'utf8')] : []
}

function codeIn(folder: string): string[] {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith('.ts'))
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
}
