/**
 * Measures a workshop's deadline: participants submit the gossip lab while the presenter keeps pressing Next. The server
 * has its own process and scores in the sandbox, but serves no slides. Run it on an idle machine. Scoring takes minutes,
 * so press Ctrl+C for the figures so far.
 *
 *     npm run bench -- submissions                                   40 participants at once
 *     npm run bench -- submissions --participants 200 --seconds 60   spread evenly over a minute
 */
import { readFileSync } from 'node:fs'
import { availableParallelism, loadavg } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { mistakesOf } from '../../../cli/grading/lab/contract-of.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { mistakeFiles } from '../../../cli/present/board/board-runs.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { reportIntervalMs } from '../../../stage/protocol/lab-reporter.ts'
import type { LabWork } from '../../../stage/protocol/messages.ts'
import type { Receipt } from '../../../stage/protocol/submissions.ts'
import { startServer } from '../../../tests/stage/submissions/rush-client.ts'
import { createTempDir } from '../../../tests/support/temp-dir.ts'

const { values } = parseArgs({
  options: { participants: { type: 'string', default: '40' }, seconds: { type: 'string', default: '0' } },
})
const participants = Number(values.participants)
const spreadMs = Number(values.seconds) * 1000
if (!Number.isInteger(participants) || participants < 1 || !(spreadMs >= 0))
  throw new RangeError('--participants must be a positive integer, and --seconds must be at least 0.')

const lab = '03-gossip'
const nextIntervalMs = 200

const solution = readFileSync(join(projectRoot, 'solutions', lab, 'gossip.ts'), 'utf8')
const wrongSolutions = (await mistakesOf(lab)).map((mistake) => mistakeFiles(findManifest(lab), mistake)['gossip.ts']!)
const workspace = createTempDir()
copyDirectory(join(projectRoot, 'labs'), join(workspace, 'labs'))
const sessionFile = join(workspace, 'session.jsonl')

console.log(`${participants} participants in ${spreadMs / 1000} s, on ${availableParallelism()} cores`)
const loadBefore = loadavg()[0]!
const server = await startServer({ workspace, sessionFile, scorer: 'sandbox', disk: 'healthy' })
const pressedAt: number[] = []
const nextMs: number[] = []
const receiptMs: number[] = []
server.onAudienceSlide((slide) => nextMs.push(performance.now() - pressedAt[slide - 1]!))
const presenter = setInterval(() => server.showSlide(pressedAt.push(performance.now())), nextIntervalMs)
const startedAt = performance.now()
const points: number[] = []
try {
  const everyone = Array.from({ length: participants }, async (_, i) => points.push(await participate(i)))
  await Promise.race([Promise.all(everyone), new Promise((resolve) => process.on('SIGINT', resolve))])
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(0)
  await server.flushWindows()
  report('submit to receipt', receiptMs)
  report('Next to the audience', nextMs)
  const total = points.reduce((sum, each) => sum + each, 0)
  console.log(`${'scores'.padEnd(24)} ${points.length} of ${participants} after ${seconds} s (${total} points in all)`)
  console.log(`${'load average'.padEnd(24)} ${loadBefore.toFixed(1)} before, ${loadavg()[0]!.toFixed(1)} after`)
} finally {
  clearInterval(presenter)
  await server.stop('SIGTERM')
}
// After Ctrl+C, some participants may still be waiting for their turn.
process.exit()

/** Returns the participant's points. Like a browser, it only learns them from a heartbeat, up to 5 s late. */
async function participate(index: number): Promise<number> {
  const sender = { from: `computer ${index}`, lab, isWatching: true }
  // Every other participant has a bug. The comment keeps the server from reusing a score.
  const code = index % 2 === 0 ? solution : wrongSolutions[(index >> 1) % wrongSolutions.length]!
  const submission = { name: `Participant ${index}`, files: { [lab]: { 'gossip.ts': `${code}// ${index}\n` } } }
  await send({ ...sender, passed: [] })
  const submitting = wait((index / participants) * spreadMs).then(async () => {
    const sentAt = performance.now()
    await send({ ...sender, submission })
    receiptMs.push(performance.now() - sentAt)
  })
  const scored = Promise.withResolvers<number>()
  void sendHeartbeats(sender, index, scored.resolve).catch(scored.reject)
  return (await Promise.all([scored.promise, submitting]))[0]
}

/** Continues after the score has arrived, because the page stays open. */
async function sendHeartbeats(sender: LabWork, index: number, onScore: (points: number) => void): Promise<void> {
  // The pages were opened at different times, so their heartbeats are out of phase.
  await wait((index / participants) * reportIntervalMs)
  while (server.isUp()) {
    const { score, problem } = (await send(sender)) ?? {}
    if (problem !== undefined) throw new Error(`Participant ${index} got no score: ${problem}`)
    if (score !== undefined) onScore(score.points)
    await wait(reportIntervalMs, undefined, { ref: false })
  }
}

async function send(work: LabWork): Promise<Receipt | undefined> {
  const response = await server.post(work)
  if (typeof response !== 'object') throw new Error(response ?? "The server didn't respond.")
  return response.submitted?.receipts[0]
}

function report(label: string, millis: readonly number[]): void {
  const sorted = millis.toSorted((a, b) => a - b)
  const at = (share: number): string => `${sorted[Math.ceil(share * sorted.length) - 1]?.toFixed(0) ?? '?'} ms`
  console.log(`${label.padEnd(24)} median ${at(0.5)}, p99 ${at(0.99)}, max ${at(1)} (${sorted.length} samples)`)
}
