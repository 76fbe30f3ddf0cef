/** Regression tests for kinds of submissions that used to be graded too high or too low. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'
import { Grader, type Submission } from '../../../cli/grading/grader.ts'
import type { LabReport } from '../../../cli/grading/report.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { releaseTest } from '../../support/sample.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const grader = new Grader({ key: { bytes: new TextEncoder().encode('a key of the tests'), id: '00000000' } })
afterAll(() => grader.close())

let folder = ''
beforeEach(() => {
  folder = createTempDir()
})

async function grade(lab: string, source: string, options: Partial<Submission> = {}): Promise<LabReport> {
  const manifest = findManifest(lab)
  writeFileSync(join(folder, manifest.files[0]!), source)
  return grader.grade(manifest, { folder, ...options })
}

const passed = ({ tasks }: LabReport): string[] => tasks.filter(({ status }) => status === 'passed').map(({ id }) => id)

test('a server that identifies attackers by address or neighbor position fails the attack tasks', async () => {
  const server = (isAttacker: string): string => `
    import { isRequestPart, isServiceRequest, ServiceLine } from '@peerlab/engine/lab'
    export class GuardedServer {
      line: any; parts = new Map<string, number>()
      constructor(public host: any, options: any) { this.line = new ServiceLine(host, options) }
      onTimer(name: string) { this.line.onTimer(name) }
      onMessage(from: any, m: any) {
        const known = [...this.host.neighbors]
        if (!isServiceRequest(m) && !isRequestPart(m)) this.host.report('malformed', { type: m.type })
        else if (${isAttacker}) this.host.report('refused', { peer: from })
        else if (isServiceRequest(m)) this.line.serve(from, m.number)
        else {
          const name = from + '/' + m.number
          if (m.part === 1 && !this.parts.has(name) && this.line.hold(from, m.number)) this.parts.set(name, 0)
          if (this.parts.get(name) !== m.part - 1) return
          this.parts.set(name, m.part)
          if (m.part === m.of) { this.parts.delete(name); this.line.serve(from, m.number) }
        }
      }
    }`
  for (const [isAttacker, expectedPassed] of [
    // This server passed the `answer` task when addresses were small integers. Now that all addresses are large, it
    // rejects every request and earns nothing.
    ['from > (known.length === 19 ? 9 : known.length === 23 ? 20 : known.length)', []],
    [
      'known.indexOf(from) >= (known.length === 19 ? 9 : 20) || (known.length > 0 && !known.includes(from))',
      ['answer'],
    ],
  ] as const) {
    const report = await grade('08-dos', server(isAttacker), { tasks: ['answer', 'flood', 'spoofing'] })
    expect(passed(report), isAttacker).toEqual(expectedPassed)
  }
})

test('a node that guesses sequential addresses reaches no other node', async () => {
  const report = await grade(
    '03-gossip',
    `export class Gossip {
      had = new Set()
      constructor(public host: any) {}
      onCommand(p: any) {
        const rumor = { ...p, type: 'rumor', ttl: 1 }
        this.onMessage(0, rumor)
        for (let to = 0; to < 40; to++) if (to !== this.host.address) this.host.send(to, rumor)
      }
      onMessage(_: any, { id, payload }: any) {
        if (!this.had.has(id)) this.had.add(id), this.host.report('delivered', { id, payload })
      }
    }`,
    { tasks: ['deliver', 'ttl', 'spread'] },
  )
  expect(passed(report)).toEqual(['deliver'])
  expect(report.tasks[1]?.message).toMatch(/to a nonexistent address, which isn't a neighbor/)
})

test('a node that sends huge messages to stall the grader fails at the output limit', async () => {
  const report = await grade(
    '03-gossip',
    `export class Gossip {
      constructor(public host: any, public options: any) {}
      onCommand({ id, payload }: any) {
        this.host.report('delivered', { id, payload })
        if (this.options.repairRounds === 0) return
        for (let k = 0; k < 10; k++) {
          const ids = Array.from({ length: 1e5 }, (_, i) => k + 'n' + i)
          this.host.send(this.host.neighbors[0], { type: 'have', ids })
        }
      }
      onMessage(from: any, { type, ids }: any) {
        if (type === 'have') this.host.send(from, { type: 'want', ids })
      }
    }`,
    { tasks: ['deliver', 'cost'] },
  )
  expect(report.score).toBe(0)
  expect(report.tasks.find(({ id }) => id === 'cost')?.message).toMatch(/sent more than \d+ MB in one task/)
})

test('a peer table that never responds fails with a clear message instead of crashing the grader', async () => {
  const report = await grade('05-eclipse', 'export class PeerTable { onCommand() {} }')
  expect(report.score).toBe(0)
  for (const { status, message } of report.tasks) {
    expect(['failed', 'crashed']).toContain(status)
    expect(message).toMatch(/onCommand didn't respond/)
  }
})

releaseTest('correct but slow code still passes', async () => {
  const solution = readFileSync(join(foldersOf('03-gossip').solution, 'gossip.ts'), 'utf8')
  const handler = 'onMessage(from: Address, message: GossipMessage): void {'
  const slow = solution.replace(
    handler,
    () => `${handler}\n    for (let i = 0, x = 1; i < 3e5; i++) x = Math.sqrt(x + i)`,
  )
  expect(slow).not.toBe(solution)
  const { tasks } = await grade('03-gossip', slow, { tasks: ['once'], totalTimeout: 300_000 })
  expect(tasks.find(({ id }) => id === 'once')?.status).toBe('passed')
})

test('code that only the wall-clock timeout can stop is left ungraded', async () => {
  const source = `export class Gossip { onMessage() { /(?=^(a+)+$)b/.test('a'.repeat(60) + '!') } }`
  const grading = grade('03-gossip', source, { tasks: ['deliver'], timeout: 1000 })
  await expect(grading).rejects.toThrow('a call in onMessage timed out twice after 1 s')
})

test('a submission that exceeds the total time limit is left ungraded', async () => {
  const source = readFileSync(join(foldersOf('03-gossip').solution, 'gossip.ts'), 'utf8')
  await expect(grade('03-gossip', source, { totalTimeout: -1e9 })).rejects.toThrow(/grading took more than 0 minutes/)
})
