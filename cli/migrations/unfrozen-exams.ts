import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { oralExamPaths } from '../class/exam/exam-paths.ts'

/** Keeps the exam pages that were written without `frozen-sheets/`, since they may have been printed. Returns notes. */
export function keepUnfrozenExams(out: string): string[] {
  const notes: string[] = []
  for (const name of [oralExamPaths.sheets, oralExamPaths.keys]) {
    const page = existsSync(join(out, name)) ? readFileSync(join(out, name), 'utf8') : ''
    const copy = join(out, `earlier-${name}`)
    if (!/<title>Oral exam (?:questions|answers)</.test(page) || existsSync(copy)) continue
    writeAtomically(copy, page)
    notes.push(`Kept the previous release's ${name} as ${copy}.`)
  }
  return notes
}
