import { expect, test } from 'vitest'
import { addProbe } from '../../../../cli/class/exam/probed-program.ts'

const main = `import type { Host } from '@peerlab/engine/lab'
import { spread } from './spread.ts'
interface Seen { id: string }
export class Gossip {
  constructor(host) { this.host = host }
  onMessage(id) {
    const url = 'https://example.test' // the answer is B
    if (this.seen.has(id)) return
    console.log(id)
    if (id) spread(id)
    else this.drop(id)
  }
}`
const helper = 'export function spread(id) {\r\n  send(id)\r\n}'
const files = [
  { path: 'gossip.ts', text: main },
  { path: 'spread.ts', text: helper },
  { path: 'draft.ts', text: 'not even TypeScript' },
]

test('statements come from every imported file, but not from declarations, constructors, or logging', () => {
  expect(addProbe(files, 'gossip.ts')!.statements.map(({ path, line, code }) => `${path}:${line} ${code}`)).toEqual([
    'gossip.ts:8 if (this.seen.has(id)) return',
    'gossip.ts:10 spread(id)',
    'gossip.ts:11 this.drop(id)',
    'spread.ts:2 send(id)',
  ])
})

test("a listing keeps its line numbers, and leaves out comments, types, and functions that didn't run", () => {
  const listing = addProbe(files, 'gossip.ts')!.listing([main.indexOf('onMessage')])
  expect(listing.map(({ path }) => path)).toEqual(['gossip.ts'])
  expect(listing[0]!.lines.map(({ number }) => number)).toEqual([2, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13])
  expect(listing[0]!.lines[4]!.text).toBe("    const url = 'https://example.test'")
})

test.each(['export class {', 'peerlabProbeBegin(null)'])("%s can't be examined", (text) => {
  expect(addProbe([{ path: 'gossip.ts', text }], 'gossip.ts')).toBeUndefined()
})
