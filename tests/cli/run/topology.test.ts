/** What the readers of networks take from a file, line by line. run-files.test.ts has whole files of each format. */
import { constantLatency, type NetworkOptions } from '@peerlab/engine'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isLatencyName, latencyOf, type GraphFile, type GraphProblem } from '../../../cli/run/topology/graph-file.ts'
import { readCsv } from '../../../cli/run/topology/read-csv.ts'
import { readGml } from '../../../cli/run/topology/read-gml.ts'
import { readGraphml } from '../../../cli/run/topology/read-graphml.ts'
import { onNetwork, readTopology, type FileNetwork } from '../../../cli/run/topology/read-topology.ts'
import { newFolder, refusalOf } from '../support/fakes.ts'

/** The nodes, then each link as `line: from-to latency`, with `>` if it is directed. Or the problem and its line. */
function found(read: (text: string) => GraphFile, text: string): string {
  try {
    const { nodes, links } = read(text)
    const words = links.map(({ line, from, to, isDirected, latency = '' }) =>
      `${line}: ${from}${isDirected ? '>' : '-'}${to} ${latency}`.trim(),
    )
    return [...nodes, ...words].join(', ')
  } catch (error) {
    return `line ${(error as GraphProblem).line}: ${(error as GraphProblem).message}`
  }
}

function networkOf(text: string): FileNetwork {
  const file = join(newFolder(), 'net')
  writeFileSync(file, text)
  return readTopology(file)
}
const neighborsIn = ({ topology }: FileNetwork): number[][] =>
  Array.from({ length: topology.size }, (_, node) => [...topology.neighbors(node)])

test.each([
  ['ms,Type,node2,Node 1\n5,Directed,a,b\n6,undirected,b,c', '2: b>a 5, 3: c-b 6'],
  ['from_id,auto,types,my type,to_id,my src,dst,src\n1,2,directed,directed,5,6,a,b', '2: b-a'],
  ['from,a\nb,to', '1: from-a, 2: b-to'],
  ['a,to,1,directed', '1: a-to 1'],
  ['sep=;\n# a, comment\n\n a ; b#1 ;2\rb;c\r\n', '4: a-b#1 2, 5: b-c'],
  ["a b  {'weight': 1, 'x': 2}\nb c {}", '1: a-b, 2: b-c'],
  ['a{1}|sep=b', '1: a{1}-sep=b'],
  ['a,b\n,c', 'line 2: a link needs two nodes'],
  ['a,b\nc', 'line 2: a link needs two nodes'],
  ['a,b\nb,"c', expect.stringMatching(/^line 2: Quote Not Closed/)],
])('CSV: %j', (text, expected) => expect(found(readCsv, text)).toEqual(expected))

test.each([
  [
    'Version 1 graph [ directed 1\nnode [ id 1 ] node [ label "b c" id 2 ] other [ ]\nedge [ source 1 target 2\ndelay 3 ] ]',
    '1, b c, 3: 1>b c 3',
  ],
  ['graph [ multigraph 1 node [ id 1 label [ ] ] edge [ source 1 target 7 latency [ ] ] ]', '1, 1: 1-7'],
  ['graph [ node [ id "a#b" ] ]', 'a#b'],
  ['graph [\nnode\n[ label "a" ] ]', 'line 2: node has no id'],
  ['graph [\nedge [ source 1 target [ ] ] ]', 'line 2: edge has no target'],
  ['graph [ edge [ source 1 target 2\nlatency slow ] ]', 'line 2: the latency "slow" is no number of milliseconds'],
  ['graph [\n"a" 1 ]', 'line 2: "a" stands where a key is expected'],
  ['graph [ a\n]', 'line 2: a has no value'],
  [`graph [ ${'a'.repeat(90)}`, `line 1: ${'a'.repeat(80)} has no value`],
  ['# one comment\n  # and a second\ngraph [ node [ ]\n\n\nedge [ ] ]', 'line 3: node has no id'],
  ['graph 1', 'line 1: there is no graph [ … ]'],
  ['other [ ]', 'line 1: there is no graph [ … ]'],
])('GML: %j', (text, expected) => expect(found(readGml, text)).toBe(expected))

