/** Tests the --topology, --packets, and --trace options of `peerlab run`. */
import type { Observer } from '@peerlab/engine'
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openRunFiles } from '../../../../cli/simulate/run/run-files.ts'
import { readTopology } from '../../../../cli/simulate/run/topology/read-topology.ts'
import { call } from '../../support/peerlab.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerlab network '))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function writeFixture(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

/**
 * The same three-node line topology in each format. The first link has a latency of 10.5 ms, and the second link
 * specifies no latency.
 */
const graphs: readonly (readonly [name: string, content: string | Uint8Array])[] = [
  ['comma.csv', 'source,target,latency\r\na,b,10.5\r\nb,c,\r\n'],
  ['semicolon.csv', '\ufeffFrom;To;Latency (ms)\na;b;10,5\nb;c;\n'],
  ['excel.csv', Buffer.from('\ufefffrom\tto\tdelay\na\tb\t10.5\nb\tc\t\n', 'utf16le')],
  ['no-header.csv', 'a,b,10.5\nb,c\n'],
  ['gephi.csv', 'Source,Target,Type,Id,Weight,latency_ms\na,b,Undirected,0,1.0,10.5\nb,c,Undirected,1,1.0,\n'],
  ['networkx.edgelist', '# made by hand\na b 10.5\nb c {}\n'],
  [
    'graph.gml',
    `Creator "igraph"
graph [
  directed 0
  node [ id 4 label "a" ]
  node [ id 5 label "b" ]
  node [ id 6 label "c" ]
  edge [ source 4 target 5 latency 10.5 ]
  edge [ source 5 target 6 ]
]
`,
  ],
  [
    'graph.graphml',
    `<?xml version="1.0"?>
<graphml><key id="k" for="edge" attr.name="latency"/><graph edgedefault="undirected">
<node id="a"/><node id="b"/><node id="c"/>
<edge source="a" target="b"><data key="k">10.5</data></edge>
<edge source="b" target="c"/></graph></graphml>`,
  ],
]

describe('--topology', () => {
  test.each(graphs)('reads the network from %s', (name, content) => {
    const { topology, latencies } = readTopology(writeFixture(name, content))
    expect([0, 1, 2].map((node) => [...topology.neighbors(node)])).toEqual([[1], [0, 2], [1]])
    const millis = latencies.map(({ from, to, latency }) => [from, to, latency.micros(from, to, () => 0) / 1000])
    expect(millis.toSorted((a, b) => a[0]! - b[0]!)).toEqual([
      [0, 1, 10.5],
      [1, 0, 10.5],
    ])
  })

  test('accepts numeric node names and a different latency for each direction', () => {
    const { topology, latencies } = readTopology(
      writeFixture('both.csv', 'from,to,latency\n2,10,5\n10,2,7\n2,2,1\n3,10,1\n'),
    )
    expect(topology.size).toBe(3)
    const millis = latencies.map(({ from, to, latency }) => `${from} ${to}: ${latency.micros(0, 1, () => 0) / 1000}`)
    expect(new Set(millis)).toEqual(new Set(['0 2: 5', '2 0: 7', '1 2: 1', '2 1: 1']))
  })

  test('runs on the network from the topology file and includes that file in the replay command', async () => {
    writeFixture('row.csv', 'from,to,latency\na,b,10\nb,c,20\n')
    const args = ['run', 'gossip', '--seed', '1', '--set', 'style=flood', '--topology', 'row.csv']
    const { code, stdout, stderr } = await call(args, { cwd: folder })
    expect({ code, stderr }).toEqual({ code: 0, stderr: 'Read row.csv: 3 nodes, 2 links, 2 with a latency\n' })
    expect(stdout).toMatch(/^Gossip, seed 1, with style=flood, on the topology in row\.csv\n/)
    const [, link] = /npx peerlab run "([^"]+)" --topology row\.csv\n/.exec(stdout)!
    const replay = await call(['run', link!, '--topology', 'row.csv'], { cwd: folder })
    const fingerprintOf = (text: string): string => /Fingerprint \w+/.exec(text)![0]
    expect(fingerprintOf(replay.stdout)).toBe(fingerprintOf(stdout))
  })
})

test('--packets logs every packet exactly once, whether it arrived, was lost, or is still in flight', async () => {
  const args = ['run', 'gossip', '--seed', '2', '--set', 'size=30', '--set', 'loss=0.3', '--until', '90']
  const { stdout } = await call([...args, '--packets', 'packets.jsonl', '--json'], { cwd: folder })
  const { messages } = JSON.parse(stdout) as { readonly messages: number }
  const packets = readFileSync(join(folder, 'packets.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { sent: number; arrived?: number; lost?: number; reason?: string })
  expect(packets).toHaveLength(messages)
  const fates = packets.map(({ arrived, lost }) =>
    arrived !== undefined ? 'arrived' : lost !== undefined ? 'lost' : 'in flight',
  )
  expect(new Set(fates)).toEqual(new Set(['arrived', 'lost', 'in flight']))
  expect(packets.every(({ sent, arrived = sent }) => arrived >= sent)).toBe(true)
})

test('--packets keeps the sender and send time of a dropped packet, and encodes bytes as base64', () => {
  const path = join(folder, 'some.jsonl')
  const { observers, close } = openRunFiles('hello', { packets: path })
  const writer = observers[0] as Required<Observer>
  const message = { type: 'a', bytes: Uint8Array.of(1, 2) }
  writer.onSend(1, 2, 3, message, 9, 0, 70)
  writer.onEvent(1, 4, 'timer', 3, -1, 'tick', 0, 71)
  writer.onDrop(5, 2, 3, message, 'crashed' as never, 0, 70)
  expect(statSync(path).size).toBe(0)
  writer.onDrop(6, 3, 2, { type: 'b'.repeat(2 ** 20) }, 'loss', 0, 72)
  const { size } = statSync(path)
  close()
  expect(
    readFileSync(path, 'utf8')
      .split('\n')
      .map((line) => JSON.parse(line || 'null') as unknown),
  ).toMatchObject([
    { sent: 1, from: 2, to: 3, message: { bytes: 'AQI=' }, lost: 5, reason: 'crashed' },
    { sent: 6, from: 3, to: 2, lost: 6, reason: 'loss' },
    null,
  ])
  // A full buffer is flushed during the run, not only on close.
  expect(size).toBe(statSync(path).size)
  expect(() => openRunFiles('hello', { packets: folder })).toThrow("Couldn't write")
})

test('--trace writes a gossipsub run in a format that peerlab trace can read', async () => {
  writeFixture('loop.csv', 'a,b\nb,c\nc,a\na,a\n')
  const run = await call(['run', 'gossipsub', '--seed', '1', '--topology', 'loop.csv', '--trace', 'run.json'], {
    cwd: folder,
  })
  expect(run.stderr).toMatch(/^Note: Skipped 1 link from a node to itself/m)
  expect(JSON.parse((await call(['trace', 'run.json', '--json'], { cwd: folder })).stdout)).toMatchObject({ nodes: 3 })
})
