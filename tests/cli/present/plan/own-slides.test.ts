import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findTags } from '../../../../shared/component-tags.ts'
import { readProp } from '../../../../cli/present/plan/literals.ts'
import { findViewProblem } from '../../../../cli/present/plan/demo-problems.ts'
import { readOwnSlides } from '../../../../cli/present/plan/own-slides.ts'
import { PlanFiles } from '../../../../cli/present/plan/plan-files.ts'
import { readCourse } from '../../../../cli/present/plan/read-course.ts'
import { twoCities } from '../../../../ui/drawing/presets.ts'
import { writeTag } from '../../../../ui/drawing/write-source.ts'

const read = (text: string) =>
  readOwnSlides('a.md', {
    files: Object.assign(new PlanFiles(), { text: () => text }),
    fail: (problem) => new Error(problem),
  })
/** The body starts on line 3. */
const slideWith = (body: string) => read(`# Title\n\n${body}`).slides[0]!

test("the manual's demo and poll become components with plain props", () => {
  const manual = readFileSync(new URL('../../../../docs/workshop-plans.md', import.meta.url), 'utf8')
  expect(read(manual.split('### Add a demo or a poll')[1]!.split('```md\n')[1]!.split('```')[0]!).slides).toMatchObject(
    [
      { component: { name: 'Demo', props: { seed: 7, beats: [{ label: 'Fanout 1' }, { set: { fanout: 3 } }] } } },
      { component: { name: 'Poll', props: { options: ['TCP', 'QUIC', 'WebRTC'] } } },
    ],
  )
})

test("a slide's title spells out its formula", () => {
  expect(read('# It takes $N\\log N$ packets').slides[0]!.title).toBe('It takes N log N packets')
})

test("a formula keeps its order in a right-to-left title, and doesn't change the slide's id", () => {
  expect(read('# האם ל$1 - p$').slides[0]).toMatchObject({ title: 'האם ל\u20661 - p\u2069', id: 'a/האם-ל1-p' })
})

test('text stays on its side of a component', () => {
  expect(slideWith('<Demo scenario="gossip"></Demo>\nBelow')).toMatchObject({
    html: '<h1>Title</h1>\n',
    htmlBelow: '<p>Below</p>\n',
  })
})

test("a poll doesn't inherit the votes on its former options", () => {
  const idOf = (options: string) => slideWith(`<Poll :options="${options}" />`).component!.props['id']
  expect(idOf("['a', 'b']")).not.toBe(idOf("['b', 'a']"))
})

test.each([
  ['$$ a \\approx b $$', 'katex-display'],
  ['Sum:\n$$\na\n+ b\n$$', 'katex-display'],
  ['- With $a_1 < b_1$ peers', 'class="katex"'],
  ['From $5 to $10, or \\$x\\$, in $HOME/$USER', 'From $5 to $10, or $x$, in $HOME/$USER'],
  ['`$x$ <Demo />` and Vec<T>', '<code>$x$ &lt;Demo /&gt;</code> and Vec&lt;T&gt;'],
  ['```{1,3-4}\n<a>\nb\nc\nd\n```', '<mark>&lt;a&gt;</mark>\nb\n<mark>c</mark>\n<mark>d</mark>'],
  ['```ts {2}\n/* a\nb */\n```', '</span>\n<mark><span class="token-comment">b */</span></mark>'],
  ['$5 buys 2^10 keys', '$5 buys 2^10 keys'],
  ['In $HOME\\labs, vec![a][0]', 'In $HOME\\labs, vec![a][0]'],
  ['$p = 20\\%$', 'class="katex"'],
  ['````md\n```ts\n```\n````', '```ts'],
  [`<Poll :options="['5$', '10$']" />`, 'Title'],
  [writeTag(twoCities), 'Title'],
  ['libp2p هي مكتبة\n\nEnglish', '<h1>Title</h1>\n<p dir="rtl">libp2p هي مكتبة</p>\n<p>English</p>'],
  ['- עברית\n- TCP only.', '<ul dir="rtl">\n<li>עברית</li>\n<li><span dir="ltr">TCP only.</span></li>'],
  ['- In plain old English\n- עברית', '<ul>\n<li>In plain old English</li>\n<li><span dir="rtl">עברית</span></li>'],
  ['> עברית\n\n`send()`', '<blockquote dir="rtl">\n<p>עברית</p>\n</blockquote>\n<p dir="rtl"><code>'],
  [
    '`a b c` https://a.example/ כאן',
    '<p dir="rtl"><code>a b c</code> <a href="https://a.example/" target="_blank" dir="ltr">',
  ],
  ['[A](#end) [B](#/b/end) [C](#3)', '<a href="#/a/end">A</a> <a href="#/b/end">B</a> <a href="#/3">C</a>'],
  ['[A](#/glossary) [B](practice/)', '<a href="#/glossary" target="_blank">A</a> <a href="practice/" target="_blank">'],
])('renders %j', (body, html) => {
  expect(slideWith(body).html).toContain(html)
})

