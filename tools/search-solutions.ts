/**
 * Searches every solution and alternative, and the engine's matching protocols. A finding is either a bug in that code
 * or an unsound search target.
 *
 * Usage: node tools/search-solutions.ts [lab...] [--runs N] [--seeds N]
 */
import { parseArgs } from 'node:util'
import { describeSurvival, explain } from '@peerlab/engine/judging'
import { listCorrectCode } from './labs/correct-code.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string' }, seeds: { type: 'string', default: '10' } },
})
const runs = values.runs === undefined ? undefined : parseCount('--runs', values.runs)
const seeds = parseCount('--seeds', values.seeds)

for (const { lab, name, search } of await listCorrectCode(positionals)) {
  for (let seed = 1; seed <= seeds; seed++) {
    const { finding, measured } = await search(seed, runs)
    const result = finding === undefined ? describeSurvival(measured![0]!.value) : `Failed\n${explain(finding, lab)}`
    console.log(`${lab}, ${name}, seed ${seed}: ${result}`)
    if (finding !== undefined) process.exitCode = 1
  }
}

function parseCount(flag: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new RangeError(`${flag} is "${text}"; it must be a positive integer`)
  return Number(text)
}
