import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Measurement } from '@peerlab/engine/judging'
import type { Output } from '../../shared/output.ts'
import { readText } from '../../../shared/read-text.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { sideBySide } from './side-by-side.ts'

/** What there is to do and to know once all tasks pass. */
export function finishedLines(
  { id, scenario, graded, choosesRuns }: Manifest,
  own: readonly Measurement[],
  reference: readonly Measurement[],
  out: Output,
  isBreakable = false,
): string[] {
  return [
    ...(choosesRuns
      ? [out.bold('All tasks pass.')]
      : [
          out.bold('All tasks pass. Now see your code in a larger network:'),
          `  npx peerlab run ${scenario} --seed 1 --lab ${id}`,
        ]),
    '',
    ...own.map((measurement) => savedInWords(measurement, reference)),
    ...(graded ? [`  questions about your own run    npx peerlab lab questions ${id}`] : []),
    `  the reference beside your file  npx peerlab lab solution ${id} --beside`,
    ...(isBreakable ? [`  now break it, for no points     npx peerlab lab break ${id}`] : []),
  ]
}

/** `Packets per delivery: yours 4.33, the reference 4.10, allowed 5.00: 13 % under what is allowed`. */
function savedInWords({ name, value, limit }: Measurement, reference: readonly Measurement[]): string {
  const other = reference.find((measurement) => measurement.name === name)
  const theirs = other === undefined ? '' : `, the reference ${other.value.toFixed(2)}`
  const saved = Math.round(100 * (1 - value / limit))
  return `  ${name}: yours ${value.toFixed(2)}${theirs}, allowed ${limit.toFixed(2)}: ${saved} % under what is allowed`
}

/** The student's file and the reference, line by line, for each file of the lab. */
export function besideReference({ id, files }: Manifest, columns: number): string {
  const { work, solution } = foldersOf(id)
  return files
    .map((file) => {
      const read = (folder: string): string[] => {
        const path = join(folder, file)
        return existsSync(path) ? readText(path).trimEnd().split(/\r?\n/) : []
      }
      return sideBySide([`your ${file}`, ...read(work)], [`the reference`, ...read(solution)], columns)
    })
    .join('\n\n')
}
