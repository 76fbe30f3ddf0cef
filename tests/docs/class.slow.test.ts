/** Checks the numbers in the class grading docs. class.release.test.ts runs their commands. */
import { readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { archiveLimits } from '../../course/labs/submission/entry.ts'
import { submissionLimits } from '../../course/labs/submission/scan.ts'
import { gramTokens, windowGrams } from '../../cli/class/similarity/winnowing.ts'
import { formatNumber } from '../../cli/shared/format.ts'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { textFile } from '../../cli/class/platforms/package-files.ts'
import { createZip } from '../../cli/class/platforms/write-package.ts'
import { studentOf } from '../cli/support/class-data.ts'
import { ClassRuns } from '../cli/support/class-runs.ts'
import { writeFiles } from '../cli/support/class.ts'
import { freezeSheets, sheetOf } from '../cli/support/exam-sheets.ts'
import { blockUnder } from './support/manual.ts'

const docs = resolve(import.meta.dirname, '..', '..', 'docs')
const read = (name: string): string => readFileSync(join(docs, name), 'utf8')
const guide = 'docs/class.md'
const reference = 'docs/gradebooks.md'
const classFile = blockUnder(guide, 'Describe the class', 'yaml')
const roster = blockUnder(reference, 'The roster', 'csv')
const talks = blockUnder(guide, 'Add your own grades', 'csv')

/** Returns the cells of the worked example's row for an assignment. */
function exampleRow(name: string): { readonly points: number; readonly submitted: string } {
  const [, points, submitted] = new RegExp(`^\\| ${name} \\| \\d+ \\| (\\d+)[^|]*\\|([^|]*)\\|`, 'm').exec(
    read('grading.md'),
  )!
  return { points: Number(points), submitted: submitted!.trim() }
}

/** Returns code that earns exactly these points from the fake grader, which passes the tasks that a file names. */
function codeWorth(lab: string, points: number): string {
  const idsByTotal = new Map([[0, '']])
  for (const task of findManifest(lab).tasks) {
    for (const [total, ids] of Array.from(idsByTotal)) idsByTotal.set(total + task.points, `${ids} ${task.id}`)
  }
  return `// ${idsByTotal.get(points)!}`
}

describe('the class grading docs', () => {
  it("the guide's class file gives the worked example's gradebook row and report", async () => {
    const runs = new ClassRuns(roster.split('\n').slice(0, 2).join('\n'))
    runs.now = Date.UTC(2027, 2, 1)
    writeFiles(runs.path('.'), { 'peerlab.key': '0123456789abcdef0123456789abcdef', 'talks.csv': talks })
    for (const [, name, lab] of classFile.matchAll(/^ {2}(\S+):\n {4}labs: \[(\S+)\]/gm)) {
      const { points, submitted } = exampleRow(name!)
      writeFiles(runs.path('downloads'), { [`${name}.csv`]: `id,handed_in\ns1042,${submitted}\n` })
      const code = textFile(codeWorth(lab!, points))
      const download = createZip(new Map([[`s1042/${findManifest(lab!).files[0]}`, code]]))
      writeFileSync(runs.path(`downloads/${name}.zip`), download)
      utimesSync(runs.path(`downloads/${name}.zip`), new Date(runs.now), new Date(runs.now))
    }
    freezeSheets({ out: runs.out, name: 'midterm' }, sheetOf(studentOf('s1042'), 'AAAAAA'))
    const answers = 'A'.repeat(exampleRow('midterm').points).padEnd(6, 'B')
    writeFileSync(runs.path('midterm.csv'), `id,q1,q2,q3,q4,q5,q6\ns1042,${[...answers].join()}\n`)
    await runs.gradeFile(classFile.replace('~/', ''))

    const gradebook = runs.read('gradebook.csv')
    for (const line of blockUnder('docs/grading.md', 'A worked example', 'csv').trim().split('\n')) {
      expect(gradebook).toContain(`${line},`)
    }
    const words = (text: string): string => text.replaceAll('\\', '').replaceAll(/\s+/g, ' ').trim()
    expect(words(runs.read('reports/s1042.md'))).toContain(
      words(blockUnder('docs/grading.md', 'A worked example', 'text')),
    )
  })

  it('the solution contains the code that the trial run tells instructors to break', () => {
    const [, code] = /in his `gossip.ts`, replace `([^`]+)`/.exec(read('class.md'))!
    expect(read('../solutions/03-gossip/gossip.ts').split(code!)).toHaveLength(2)
  })

  it('the documented limits match the ones that the code enforces', () => {
    const { files, entries, fileBytes, bytes, depth, archives } = submissionLimits
    const text = `${read('gradebooks.md')}${read('../cli/class/README.md')}`.replace(/\s+/g, ' ')
    for (const part of [
      `a file over ${fileBytes / 1024} KB, or more than ${bytes / 1024 ** 2} MB of code`,
      `more than ${files} code files, ${formatNumber(entries)} files and directories, ${depth} directory levels, or ${archives} archives`,
      `up to ${archiveLimits.bytes / 1024 ** 2} MB and ${formatNumber(archiveLimits.files)} files`,
      `${gramTokens}-token sequences and a window of ${windowGrams}`,
      `every match of ${gramTokens + windowGrams - 1} tokens`,
    ]) {
      expect(text).toContain(part)
    }
  })
})
