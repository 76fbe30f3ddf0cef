/** Tests the topology file parsers. run-files.test.ts covers the command. */
import { constantLatency, type NetworkOptions } from '@peerlab/engine'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import type { FileNetwork } from '../../../../../cli/simulate/run/topology/build-network.ts'
import { withFileNetwork, readTopology } from '../../../../../cli/simulate/run/topology/read-topology.ts'
import { cliErrorOf } from '../../../support/fakes.ts'
import { expectMessages } from '../../../../support/transcript.ts'
import { createTempDir } from '../../../../support/temp-dir.ts'

function networkOf(content: string | Uint8Array): FileNetwork {
  const file = join(createTempDir(), 'net')
  writeFileSync(file, content)
  return readTopology(file)
}

/** Lists links as "0-1 5" if both directions have the same latency, and otherwise each direction as "0>1 5". */
function linksOf(content: string | Uint8Array): string {
  const { topology, latencies } = networkOf(content)
  const millis = (from: number, to: number): string => {
    const link = latencies.find((each) => each.from === from && each.to === to)
    return link === undefined ? '' : ` ${link.latency.micros(from, to, () => 0) / 1000}`
  }
  return Array.from({ length: topology.size }, (_, from) =>
    [...topology.neighbors(from)].flatMap((to) => {
      const isSymmetric = [...topology.neighbors(to)].includes(from) && millis(from, to) === millis(to, from)
      return isSymmetric && from > to ? [] : [`${from}${isSymmetric ? '-' : '>'}${to}${millis(from, to)}`]
    }),
  )
    .flat()
    .join(', ')
}

const graphml = (graph: string, keys = '', direction = 'undirected'): string =>
  `<graphml>${keys}<graph edgedefault="${direction}">${graph}</graph></graphml>`
const edge = (from: string, to: string, content = '', attributes = ''): string =>
  `<edge source="${from}" target="${to}" ${attributes}>${content}</edge>`
const latencyKey = '<key id="k" for="edge" attr.name="latency"/>'

