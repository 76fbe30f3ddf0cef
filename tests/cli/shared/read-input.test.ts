/** Gives each reader of a user's file one that it has to refuse. */
import { mkdirSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readClassFile } from '../../../cli/class/class-file/read-class-file.ts'
import { readCsvText } from '../../../cli/class/roster/read-csv-text.ts'
import { readRoster } from '../../../cli/class/roster/read-roster.ts'
import { readKey } from '../../../cli/grading/key.ts'
import { adaptDeck } from '../../../cli/present/course-tree/adapt-deck.ts'
import { readOwnSlides } from '../../../cli/present/plan/own-slides.ts'
import { PlanFiles } from '../../../cli/present/plan/plan-files.ts'
import { readPlanSource } from '../../../cli/present/plan/plan-source.ts'
import { UsageError } from '../../../cli/shared/failure.ts'
import { parseYaml } from '../../../cli/shared/yaml-file.ts'
import { readTopology } from '../../../cli/simulate/run/topology/read-topology.ts'
import { parseConfig, readConfig } from '../../../cli/simulate/score/read-config.ts'
import { readMarkdown } from '../../../course/labs/text/lab-documents.ts'
import { megabyte } from '../../../shared/file-limits.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const fail = (problem, fix) => new UsageError(problem, fix)
const readSlides = (path) => readOwnSlides(path, { files: new PlanFiles(), fail })

function write(text, name = 'input') {
  const path = join(createTempDir(), name)
  writeFileSync(path, text)
  return path
}

describe.each([
  ['class file', 1, readClassFile],
  ['plan', 1, (path) => readPlanSource(path, { course: [], files: new PlanFiles(), warnings: [] }, fail)],
  ['configuration', 1, readConfig],
  ['lab text', 5, readMarkdown],
  ['slides file', 20, readSlides],
  ['image', 20, (path) => new PlanFiles().image(path, fail)],
  ['roster', 20, readRoster],
  ['key file', 20, readKey],
  ['topology file', 256, readTopology],
])('the %s', (noun, limit, read) => {
  test(`is refused above ${limit} MB`, () => {
    const path = write('', 'a.png')
    truncateSync(path, limit * megabyte + 1)
    expect(() => read(path)).toThrow(`The ${noun} ${path} is larger than ${limit} MB.`)
  })

  test("is refused if it's a directory", () => {
    const path = join(createTempDir(), 'a.png')
    mkdirSync(path)
    expect(() => read(path)).toThrow(`The ${noun} ${path} is a directory.`)
  })
})

test("an embedded image doesn't count toward a slides file's 1 MB of text", () => {
  const filler = 'A'.repeat(megabyte)
  expect(readSlides(write(`# Hi\n\n![A map](data:image/png;base64,${filler})`)).slides).toHaveLength(1)
  expect(() => readSlides(write(`# Hi\n\n${filler}`))).toThrow('has more than 1 MB of text.')
})

test("a CSV file can have 100,000 lines, and a spreadsheet's empty rows don't count", () => {
  const read = (text) => readCsvText({ file: write(text), noun: 'roster', hint: '' })
  expect(() => read('ann,1\r\n,\r\n'.repeat(100_000))).not.toThrow()
  expect(() => read('ann,1\r'.repeat(100_001))).toThrow('has more than 100,000 lines.')
})

describe('nesting', () => {
  const lists = (depth) => `${'['.repeat(depth)}${']'.repeat(depth)}`

  test('YAML can be 100 levels deep, and the error for 101 names the line in the file', () => {
    expect(() => parseYaml('a.md', `id: a\nb: ${lists(99)}`)).not.toThrow()
    expect(() => parseYaml('a.md', `id: a\nb: ${lists(100)}`, 7)).toThrow('a.md:8: Values are nested more than 100')
  })

  test.each([
    ['block YAML', () => parseYaml('a.yaml', '- '.repeat(50_000))],
    ['a score configuration', () => parseConfig(`{ "rates": ${lists(50_000)} }`)],
    ["a deck's front matter", () => adaptDeck('a', `---\ntitle: ${lists(50_000)}\n---\n`)],
    ['GraphML', () => readTopology(write('<graph>'.repeat(50_000)))],
  ])("is refused in %s, before it overflows the parser's stack", (_what, read) => {
    expect(read).toThrow('nested more than 100 levels deep')
  })
})

test('a YAML list can have 10,000 entries, but not many more', () => {
  expect(parseYaml('a.yaml', '- a\n'.repeat(10_000)).list()).toHaveLength(10_000)
  expect(() => parseYaml('a.yaml', '- a\n'.repeat(10_002))).toThrow('more than 10,000 entries')
})

test('many short YAML lists are refused once they add up to 100,000 values', () => {
  expect(() => parseYaml('a.yaml', `- [${'a,'.repeat(99)}]\n`.repeat(2000))).toThrow('a.yaml:1001: There are more than')
})

test('a slides file with more than 1,000 slides is refused', () => {
  expect(() => readSlides(write('# Hi\n\n---\n\n'.repeat(1001)))).toThrow('has more than 1000 slides.')
})

test('an alias that contains itself is refused', () => {
  expect(() => parseConfig('{ "library": &a [*a] }')).toThrow("Line 1: The YAML aliases below can't be expanded")
})

test("a deck's front matter can use aliases, unless they multiply each other", () => {
  const deck = (levels) => {
    const lines = Array.from({ length: levels }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i}, `.repeat(9)}]`)
    return `---\na0: &a0 [x]\n${lines.join('\n')}\n---\n# Hi\n`
  }
  expect(adaptDeck('relays', deck(1))).toContain('# Hi')
  expect(() => adaptDeck('relays', deck(20))).toThrow("slides/relays/slides.md:2: The YAML aliases below can't be")
})
