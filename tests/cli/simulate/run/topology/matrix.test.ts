/** Tests that the edge list reader refuses matrices, and still accepts edge lists that resemble one. */
import { describe, expect, test } from 'vitest'
import { readCsv } from '../../../../../cli/simulate/run/topology/read-csv.ts'

type Grid = readonly (readonly string[])[]

const refusal = 'latency or adjacency matrix'
const cities = ['fra', 'nyc', 'sin', 'syd', 'gru', 'jnb', 'bom', 'lhr']

/** An asymmetric matrix. */
function matrix(size: number, diagonal: string, fraction = ''): Grid {
  const indexes = [...Array(size).keys()]
  return indexes.map((i) => indexes.map((j) => (i === j ? diagonal : `${20 + 7 * i + 11 * j}${fraction}`)))
}

const withLabels = (grid: Grid): Grid => grid.map((row, i) => [cities[i]!, ...row])
const withNumbers = (grid: Grid): Grid => grid.map((row, i) => [`${i}`, ...row])

const layouts: Record<string, (grid: Grid) => Grid> = {
  'only values': (grid) => grid,
  'a header': (grid) => [cities.slice(0, grid.length), ...grid],
  'row labels': withLabels,
  'numbered rows': withNumbers,
  'an empty corner': (grid) => [['', ...cities.slice(0, grid.length)], ...withLabels(grid)],
  'a named corner': (grid) => [['from \\ to', ...cities.slice(0, grid.length)], ...withLabels(grid)],
  'numbered rows and columns': (grid) => [['', ...grid.map((_, i) => `${i}`)], ...withNumbers(grid)],
  'a title': (grid) => [['Latency from row to column'], ...grid],
  'a size line': (grid) => [[`${grid.length}`], ...grid],
  'trailing delimiters': (grid) => grid.map((row) => [...row, '']),
}

describe.each(Object.entries(layouts))('a matrix with %s', (_, layOut) => {
  test.each([
    [' ', '', '0'],
    [' ', ',5', '0'],
    [' ', '.5', '-'],
    ['\t', '.5', '0.3'],
    [';', '', ''],
    [',', '', '1'],
    [',', '.25 ms', 'NaN'],
    [';', ',5', '-1'],
  ])('is refused with the delimiter %j, the fraction %j, and the diagonal %j', (delimiter, fraction, diagonal) => {
    for (const size of [2, 3, 4, 8]) {
      const text = layOut(matrix(size, diagonal, fraction))
        .map((row) => row.join(delimiter))
        .join('\n')
      expect(() => readCsv(text), text).toThrow(refusal)
    }
  })
})

test.each([
  ['missing values', '0 -1 30 40\n-1 0 25 -1\n30 25 0 NaN\n40 -1 NaN 0'],
  ['its last rows cut off', '0 20 30 40 50\n20 0 25 35 45\n30 25 0'],
  ['its last column cut off', '0,20.5,31.2\n21.1,0,12.4\n30.8,12.9,0\n46.4,33.1,25.7'],
  ['only an upper triangle', '0 20 30\n0 25\n0'],
  ['only a lower triangle', '20\n30 25\n40 35 15'],
  ['an empty lower triangle', ',20,30\n,,25\n,,'],
  ['ones and zeros', '1 1 0\n1 1 1\n0 1 1'],
  ['a header of numbers', '0,1,2\n0,5,7\n5,0,9\n7,9,0'],
  ['spaces in its labels', 'New York 0 20 30\nParis 20 0 25\nHong Kong 30 25 0'],
  ['other hosts in its columns', 'probe,eu,us,asia\nparis,10,80,200\nlima,150,70,260'],
  ['a large constant on its diagonal', '999 20 30\n20 999 25\n30 25 999'],
  ['a footer', '0 20 30 40\n20 0 25 35\n30 25 0 15\n40 35 15 0\nSource: ping'],
  ['no diagonal', '20.5 31.2 45.9 80.1\n21.1 12.4 33.7 70.6'],
])('a matrix with %s is refused', (_, text) => expect(() => readCsv(text)).toThrow(refusal))

test.each([
  ['three rows of three numbers', '0 1 5\n1 2 7\n2 0 9', 3],
  ['a diagonal that is only slightly smaller', '1 2 5\n3 1 4\n2 3 1', 3],
  ['symmetric numbers', '1 2 3\n2 3 4\n3 4 5', 3],
  ['two rows of two numbers', '0 1\n1 2', 2],
  ['a row for each direction', '0 1 5\n1 0 7', 2],
  ['a header above a zero diagonal', 'from,to,latency\n0,1,5\n2,0,7\n1,2,0', 3],
  ['unfamiliar names above a zero diagonal', 'here there ms\n0 1 5\n2 0 7\n1 2 0', 3],
  ['timestamps', '1 2 1 1082040961\n2 3 1 1082155839\n3 4 1 1082414391\n4 1 1 1082439619', 4],
  ['many named columns', 'src,lat,lon,dst,lat2,lon2,ms\n0,1.5,2.5,1,3.5,4.5,9', 1],
  ['dotted node names', '1.1 1.2 5\n1.2 2.1 7\n2.1 1.1 9', 3],
  ["NumPy's floats", '0.0e+00 1.0e+00 5.5e+00\n1.0e+00 2.0e+00 7.5e+00', 2],
  ['a node named NA', 'AS,EU,3\nEU,NA,56', 2],
  ['names linked to numbers', 'alice,1,5\nbob,2,7', 2],
])('an edge list with %s is not a matrix', (_, text, links) => expect(readCsv(text).links).toHaveLength(links))