describe('an edge list', () => {
  test.each([
    ['NetworkX dictionaries', "a b {'x': [1, {'latency': 9}], 'latency': 5}\nb c {'latency': np.float64(7.0)}"],
    ['NetworkX dictionaries after commas', "a,b,{'name': 'x, y', 'delay': 5}\nb,c,{'delay': '7 ms'}"],
    ['NetworkX tuples as nodes', "(0, 0) (0, 1) {'latency': 5}\n(0, 1) (1, 1) {'latency': 7}"],
    ['aligned columns and comments', '% made today\na   b   5 # slow\n  b c   7000 us'],
    ['a header in a comment', '# Nodes: 3\n# FromNodeId\tToNodeId\tTime\tDelay\n0\t1\t99\t5\n1\t2\t99\t7'],
    ['columns in another order', ',ms,Target,Source\n0,5,b,a\n1,7,c,b'],
    ['unfamiliar column names', 'here,there,latency\na,b,5\nb,c,7'],
    ['nodes named like columns', 'node1,node2,5\nnode2,node3,7'],
    ['a later link named like a header', 'a,start,5\nstart,end,7'],
    ['a title, empty rows, and a repeated header', 'My links, May\n\nfrom;to;ms\na;b;5\n;;\nfrom;to;ms\nb;c;7'],
    ['commas in names', 'sep=;\rParis, FR;Bonn, DE;5,0\r\nBonn, DE;Rome;7'],
    ['spaces between names that have commas', 'Paris,+FR1 Bonn,+DE2 5\nBonn,+DE2 Rome3 7'],
    ['a header above names that have commas', 'from to latency\nParis,FR Bonn,DE 5\nBonn,DE Rome,IT 7 ms'],
    ['commas between names that have spaces', 'Bonn,New York,5\nNew York,Rome,7'],
    ['one name in two Unicode forms', 'a,\u00e9,5\ne\u0301,c,7'],
    ['an unnamed column of round numbers', 'a,b,5,100\nb,c,7,1000'],
    ['a no-break space in a name', 'a,b b,5\nb\u00a0b,c,7'],
    ['a unit in the header', 'from,to,Latency [µs]\na,b,5000\nb,c,7 ms'],
    ['a unit in its own column', 'from,to,delay,unit\na,b,0.005,s\nb,c,7e6,ns'],
    ['a qualified latency name', 'from,to,max_latency,avgLatencyMs\na,b,9,5\nb,c,9,7'],
    ['both a plain and a qualified name', 'from,to,mean latency,latency\na,b,9,5\nb,c,9,7'],
    ['UTF-16', Buffer.from('\ufeffa\tb\t5\r\nb\tc\t7', 'utf16le')],
    ["Gephi's columns", 'Source,Target,Type,Id,Weight,latency_ms\na,b,Undirected,0,1.0,5\nb,c,Undirected,1,1.0,7'],
    ['a byte order mark', '\ufeffFrom;To;Latency (ms)\na;b;5\nb;c;7'],
    ['gzip compression', gzipSync('a b 5\nb c 7')],
  ])('an edge list is parsed correctly with %s', (_, content) => expect(linksOf(content)).toBe('0-1 5, 1-2 7'))

  test.each([
    ['a header above numbers', 'left,right\n0,1\n1,2'],
    ['a numbered header above names', 'peer_1,peer_2\na,b\nb,c'],
    ['numbered nodes', 'node1,node2\nnode2,node3'],
    ["CAIDA's relationships", '1|2|-1|bgp\n2|3|0|mlp'],
    ["CAIDA's siblings", '1|2|-1\n2|3|2'],
    ['commas in names', 'Paris,FR Bonn,DE\nBonn,DE Rome,IT'],
    ['names that end in a number', 'Room 1,Room 2\nRoom 2,Room 3'],
    ['one name that ends in a number', 'Room 1,hub\nhub,Room 2\nhub,Room 2'],
    ['round-trip times', 'x,y,rtt\na,b,5\nb,c,7'],
    ['missing values', 'from,to,latency\na,b,NA\nb,c,'],
  ])('an edge list with %s is parsed as two links without latencies', (_, content) =>
    expect(linksOf(content)).toBe('0-1, 1-2'),
  )

  test("uses Gephi's Type column to decide whether an edge is directed", () => {
    expect(linksOf('Source,Target,Type\na,b,Directed\nb,c,Undirected')).toBe('0>1, 1-2')
  })

  test('numbers nodes with numeric names in numeric order', () =>
    expect(linksOf('2,10,5\n3,10,1')).toBe('0-2 5, 1-2 1'))

  test('an edge list may give each direction of a link its own latency', () =>
    expect(linksOf('a,b,5\nb,a,7')).toBe('0>1 5, 1>0 7'))

  test.each([
    ['a,b,"1,200"\nb,c,0.5', '0-1 1200, 1-2 0.5'],
    ['a;b;1.200\nb;c;0,5', '0-1 1200, 1-2 0.5'],
    ['a;b;1,200\nb;c;0,5', '0-1 1.2, 1-2 0.5'],
    ['a;b;1,200\nb;c;2,125', '0-1 1.2, 1-2 2.125'],
    ['a,b,1.200\nb,c,5', '0-1 1.2, 1-2 5'],
    ['a;b;1\u202f200,5\nb;c;5', '0-1 1200.5, 1-2 5'],
    ['a b 1,5\nb c 2,5', '0-1 1.5, 1-2 2.5'],
    ['a b 1,5ms\nb c 2,5 ms', '0-1 1.5, 1-2 2.5'],
    [' a b 1,5 \n b c 2,5\t', '0-1 1.5, 1-2 2.5'],
    ['a b 1,5 fiber\nb c 1.002,5 radio', '0-1 1.5, 1-2 1002.5'],
    ['a b 1,5 # slow, far\nb c 2,5 # slower', '0-1 1.5, 1-2 2.5'],
  ])('infers the decimal mark in %j', (content, links) => expect(linksOf(content)).toBe(links))
})

describe('GML', () => {
  const line = 'edge [ source 0 target 1 ] edge [ source 1 target 2 ]'

  test('GML nodes with the same label remain separate nodes', () => {
    const nodes = 'node [ id 0 label "x" ] node [ id 1 label "y" ] node [ id 2 label "x" ]'
    expect(linksOf(`graph [ ${nodes} ${line} ]`)).toBe('0-1, 1-2')
  })

  test('GML nodes are numbered by their labels if all labels are unique numbers', () => {
    const nodes = 'node [ id 0 label "1" ] node [ id 1 label "0" ] node [ id 2 label "2" ]'
    expect(linksOf(`graph [ ${nodes} ${line} ]`)).toBe('0-1, 0-2')
  })

  test("lets an edge override the graph's direction", () => {
    const edges = 'edge [ source 0 target 1 directed 0 ] edge [ source 1 target 2 ]'
    expect(linksOf(`graph [ ${edges} directed 1 ]`)).toBe('0-1, 1>2')
  })

  test('handles comments, entities, nested lists, and strings that span lines', () => {
    const content = `Creator "a\n# ]" Date 1 graph # [\n[ edge [ graphics [ source 7 ] source +0 target 01 # ]
      latency "500 &#181;s" ] ]`
    expect(linksOf(content)).toBe('0-1 0.5')
  })

  test('parallel links are merged into one link that has the lowest of their latencies', () => {
    const edges = [7, 5, 6].map((ms, i) => `edge [ source ${i % 2} target ${1 - (i % 2)} latency ${ms} ]`)
    expect(linksOf(`graph [ multigraph 1 ${edges.join(' ')} ]`)).toBe('0-1 5')
  })

  test('the GML parser handles deeply nested lists', () => {
    expect(linksOf(`graph [ ${'a [ '.repeat(20_000)}${'] '.repeat(20_000)} ${line} ]`)).toBe('0-1, 1-2')
  })
})

