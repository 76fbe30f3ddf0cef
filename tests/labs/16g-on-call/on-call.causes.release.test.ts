import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { answersOf, fromLink, parseMitigation, Run, telemetryOf, toLink } from '@peerlab/engine'
import {
  applyMistake,
  assignedSeed,
  explain,
  gather,
  debrief,
  LocalSubject,
  nextPageSeed,
  publicDraw,
  type Mistake,
} from '@peerlab/engine/judging'
import { build } from 'esbuild'
import { describe, expect, test } from 'vitest'
import { contract } from '../../../labs/16g-on-call/contract/index.ts'
import { EdgeNode as AlternativeNode } from '../../../solutions/16g-on-call/alternative.ts'
import { importLabCode } from '../../support/import-lab-code.ts'
import { EdgeNode as FixedNode } from '../../../solutions/16g-on-call/edge-node.ts'
import { check, incident, pages, play, scenario, solve } from './pages.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'

const lateBlocks = (run: Run) => run.world.measures()['lateBlocks']!

async function changedStarter(changes: Record<string, Mistake['changes']>) {
  const load = ({ path }) => ({
    contents: applyMistake(readFileSync(path, 'utf8'), { name: path, changes: changes[basename(path)] ?? [] }),
    loader: 'ts',
  })
  const { outputFiles } = await build({
    entryPoints: [join(labsFolder, '16g-on-call', 'edge-node.ts')],
    bundle: true,
    write: false,
    format: 'esm',
    external: ['@peerlab/engine/lab'],
    plugins: [{ name: 'changes', setup: (bundler) => bundler.onLoad({ filter: /\.ts$/ }, load) }],
  })
  return (await importLabCode(outputFiles[0].text))['EdgeNode']
}

const observeBefore = (code: string, metric: string) => [code, `this.#host.observe(${metric})\n${code}`] as const
const MeasuringNode = await changedStarter({
  'edge-node.ts': [
    observeBefore('this.#seen.add', "'download', this.#host.now - message.block.producedAt"),
    observeBefore('this.#work.onDone', "'tx', message.lastTx"),
  ],
  'work-queue.ts': [observeBefore('this.#isBusy = true', "'queue', this.#host.now - next.queuedAt")],
  'publisher.ts': [observeBefore('this.#writes.splice', "'write', this.#host.now - write.startedAt")],
})

test.each([
  [1006, 'withheld-blocks', 'download'],
  [1026, 'stale-blocks', 'queue'],
  [1005, 'expensive-queries', 'queue'],
  [1002, 'slow-reader', 'write'],
  [1020, 'ingress', 'download'],
  [1008, 'verifier', 'queue'],
  [1017, 'egress', 'write'],
])("the README's metrics show the measurements of seed %i (%s) in the %s step", (seed, _, step) => {
  const { run } = gather({ scenario: 'on-call', seed }, new LocalSubject({ MeasuringNode }), 'MeasuringNode')
  const { panels, alert, stepMs } = telemetryOf(run)
  const { node, delayMs, lastTx } = solve(seed)
  const peakOf = (panel: string) =>
    Math.max(...panels.find(({ id }) => id === panel).byNode[node][0].values.slice(0, alert.firedAt / stepMs))
  expect(Math.round(peakOf(step))).toBe(delayMs)
  expect(peakOf('tx')).toBe(lastTx)
})

test.each([
  ['delayMs', 200],
  ['lastTx', 48],
])('%s may be off by %i either way, and no more', async (name, tolerance) => {
  const right = solve(1006)
  const statuses = []
  for (const error of [-tolerance - 1, -tolerance, tolerance, tolerance + 1])
    statuses.push((await check('cause', { ...right, [name]: right[name] + error }, FixedNode)).status)
  expect(statuses).toEqual(['failed', 'passed', 'passed', 'failed'])
})

test.each(['cause', 'recover', 'drill-1'])(
  'without lastTx, %s fails alike for a right and a wrong guess',
  async (id) => {
    const guess = { ...solve(1006), lastTx: 0 }
    const verdict = await check(id, guess, FixedNode)
    expect(verdict.status).toBe('failed')
    expect(await check(id, { ...guess, cause: 'slow-reader', culprit: 'client-1' }, FixedNode)).toEqual(verdict)
  },
)

test("a failed diagnosis says if the student's code is why their graphs can't show it", async () => {
  const noteFor = async (node: unknown) => (await check('cause', { seed: 1006 }, node)).finding.cause
  expect(await noteFor(incident.original)).toContain("doesn't record any metrics")
  expect(await noteFor(FixedNode)).toContain('alter the outage')
  expect(await noteFor(MeasuringNode)).toBeUndefined()
})

test('the debrief neither reveals nor confirms a measurement', () => {
  const right = solve(1006)
  const shown = debrief(scenario, 1006, { ...right, delayMs: 1, lastTx: 1 })
  expect(shown).toEqual(debrief(scenario, 1006, right))
  expect(JSON.stringify(shown)).not.toContain(String(right.lastTx))
})