const keys =
  '<key id="w" attr.name="weight"/><key id="k" attr.name="delay"/><key id="x"/><other id="w" attr.name="ms"/>'
const edge = (inside: string, more = ''): string => `\n<edge source="a" target="b" ${more}>${inside}</edge>`

test.each([
  [
    `<graph edgedefault="directed"><node id="c"/>${edge('')}${edge('', 'directed="false"')}</graph>`,
    'c, 2: a>b, 3: a-b',
  ],
  [`${edge('')}${edge('', 'directed="true"')}`, '2: a-b, 3: a>b'],
  [
    `${keys}${edge('<data key="k">1<b/>2</data><data key="w">3</data><desc key="k">4</desc>')}${edge('<data>5</data>')}`,
    '2: a-b 12, 3: a-b',
  ],
  [`${keys}<node id="a"><data key="k">slow</data></node>${edge('<data key="w">3</data>')}`, 'a, 2: a-b'],
  ['\n<node/>\n\n', 'line 2: <node> has no id'],
])('GraphML (%#)', (text, expected) => expect(found(readGraphml, text)).toBe(expected))

test('a latency may have its unit and a decimal comma, and is never negative', () => {
  expect(['0', ' 12,25 ', '12.5ms', '7 ms', ' '].map((text) => latencyOf(text, 1))).toEqual([
    0,
    12.25,
    12.5,
    7,
    undefined,
  ])
  for (const text of ['-1', '1,2,3', 'ms 1', '+1,5', '1,5e1']) expect(() => latencyOf(text, 1)).toThrow('the latency')
  expect(['Delay', 'latencyms', 'latency (ms)', 'max latency', 'latency max'].map(isLatencyName)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ])
})

test.each([
  ' \n<graph><edge source="a" target="b"/></graph>',
  ' # one\n#\n  Creator "me"\nVersion 1\n\ngraph[ edge [ source 1 target 2 ] ]',
  'a<,b',
  'my graph [,b',
])('the format is known by how a file begins: %j', (text) => expect(neighborsIn(networkOf(text))).toEqual([[1], [0]]))

test('a directed link has one direction, a loop is left out with a remark, and mixed names keep their order', () => {
  const network = networkOf('from,to,ms,type\n9,1,5,directed\n1,1,,\n9,9,,\n1,2x,,')
  expect(neighborsIn(network)).toEqual([[1], [2], [1]])
  expect([network.latencies, network.remarks]).toMatchObject([
    [{ from: 0, to: 1 }],
    ['left out 2 links from a node to itself'],
  ])
  expect([neighborsIn(networkOf('9,1\n1,+2')), networkOf('a,b').remarks]).toEqual([[[1], [0, 2], [1]], []])
})

test('a run gets the size, the links and the latencies of the file; other links keep their latency', async () => {
  const network = networkOf('from,to,ms,type\na,b,5,directed\nb,c,,')
  const { spec, adapt } = onNetwork({ scenario: 'gossip', seed: 1, parameters: { loss: 0.5 } }, network)
  expect(spec).toEqual({ scenario: 'gossip', seed: 1, parameters: { loss: 0.5, size: 3, topology: 'ring' } })
  const { topology, latency } = adapt({ latency: constantLatency(9) } as NetworkOptions)
  expect([topology, latency!.micros(0, 1, () => 0), latency!.micros(1, 0, () => 0)]).toEqual([
    network.topology,
    5000,
    9000,
  ])
  expect(adapt({} as NetworkOptions)).toEqual({ topology })
  expect(await refusalOf(() => readTopology(join(newFolder(), 'gone')))).toMatch(/^2 .*gone cannot be read: ENOENT/)
})
