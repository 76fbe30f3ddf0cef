/**
 * Shows how each known-wrong solution fails, and counts how often the failure points into the method with the bug.
 *
 * Usage: npm run bench -- failures [--figures] [lab | lab/task | lab/known-wrong-solution]...
 */
import { parseArgs } from 'node:util'
import { explain, hasPlace, type Finding, type Mistake } from '@peerlab/engine/judging'
import { mistakesOf } from '../../../cli/grading/lab/contract-of.ts'
import { findManifest, readManifests, type Manifest } from '../../../cli/grading/lab/manifest.ts'
import { patchedSolution, solutionText } from '../../../cli/labs/starter/solution-text.ts'
import { findFailure } from './find-failure.ts'
import { locateMark, type MarkPlace } from './locate-mark.ts'

const maxHeadlineWords = 28

const { values: flags, positionals } = parseArgs({ allowPositionals: true, options: { figures: { type: 'boolean' } } })
const targets = positionals.length > 0 ? positionals : readManifests().map(({ id }) => id)
const allPlaces: MarkPlace[] = []
for (const target of targets) {
  const [lab = '', only] = target.split('/')
  const manifest = findManifest(lab)
  const mistakes = (await mistakesOf(manifest.id)).filter(({ name, task }) => [undefined, name, task].includes(only))
  if (only !== undefined && mistakes.length === 0) throw new RangeError(`No known-wrong solution matches ${target}`)
  const places: MarkPlace[] = []
  for (const mistake of mistakes) places.push(await showMistake(manifest, mistake))
  printCounts(target, places)
  allPlaces.push(...places)
}
printCounts('total', allPlaces)

async function showMistake({ id: lab, files }: Manifest, mistake: Mistake): Promise<MarkPlace> {
  const patched = patchedSolution(lab, files, mistake, 'mistakes.ts')
  const sources = Object.fromEntries([...patched].map(([file, { text }]) => [file, text]))
  const finding = await findFailure(lab, mistake.task, sources)
  console.log(`${lab}/${mistake.name} (${mistake.task}) ${finding?.rule ?? ''}`)
  if (finding?.diagram === undefined) {
    printProblem('the task passes')
    return 'nowhere'
  }
  const { sentence, earlier, note, state, code, setting: _, ...drawn } = finding.diagram
  const headline = `${sentence.should}, but ${sentence.but}.`
  const place = code ? locateMark(code.line, sources[code.file]!, solutionText(lab, code.file)) : 'nowhere'
  console.log(`  ${headline}`)
  if (earlier !== undefined) console.log(`  earlier: ${earlier.text}`)
  if (note !== undefined) console.log(`  note: ${note}`)
  for (const { name, value, change, remark = '' } of state?.rows ?? [])
    console.log(`  state: ${name} ${value}  ${change ?? remark}`)
  if (code !== undefined) console.log(`  mark: line ${code.line} (${place}): ${code.note}`)
  if (flags.figures) console.log(`  ${JSON.stringify(drawn)}`)
  if (headline.split(' ').length > maxHeadlineWords) console.log(`  LONG: over ${maxHeadlineWords} words`)
  checkFinding(finding, lab, mistake)
  return place
}

function checkFinding(finding: Finding, lab: string, { says, task }: Mistake): void {
  if (finding.rule === undefined) printProblem('no rule ID')
  if (!hasPlace(finding)) printProblem('no place in the run')
  if (!says.test(explain(finding, lab, false, task)))
    printProblem(`${says} doesn't match\n    expected  ${finding.expected}\n    happened  ${finding.happened}`)
}

function printProblem(text: string): void {
  console.log(`  PROBLEM: ${text}`)
  process.exitCode = 1
}

function printCounts(label: string, places: readonly MarkPlace[]): void {
  const counts = (['changed method', 'elsewhere', 'nowhere'] as const).map(
    (place) => `${place} ${places.filter((each) => each === place).length}`,
  )
  console.log(`== ${label}: ${counts.join(', ')}\n`)
}
