/**
 * Measures the wall-clock time of an entire process that runs 100 cycles of averaging, as the median of several runs.
 *
 *     npm run bench -- process --nodes 10000 --runs 5
 *     npm run bench -- process --nodes 10000 --beside "java -cp … peersim.Simulator config.txt"
 *
 * `--beside` alternates our runs with another command and prints the ratio. PeerSim ships the same workload as
 * config-edexample.txt, where SIZE is the number of nodes. Both programs are precompiled, and ours is bundled the same
 * way as the CLI.
 */
import { execFileSync, execSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { buildSync } from 'esbuild'
import { median } from '@peerlab/engine/measures'
import { createTempFolder } from '../../../cli/shared/temp-folder.ts'

const { values } = parseArgs({
  options: {
    nodes: { type: 'string', default: '10000' },
    runs: { type: 'string', default: '5' },
    beside: { type: 'string' },
  },
})
const { nodes, runs, beside } = values
if (!/^[1-9]\d*$/.test(runs)) {
  console.error(`Invalid value "${runs}" for --runs. Use a positive integer.`)
  process.exitCode = 2
} else if (/^\d+$/.test(nodes) && Number(nodes) > 20 && Number(nodes) <= 1e7) measure()
else {
  console.error(`Invalid value "${nodes}" for --nodes. Use an integer from 21 to 10000000.`)
  process.exitCode = 2
}

function measure(): void {
  using tempDir = createTempFolder('bench')
  const program = join(tempDir.path, 'averaging.mjs')
  buildSync({
    entryPoints: [fileURLToPath(new URL('averaging-process.ts', import.meta.url))],
    outfile: program,
    bundle: true,
    format: 'esm',
    platform: 'node',
  })
  const peerlabTimes: number[] = []
  const otherTimes: number[] = []
  for (let i = 0; i < Number(runs); i++) {
    peerlabTimes.push(timeSeconds(() => execFileSync(process.execPath, [program, nodes])))
    if (beside !== undefined)
      otherTimes.push(timeSeconds(() => execSync(beside, { stdio: ['ignore', 'ignore', 'pipe'] })))
  }
  console.log(`${nodes} nodes: ${median(peerlabTimes).toFixed(2)} s`)
  if (beside === undefined) return
  console.log(
    `other command: ${median(otherTimes).toFixed(2)} s, ${(median(otherTimes) / median(peerlabTimes)).toFixed(2)} times as long`,
  )
}

function timeSeconds(work: () => void): number {
  const start = performance.now()
  work()
  return (performance.now() - start) / 1000
}
