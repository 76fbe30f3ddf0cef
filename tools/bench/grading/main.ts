/**
 * Measures grading latency: from a save in `peerlab lab watch` to the first failing task, `peerlab lab check` on a
 * solved lab, and `peerlab grade`. Run it on an idle machine, and add --json for JSON output.
 *
 *     npm run bench -- grading                    all labs (about ten minutes)
 *     npm run bench -- grading --labs 03-gossip   only these comma-separated labs
 *     npm run bench -- grading --runs 3           number of runs to take the median of (default: 5)
 *     npm run bench -- grading --watch-only       skip checking and grading the solutions
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { median } from '@peerlab/engine/measures'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { timeWatch } from './time-watch.ts'

interface Result {
  readonly what: 'watch' | 'check' | 'grade'
  readonly lab: string
  /** The median over all runs. */
  readonly seconds: number
}

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    'watch-only': { type: 'boolean', default: false },
    labs: { type: 'string' },
    runs: { type: 'string', default: '5' },
  },
})
const runs = Number(values.runs)
// The CLI reads its workspace path at import time, so we set it before importing.
const workspace = mkdtempSync(join(tmpdir(), 'peerlab-bench-grading-'))
process.env['PEERLAB_WORKSPACE'] = workspace
const { projectRoot } = await import('../../../cli/shared/project.ts')
copyDirectory(join(projectRoot, 'labs'), join(workspace, 'labs'))
const { findManifest, readManifests } = await import('../../../cli/grading/lab/manifest.ts')
const { starterText } = await import('../../../cli/grading/lab/starter.ts')
const labs = values.labs === undefined ? readManifests() : values.labs.split(',').map(findManifest)

if (!Number.isInteger(runs) || runs < 1) {
  console.error(`--runs must be a positive integer, but got "${values.runs}".`)
  process.exitCode = 2
} else {
  try {
    const results: Result[] = []
    for (const manifest of labs) {
      const { id } = manifest
      const solution = join(projectRoot, 'solutions', id)
      const file = manifest.files[0]!
      const saves = await timeWatch(id, join(workspace, 'labs', id, file), starterText(manifest, file), runs)
      results.push(report({ what: 'watch', lab: id, seconds: median(saves) }))
      if (values['watch-only']) continue
      copyDirectory(solution, join(workspace, 'labs', id))
      results.push(report({ what: 'check', lab: id, seconds: median(timesOf(['lab', 'check', id])) }))
      results.push(
        report({ what: 'grade', lab: id, seconds: median(timesOf(['grade', id, '--submission', solution])) }),
      )
    }
    if (values.json) console.log(JSON.stringify({ results }, null, 2))
  } finally {
    rmSync(workspace, { recursive: true, force: true })
  }
}

function timesOf(args: readonly string[]): number[] {
  return Array.from({ length: runs }, () => timeOf(args))
}

function timeOf(args: readonly string[]): number {
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, [join(projectRoot, 'cli', 'bin', 'peerlab.js'), ...args])
  if (status !== 0) throw new Error(`peerlab ${args.join(' ')} exited with code ${status}: ${stderr.toString()}`)
  return (performance.now() - start) / 1000
}

function report(result: Result): Result {
  if (!values.json) console.log(`${result.what.padEnd(6)} ${result.lab}: ${result.seconds.toFixed(2)} s`)
  return result
}
