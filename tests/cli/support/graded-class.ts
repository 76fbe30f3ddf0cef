import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { marksOf } from '../../../cli/class/marks/marks.ts'
import { readGrading } from '../../../cli/class/read-grading.ts'
import type { GradingRequest } from '../../../cli/class/remembered.ts'
import { filledSheet } from '../../../cli/class/outputs/fill-sheet.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { gossip, reportOf } from './class.ts'

/** By path: what is in a file, and when it was written, in ms since 1970. */
export interface Files {
  readonly [path: string]: string | Uint8Array | { readonly text: string; readonly time: number }
}

export interface Graded {
  /** By the names of students, or by their ids where they have no name. */
  readonly scores: { readonly [name: string]: number | null }
  readonly remarks: { readonly [name: string]: string }
  readonly account: string
  /** What the platform imports. */
  readonly sheet: string
}

/** After all deadlines in these tests. */
const later = Date.UTC(2027, 0, 1)

/** Writes submissions and a roster, and gives the request to grade them. Without a roster each submission is a student. */
export function writeClass(
  folder: string,
  files: Files,
  roster?: string | Uint8Array,
): GradingRequest & { readonly out: string } {
  const submissions = join(folder, 'submissions')
  for (const [path, content] of Object.entries(files)) {
    const file = join(submissions, path)
    mkdirSync(dirname(file), { recursive: true })
    const isDated = typeof content === 'object' && 'time' in content
    writeFileSync(file, isDated ? content.text : content)
    if (isDated) utimesSync(file, content.time / 1000, content.time / 1000)
  }
  const request = { submissions, out: join(folder, 'marks'), labs: 'gossip' }
  if (roster === undefined) return request
  writeFileSync(join(folder, 'roster.csv'), roster)
  return { ...request, roster: join(folder, 'roster.csv') }
}

/** Options that differ; undefined for those that are left out. */
export type Changes = { readonly [name in keyof GradingRequest]?: GradingRequest[name] | undefined }

export function changed(request: GradingRequest, changes: Changes): GradingRequest {
  const all = Object.entries({ ...request, ...changes }).filter(([, value]) => value !== undefined)
  return Object.fromEntries(all) as unknown as GradingRequest
}

/** What the command would do, with a judge who looks for the names of tasks: `deliver` gives 10 points of the gossip lab. */
export async function graded(
  files: Files,
  roster?: string | Uint8Array,
  { now = later, ...changes }: Changes & { readonly now?: number } = {},
): Promise<Graded> {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-class-test-'))
  try {
    const plan = await readGrading(changed(writeClass(folder, files, roster), changes), now)
    if (plan.doubt !== undefined && changes.anyway !== true) throw plan.doubt
    const report = (name: string, lab: string) => {
      const handIn = plan.handIns.find((each) => each.submission === name && each.lab === lab)!
      const text = handIn.files.map((file) => file.text).join()
      const { tasks } = findManifest(lab)
      const verdicts = tasks.map(({ id }) => ({ task: id, status: text.includes(id) ? 'passed' : 'failed' }) as const)
      return reportOf(findManifest(lab), verdicts)
    }
    const { all } = marksOf({ terms: plan, handIns: plan.handIns, report, maxOf: () => 100 })
    return {
      scores: Object.fromEntries(all.map(({ student, score }) => [student.name || student.id, score])),
      remarks: Object.fromEntries(all.map(({ student, remarks }) => [student.name || student.id, remarks.join('; ')])),
      account: plan.account.join('\n'),
      sheet: plan.sheet === undefined ? '' : filledSheet(plan.sheet, all),
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** A file of the gossip lab that passes these tasks. */
export function gossipWith(...tasks: readonly string[]): string {
  return `export class Gossip { does = '${tasks.join(' ')}' }\n`
}

export { gossip }