test('seeds differ in the kinds of their decoys', () => {
  const decoysOf = ({ seed }) =>
    debrief(scenario, seed, {}).timeline.flatMap(({ text }) => / (.*), which does no harm/.exec(text)?.[1] ?? [])
  expect(new Set(pages.map((page) => decoysOf(page).sort().join())).size).toBeGreaterThan(2)
})

describe.each(pages)('$cause', ({ seed, cause }) => {
  test('the right diagnosis passes the tasks that need no fix', async () => {
    const diagnosis = solve(seed)
    expect(diagnosis).toMatchObject({ cause })
    for (const id of ['triage', 'mitigate', 'cause'])
      expect(await check(id, diagnosis, FixedNode)).toMatchObject({ status: 'passed' })
  })

  test.each(['recover', 'drill-1', 'drill-2'])('a second, different fix passes %s', async (id) => {
    const { finding } = await check(id, solve(seed), AlternativeNode)
    expect(finding && explain(finding, contract.lab)).toBeUndefined()
  })

  test('the unchanged node recovers only if the cause is outside it', async () => {
    expect((await check('recover', solve(seed), incident.original)).status).toBe(
      cause === 'bad-deploy' ? 'passed' : 'failed',
    )
  })

  test('the default dashboard shows one node falling to zero within two steps, and no other graphs', () => {
    const run = play(seed)
    const { panels } = telemetryOf(run)
    const { values: shares } = panels[0]!.series.find(({ name }) => name === answersOf(run)['node'])!
    expect(shares.map((share) => (share === 0 ? '_' : share! > 0.5 ? '^' : '-')).join('')).toMatch(/^\^+-?_+$/)
    expect(panels.map(({ id }) => id)).toEqual(['on-time', 'late-blocks', 'produced', 'connections'])
  })
})

test.each(['drill-1', 'drill-2'])('the unchanged node fails %s', async (id) => {
  expect((await check(id, solve(1006), incident.original)).status).toBe('failed')
})

test.each(['rollback egress', 'ban peer-01', 'ban client-1', 'restart edge-a', 'limit send-window 8'])(
  'the wrong command "%s" makes more blocks late',
  (command) => expect(lateBlocks(play(1006, `${command} at 45`))).toBeGreaterThan(lateBlocks(play(1006))),
)

test('rolling back every deploy costs too much, even at the moment of the alert', async () => {
  const mitigation = 'rollback ingress at 55, rollback verifier at 55, rollback egress at 55'
  expect((await check('mitigate', { seed: 1007, mitigation }, FixedNode)).status).toBe('failed')
})

test('a fixed node does not recover from a bad deploy without the rollback', async () => {
  expect((await check('recover', { ...solve(1007), mitigation: 'restart edge-a at 55' }, FixedNode)).status).toBe(
    'failed',
  )
})

test('a link replays the commands', () => {
  const run = play(1006, 'limit fetch-timeout 900 at 50, ban peer-06 at 60.5')
  const replay = new Run(fromLink(toLink(run.spec)))
  replay.finish()
  expect(telemetryOf(replay)).toEqual(telemetryOf(run))
})

test.each([
  ['reboot edge-a at 50', /use one of restart, rollback, ban, limit/],
  ['restart edge-a', /must have the form/],
  ['ban peer-99 at 50', /peer-99/],
  ['limit seen-cache 0 at 50', /value/],
  ['restart edge-a at 50000', /the run ends at 120 s/],
])('rejects the command "%s"', (command, message) => {
  expect(() => parseMitigation(incident, command)).toThrow(message)
})

test('in a class, a correct diagnosis of another seed fails every task and names the assigned seed', async () => {
  const seed = assignedSeed('s1')
  const diagnosis = solve(1006)
  for (const { id } of contract.tasks(publicDraw))
    expect((await check(id, diagnosis, FixedNode, [seed])).finding.note).toContain(`--save-seed ${seed}`)
  expect((await check('cause', solve(seed), FixedNode, [seed])).status).toBe('passed')
})

test("an assigned seed's debrief opens only for a correct diagnosis", () => {
  const seed = assignedSeed('s1')
  expect(() => debrief(scenario, seed, { ...solve(seed), lastTx: 0 })).toThrow(/is graded/)
  expect(debrief(scenario, seed, solve(seed)).timeline.at(-1)!.text).toBe('The alert resolves.')
})

test('the README lists every possible answer for the cause', () => {
  const readme = readFileSync(new URL('../../../labs/16g-on-call/README.md', import.meta.url), 'utf8')
  for (const [id, { label }] of Object.entries(incident.questions['cause'].options))
    expect(readme).toContain(`| \`${id}\` | ${label}. |`)
})

test('a new page skips a seed with the same cause as the previous one', () => {
  const draws = [1004, 1006]
  expect(nextPageSeed(1005, () => draws.shift()!)).toBe(1006)
})

test('too many late blocks come with an example from the affected node', async () => {
  const diagnosis = solve(1002)
  const { finding } = await check('recover', diagnosis, incident.original)
  expect(finding.happened).toContain(`For example, ${diagnosis.node} hadn't written block`)
})
