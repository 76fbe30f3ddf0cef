/**
 * Remembers which student repositories and sites this workspace withholds the answers from. The same students can read
 * whatever else the workspace shares, so that leaves the answers out too.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../../shared/read-text.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { workspaceRoot } from '../shared/project.ts'

/** One directory per line. An entry outlasts its directory, because students may still have their copies. */
const listFile = join(workspaceRoot, '.peerlab', 'no-answers.txt')

export interface AnswersChoice {
  readonly answers: boolean
  /** Tells the user what the hints have, and how to change that. */
  readonly note: string
}

/** @param dir The absolute path of a student repository or a site. */
export function recordAnswersChoice(dir: string, { answers }: { readonly answers: boolean }): void {
  const listed = withheldDirs()
  if (listed.includes(dir) === !answers) return
  const dirs = answers ? listed.filter((each) => each !== dir) : [...listed, dir]
  writeAtomically(listFile, dirs.map((each) => `${each}\n`).join(''))
}

/** @param requested The value of `--answers` or `--no-answers`, which overrides the workspace's record. */
export function chooseAnswers(requested: boolean | undefined): AnswersChoice {
  const [withheldDir] = requested === undefined ? withheldDirs() : []
  if (requested !== false && withheldDir === undefined)
    return { answers: true, note: "The hints include the tasks' answers. To leave them out, add --no-answers." }
  const reason = withheldDir === undefined ? '' : `, because you withhold them in ${withheldDir}`
  return { answers: false, note: `The hints have no answers${reason}. To include them, add --answers.` }
}

function withheldDirs(): readonly string[] {
  if (!existsSync(listFile)) return []
  return readText(listFile)
    .split(/\r?\n/)
    .filter((line) => line !== '')
}