test.each([
  '1. Run:\n\n   ```\n   a <!-- shown -->\n   ```',
  '- ~~~\n  <!-- shown -->\n  ~~~',
  '> ```\n> <!-- shown -->\n> ```',
  '````\n```\n<!-- shown -->\n````',
  '    a <!-- shown -->',
  '``a ` <!-- shown -->``',
])('shows the comment in the code %j, and hides the comments around it', (code) => {
  const { html, notesHtml } = slideWith(`<!-- hidden\n\`\`\`\n-->\n\n${code}\n\n<!-- hidden -->\n\nEnd\n<!-- Notes -->`)
  expect([html.match(/&lt;!--.*--&gt;|hidden/g), notesHtml]).toEqual([['&lt;!-- shown --&gt;'], '<p>Notes</p>\n'])
})

test.each([
  'It`s\n<!-- hidden `a` -->',
  '    <!-- hidden -->',
  'A <!-- hidden\n\nhidden -->',
  '> <!-- hidden -->',
  '    a\n    <!-- hidden -->',
  '```\na\n<!-- hidden -->',
  'It`s <!-- hidden -->\nit`s',
])('hides the comment in %j', (body) => expect(slideWith(`${body}\n\nEnd`).html).not.toContain('hidden'))

test.each([
  ['<v-clicks>\n\n- a\n  - b\n- c\n\n</v-clicks>\n\n- d', 'li1 li2'],
  ['Intro\n<v-clicks>\n1. a\n2. b\n</v-clicks>\nEnd', 'li1 li2'],
  ['<VClicks depth="2">\n\n- a\n  - b\n    - c\n- d\n\n</VClicks>', 'li1 li2 li3'],
  ['<v-clicks :every="2">\n\n- a\n- b\n- c\n\n</v-clicks>', 'li1 li1 li2'],
  ['<v-clicks>\n| a |\n|---|\n| b |\n| c |\n</v-clicks>', 'tr1 tr2'],
  ['<v-click>\n\nA\n\n- b\n\n</v-click>\n<v-clicks>\n\n```\nc\n```\n\nD\n\n</v-clicks>', 'p1 ul1 div2 p3'],
])('in %j, the clicks reveal %s', (body, expected) => {
  const { html, clicks } = slideWith(body)
  expect(Array.from(html.matchAll(/<(\w+) data-click="(\d+)"/g), ([, tag, click]) => tag + click).join(' ')).toBe(
    expected,
  )
  expect(clicks).toBe(Number(expected.at(-1)))
})

test('a code block that starts a list item ends before the next slide', () => {
  expect(read('- ```\n  a\n  ```\n\n---\n\n```\nb\n```').slides).toHaveLength(2)
})

test('accepts every view that the decks use', () => {
  for (const { markdown } of readCourse()) {
    for (const tag of findTags(markdown!.text, ['Demo'])) {
      const [scenario, view] = ['scenario', 'view'].map((name) => readProp(markdown!, tag, name))
      if (typeof scenario === 'string' && typeof view === 'string')
        expect(findViewProblem({ scenario, view })).toBeUndefined()
    }
  }
})
