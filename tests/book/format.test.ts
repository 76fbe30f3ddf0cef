/** Tests how a chapter's Markdown becomes a page. */
import { runInNewContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { chapterTemplate, planPredictions } from '../../apps/book/build/chapter-template.ts'
import { readChapter } from '../../apps/book/build/chapter-files.ts'
import { outlinesOf } from '../../apps/book/build/contents.ts'
import { componentOf, demosOf } from '../../apps/book/build/chapters-plugin.ts'
import { searchEntriesOf } from '../../apps/book/build/explanations.ts'
import { parseChapter } from '../../apps/book/build/parse-chapter.ts'
import { formatTime } from '../../ui/demo/format-time.ts'
import { findSection, sectionsRead } from '../../apps/book/outline.ts'

const parse = (...blocks: string[]) => parseChapter('05-eclipse', ['# Title', ...blocks].join('\n\n'))
const compile = (...blocks: string[]) => chapterTemplate(parse(...blocks))

test('a chapter can color words, including words with other markup', async () => {
  expect(await compile('[*very* honest]{.good} peers')).toContain(
    '<span class="tone is-good"><em>very</em> honest</span> peers',
  )
})

test("Vue doesn't interpret the code in a chapter, and the code is highlighted", async () => {
  const template = await compile('```ts\nconst a = <Demo>{{ b }}\n```')
  expect(template).toMatch(/<pre v-pre.*--code-token-keyword/)
  expect(template).not.toContain('<Demo')
})

test('a component with blank lines inside it counts as one block', () => {
  const [{ blocks } = { blocks: [] }] = parse('<Figure :steps="2">', '<A :x="1 > 0" />', '</Figure>', 'After.').sections
  expect(blocks.map(({ tag }) => tag)).toEqual(['Figure', 'p'])
})

test('components that are nested on one line count as one block', () => {
  const { blocks } = parse('<Figure wide><A /></Figure>', '<B />', 'After.').sections[0]!
  expect(blocks.map(({ tag }) => tag)).toEqual(['Figure', 'B', 'p'])
})

test('each section of a chapter becomes a search entry without markup', () => {
  const chapter = parse('## Free keys? <!-- replaces 3 -->', 'A [key]{.bad} is **free**.', '<Demo scenario="sybil" />')
  expect(searchEntriesOf(chapter, 'Eclipse attacks')[1]).toEqual({
    name: 'Free keys?',
    about: 'Eclipse attacks',
    path: 'read/05-eclipse/#free-keys',
    text: 'A key is free.',
    defines: ['free'],
  })
})

test.each([
  ['[x](source:nobody-1999)', 'Unknown source "nobody-1999"'],
  ['[x]{.red}', 'Unknown color'],
  ['<Missing />', 'figures/Missing.vue'],
  ['<Figure>', "<Figure> isn't closed"],
  ['<Predict :prediction="p" />', 'Add <PredictResult'],
  ['<Predict question="Who?" :answer="0" />', '<Predict> has no "options"'],
  ['## A <!-- was Old Name -->', '"Old Name" isn\'t an anchor'],
  ['## Title', 'Two sections have the heading "Title"'],
  ['## A <!-- replaces 37 -->', "Can't replace section 37"],
  ['## A <!-- replaces 4, 3-5 -->', "Can't replace section 4"],
  ['## A <!-- replaces four -->', '"four" isn\'t a list'],
])('compiling a chapter that contains %s fails with a message that names the mistake', async (block, message) => {
  await expect(async () => await componentOf(parse(block))).rejects.toThrow(message)
})

test('a chapter can write a prediction inline, and a bare <PredictResult> refers to it', () => {
  const ask = `<Predict question="Who's left?" :options="['all', 'half']" :answer="1" />`
  const [plan] = planPredictions(parse(ask, '<Demo scenario="x" />', '<PredictResult />'))
  expect(runInNewContext(`(${plan!.prediction})`)).toEqual({
    id: "05-eclipse/Who's left?",
    question: "Who's left?",
    options: ['all', 'half'],
    answer: 1,
  })
})

test.each([
  ['map.png', './map.png'],
  ['./map.png', './map.png'],
  ['/map.png', './public/map.png'],
  ['https://example.org/map.png', 'https://example.org/map.png'],
])('a chapter loads the image %s from %s', async (written, resolved) => {
  expect(await componentOf(parse(`![A map](${written})`))).toContain(`src="${resolved}"`)
})

test('the build names a demo’s prop if it can’t evaluate it', async () => {
  await expect(demosOf(parse('<Demo scenario="a" :set="local" />'))).rejects.toThrow(`Can't evaluate :set="local"`)
})

test.each(['search', 'my notes'])('a module named "%s" can’t have a chapter', (module) => {
  expect(() => readChapter(module)).toThrow("Rename the module's directory")
})

describe('after a module is split into two chapters, a link to the first', () => {
  const chapters = [
    parse('## Kept <!-- replaces 2 --> <!-- was old, older -->', '## Lab'),
    { ...parse('## Moved <!-- replaces 9 --> <!-- was renamed -->', '### Detail', '## Lab'), id: '05-more' },
  ]
  const contents = outlinesOf(chapters).map((outline, i) => ({ ...chapters[i], outline }))

  test.each([
    ['older', '05-eclipse', 'kept'],
    ['lab', '05-eclipse', 'lab'],
    ['8', '05-eclipse', 'kept'],
    ['10', '05-more', 'moved'],
    ['moved', '05-more', 'moved'],
    ['renamed', '05-more', 'moved'],
    ['detail', '05-more', 'moved'],
  ])('at #%s leads to %s#%s', (fragment, id, anchor) => {
    expect(findSection(contents, '05-eclipse', fragment)).toEqual({ id, anchor })
  })
})

describe('the numbered sections of earlier releases', () => {
  const [sections] = outlinesOf([parse('## A <!-- replaces 5-6, 30 -->', '## B', '## C <!-- replaces 20, 31 -->')])
  const readUpTo = (number: number) => sectionsRead(sections, [], number).map(({ anchor }) => anchor)

  test.each([
    ['1', 'title'],
    ['6', 'a'],
    ['19', 'a'],
    ['20', 'c'],
    ['30', 'a'],
    ['36', 'c'],
    ['b', 'b'],
    ['37', undefined],
    ['', undefined],
  ])('lead a link to #%s to the section %s', (fragment, anchor) => {
    expect(findSection([{ id: 'm', module: 'm', outline: sections }], 'm', fragment)?.anchor).toBe(anchor)
  })

  test('are spread evenly over a chapter that lists none of them', () => {
    expect(outlinesOf([parse('## A', '## B')])[0].map(({ replaces }) => replaces[0])).toEqual([1, 13, 25])
  })

  test('count toward reading progress once the reader has moved past them', () => {
    expect([1, 5, 6, 36].map(readUpTo)).toEqual([[], ['title'], ['title', 'a', 'b'], ['title', 'a', 'b', 'c']])
  })
})

test.each([
  [330, 900, '330 ms'],
  [0, 40_000, '0.0 s'],
  [1_200_000, 1_800_000, '20.0 min'],
])("a demo's clock shows %i ms of a %i ms run as %s", (timeMs, endMs, text) => {
  expect(formatTime(timeMs, endMs)).toBe(text)
})

test('a component loads lazily unless the text also uses it outside a figure', async () => {
  const source = await componentOf(parse('<BarChart />', '<Demo scenario="a" />', 'See <XYChart />.', '<XYChart />'))
  expect(source).toContain('const BarChart = lazyComponent(')
  expect(source).toContain('<Figure :uses="[BarChart]">')
  expect(source).toContain('import XYChart from')
})
