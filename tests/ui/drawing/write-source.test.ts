import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compileFunction } from 'node:vm'
import { toLink } from '@peerlab/engine'
import { simulate as simulateTest } from '@peerlab/engine/testing'
import { expect, test } from 'vitest'
import { readDrawnRun, specOf, type DrawnRun } from '../../../recording/drawn-run.ts'
import { Gossip } from '../../../solutions/03-gossip/gossip.ts'
import { addNode } from '../../../ui/drawing/edits.ts'
import { fromPaths, ringOf, twoCities } from '../../../ui/drawing/presets.ts'
import { writeTest } from '../../../ui/drawing/write-source.ts'
import { call } from '../../cli/support/peerlab.ts'
import { simulate } from './simulate.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const split: DrawnRun = { ...addNode(twoCities, { x: -40, y: 7 }).run, publisher: 'k', crashed: ['d', 'l'], seed: 4 }
const linkOf = (run: DrawnRun): string => toLink(specOf(run)!)

async function fingerprintOf(...args: string[]): Promise<string> {
  return JSON.parse((await call(['run', ...args, '--json'])).stdout).fingerprint
}

test.for([`${linkOf(split)};loss=0.5`, linkOf(split).replace(/;do=publish.*/, ''), 'peerlab:gossip?seed=1'])(
  "rejects link %#, which a drawing can't show",
  (link) => {
    expect(() => readDrawnRun(link)).toThrow("isn't a whole drawing")
  },
)

test.for(['gossip', 'gossipsub'] as const)("peerlab run has the page's fingerprint with %s", async (protocol) => {
  const run = { ...split, protocol }
  expect(await fingerprintOf(linkOf(run))).toBe(simulate(run).recording.data.fingerprint)
})

test('a drawing runs exactly like the same graph in a topology file', async () => {
  const file = join(createTempDir(), 'links.csv')
  writeFileSync(file, 'a,b\nb,c\nc,a\nc,d\n')
  const spec = specOf(fromPaths(Array(4).fill([0, 0]), 'abca cd'))!
  const fromFile = await fingerprintOf(toLink({ ...spec, drawing: undefined }), '--topology', file)
  expect(await fingerprintOf(toLink(spec))).toBe(fromFile)
})

function runTest(run: DrawnRun, protocol: unknown): void {
  const runNow = (_title: string, body: () => void): void => body()
  compileFunction(writeTest(run), ['test', 'expect', 'simulate', 'Gossip'])(runNow, expect, simulateTest, protocol)
}

test.for([split, { ...split, crashed: ['k'] }, ringOf(100)])("copied test %# passes with lab 3's solution", (run) => {
  expect(() => runTest(run, Gossip)).not.toThrow()
})

test("a copied test fails if nodes don't forward", () => {
  class Silent extends Gossip {
    override onMessage(): void {}
  }
  expect(() => runTest(split, Silent)).toThrow('to deeply equal')
})
