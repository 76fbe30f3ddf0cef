/**
 * How long a run takes from the start of its process to its end, the median of five: 100 cycles of averaging.
 *
 *     npm run bench:process -- --nodes 10000
 *     npm run bench:process -- --nodes 10000 --beside "java -cp … peersim.Simulator config.txt"
 *
 * `--beside` runs another command in turns with it, and adds the ratio. PeerSim has the same workload in its example
 * config-edexample.txt, where SIZE is the number of nodes. Both sides are compiled beforehand, ours as for the command.
 */
import { execFileSync, execSync } from 'node:child_process'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { buildSync } from 'esbuild'
import { removeFolder } from '../../../cli/shared/remove-folder.ts'

const repetitions = 5

const { values } = parseArgs({ options: { nodes: { type: 'string', default: '10000' }, beside: { type: 'string' } } })
const { nodes, beside } = values
if (/^\d+$/.test(nodes) && Number(nodes) > 20 && Number(nodes) <= 1e7) measure()
else {
  console.error(`--nodes is "${nodes}"; give a whole number from 21 to 10000000.`)
  process.exitCode = 2
}

function measure(): void {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-bench-'))
  try {
    const program = join(folder, 'averaging.mjs')
    buildSync({
      entryPoints: [fileURLToPath(new URL('averaging-process.ts', import.meta.url))],
      outfile: program,
      bundle: true,
      format: 'esm',
      platform: 'node',
    })
    const own: number[] = []
    const other: number[] = []
    for (let i = 0; i < repetitions; i++) {
      own.push(time(() => execFileSync(process.execPath, [program, nodes])))
      if (beside !== undefined) other.push(time(() => execSync(beside, { stdio: ['ignore', 'ignore', 'pipe'] })))
    }
    console.log(`${nodes} nodes: ${median(own).toFixed(2)} s`)
    if (beside === undefined) return
    console.log(`the other: ${median(other).toFixed(2)} s, ${(median(other) / median(own)).toFixed(2)} times as long`)
  } finally {
    removeFolder(folder)
  }
}

/** In seconds. */
function time(work: () => void): number {
  const start = performance.now()
  work()
  return (performance.now() - start) / 1000
}

function median(times: readonly number[]): number {
  return [...times].sort((a, b) => a - b)[Math.floor(times.length / 2)]!
}