describe('GraphML', () => {
  test('applies GraphML <key> default values to edges but not to nodes', () => {
    const keys = `<key id="n" for="node" attr.name="latency"><default>9</default></key>
      <key id="k" attr.name="delay_s"><default>0.005</default></key>`
    const edges = edge('a', 'b') + edge('b', 'c', '<data key="k"><![CDATA[0.007]]></data>')
    expect(linksOf(graphml(edges, keys))).toBe('0-1 5, 1-2 7')
  })

  test("lets an edge override the graph's direction", () => {
    expect(linksOf(graphml(edge('a', 'b', '', 'directed="0"') + edge('b', 'c'), '', 'directed'))).toBe('0-1, 1>2')
  })

  test("a nested graph's default edge direction applies only inside that graph", () => {
    const group = `<node id="a"><graph edgedefault="directed"><node id="b"/><node id="c"/>${edge('b', 'c')}</graph></node>`
    expect(linksOf(graphml(group + edge('a', 'b')))).toBe('0-1, 1>2')
  })

  test('accepts a namespace prefix', () => {
    const content = graphml(edge('a', 'b', '<data key="k">5</data>'), latencyKey).replace(/<(\/?)/g, '<$1g:')
    expect(linksOf(content)).toBe('0-1 5')
  })

  test('ignores XML elements that are inside <data> or in another namespace', () => {
    const nodes = '<node id="a"><data key="y"><node id="x"/></data></node><node id="b"/><y:node id="z"/>'
    expect(networkOf(graphml(nodes + edge('a', 'b'))).summary).toBe('2 nodes, 1 link, 0 with a latency')
  })

  test('links all endpoints of a hyperedge', () => {
    const endpoints = ['a', 'b', 'c'].map((node) => `<endpoint node="${node}"/>`).join('')
    expect(linksOf(graphml(`<hyperedge>${endpoints}</hyperedge>`))).toBe('0-1, 0-2, 1-2')
  })

  test('decodes the file with the character encoding that it declares', () => {
    const content = graphml(`<node id="\u00b3"/><node id="b"/>${edge('&#322;', 'b')}`)
    expect(linksOf(Buffer.from(`<?xml version="1.0" encoding="ISO-8859-2"?>${content}`, 'latin1'))).toBe('0-1')
  })
})

test("a run uses the file's size, links, and latencies, and falls back to the scenario's latency for other links", async () => {
  const network = networkOf('from,to,ms,type\na,b,5,directed\nb,c,,')
  const { spec, adapt } = withFileNetwork({ scenario: 'gossip', seed: 1, parameters: { loss: 0.5 } }, network)
  expect(spec).toEqual({ scenario: 'gossip', seed: 1, parameters: { loss: 0.5, size: 3, topology: 'ring' } })
  const { topology, latency } = adapt({ latency: constantLatency(9) } as NetworkOptions)
  expect(topology).toEqual(network.topology)
  expect(latency!.micros(0, 1, () => 0)).toBe(5000)
  expect(latency!.micros(1, 0, () => 0)).toBe(9000)
  expect(adapt({} as NetworkOptions).latency!.micros(0, 1, () => 0)).toBe(5000)
  expect(await cliErrorOf(() => readTopology(join(createTempDir(), 'gone')))).toMatch(/^2 Couldn't read .*gone: ENOENT/)
})

test('a file gets a summary and notes, or an error with its line and a fix', async () => {
  process.chdir(createTempDir())
  await expectMessages(import.meta.dirname, 'messages.txt', (content) => {
    writeFileSync('net', content)
    const { summary, notes } = readTopology('net')
    return [summary, ...notes]
  })
  expect(() => networkOf('PK\u0003\u0004\0\0')).toThrow('net: Unsupported format (a spreadsheet')
})
