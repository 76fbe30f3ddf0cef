import { stripVTControlCharacters } from 'node:util'
import { expect, test } from 'vitest'
import type { FailureDiagram, SequenceFigure } from '@peerlab/engine/judging'
import { findManifest, readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { readLabText } from '../../../../cli/labs/read-lab-text.ts'
import { moreBlocks, paginate } from '../../../../cli/labs/watch/more-pages.ts'
import { sequenceLines } from '../../../../cli/labs/watch/sequence-text.ts'
import { taskScreen } from '../../../../cli/labs/watch/task-screen.ts'
import { heightOf, markdownLines, wrap } from '../../../../cli/labs/watch/terminal-text.ts'
import type { WatchView } from '../../../../cli/labs/watch/watch-view.ts'
import { splitCode } from '../../../../course/labs/code-spans.ts'
import { terminal } from '../../support/terminal.ts'

const { out } = terminal({ isTTY: true })
const figure: SequenceFigure = {
  kind: 'sequence',
  nodes: [5, 0, 1].map((node) => ({ node, label: `node ${node}` })),
  events: [
    { time: 200, node: 5, kind: 'command', label: 'publishes m0', skipped: 41 },
    { time: 228, node: 0, kind: 'message', label: 'delivers m0', skipped: 0 },
  ],
  messages: [
    { from: 5, to: 0, label: 'rumor m0', sentAt: 0, receivedAt: 1, status: 'sent' },
    { from: 0, to: 5, label: 'have', sentAt: 1, status: 'lost' },
    { from: 0, to: 1, label: 'rumor m0', sentAt: 1, status: 'missing', fault: 'never sent' },
  ],
}
const diagram: FailureDiagram = {
  sentence: { should: 'Node 0 should forward m0', but: 'it sent nothing' },
  setting: '',
  figure,
}

function viewOf(manifest = findManifest('03-gossip')): WatchView {
  const place = { path: 'gossip.ts', line: 66, source: Array<string>(66).fill('code'), note: 'Handled m0' }
  const empty = { passed: [], notices: [], typeErrors: [], printed: '', measured: [] }
  return {
    ...empty,
    manifest,
    language: 'ts',
    text: readLabText(manifest),
    current: 0,
    isChecking: false,
    failure: { message: '', diagram },
    place,
  }
}

test('draws a delivered, a lost, and a missing message', () => {
  expect(sequenceLines(figure, out)).toEqual([
    '          node 5               node 0               node 1',
    '    200 ms  ● publishes m0       │                    │',
    '            ├──── rumor m0 ─────>│                    │',
    '    228 ms  │                    ● delivers m0        │',
    '            │×────── have ───────┤ lost               │',
    '            │                    │ · · rumor m0 · · ·>○ ✗ never sent',
  ])
})

test('a diagram that is too tall loses its oldest rows', () => {
  const [heading, ...rows] = sequenceLines(figure, out)
  expect(sequenceLines(figure, out, 4)).toEqual([heading, ...rows.slice(-3)])
})

test.each([{ columns: 79 }, { plain: true }])('with %j, a diagram becomes one sentence per event', (options) => {
  const text = sequenceLines(figure, terminal({ isTTY: true, ...options }).out).join('')
  expect(text.match(/At \d+ ms/g)).toEqual(['At 200 ms', 'At 228 ms'])
  expect(text).toContain('should send rumor m0 to node 1 (never sent).')
})

test.each(readManifests())('every task of $id fits in 80×24 with its whole text and the fault', (manifest) => {
  const view = viewOf(manifest)
  for (const [current, { id, text }] of view.text.tasks.entries()) {
    const lines = taskScreen({ ...view, current }, ['keys'], 0, out)
    expect(heightOf(lines, 80), id).toBeLessThanOrEqual(24)
    expect(lines, id).toEqual(
      expect.arrayContaining([...markdownLines(text, out), expect.stringContaining('never sent')]),
    )
  }
})

test.each(readManifests())('every hint of $id fits in 80×24, and its answers keep their lines under m', (manifest) => {
  // An empty file gets the longest notes about missing code.
  const view = { ...viewOf(manifest), source: '' }
  for (const [current, { hints }] of view.text.tasks.entries()) {
    for (const [i, { isAnswer, text }] of hints.entries()) {
      const screen = taskScreen({ ...view, current }, ['keys'], i + 1, out).join('\n')
      expect(screen).toContain(isAnswer ? 'Answer:' : `Hint ${i + 1}:`)
      expect(screen).not.toMatch(isAnswer ? /```/ : /press m for the rest/)
      const code = splitCode(text).flatMap((part) => (part.kind === 'block' ? part.text.split('\n') : []))
      if (code.length === 0) continue
      const more = stripVTControlCharacters(
        moreBlocks({ ...view, current }, i + 1, out)
          .flat()
          .join('\n'),
      )
      expect(code.filter((line) => !more.includes(line))).toEqual([])
    }
  }
})

test("a long task's text gives way to the whole figure only after an attempt", () => {
  const view = { ...viewOf(), text: { tasks: [{ text: 'rule '.repeat(170), details: '' }] } }
  const first = taskScreen(view, [], 0, out).join('\n')
  const later = taskScreen({ ...view, isAttempted: true }, [], 0, out).join('\n')
  expect(first.match(/rule/g)).toHaveLength(170)
  expect(later).toContain(sequenceLines(figure, out).join('\n'))
  expect(later).toContain('(m shows the task)')
})

test('a huge failure keeps the first line, the place, and the keys, and loses its control characters', () => {
  const lines = taskScreen({ ...viewOf(), failure: { message: '漢\u001b[2J '.repeat(500) } }, ['keys'], 0, out)
  expect(heightOf(lines, 80)).toBe(24)
  expect(lines[0]).toContain('Task 1 of 10')
  expect(lines.slice(-2)).toEqual(['gossip.ts:66', 'keys'])
  expect(lines.join('')).not.toContain('\u001b')
})

test('the pages hold every line, and none is too tall', () => {
  const blocks = moreBlocks({ ...viewOf(), printed: 'line\n'.repeat(50) }, 2, out)
  const pages = paginate(blocks, 19, 80)
  expect(pages.flat().filter(Boolean)).toEqual(blocks.flat().filter(Boolean))
  expect(Math.max(...pages.map((page) => heightOf(page, 80)))).toBe(19)
})

test("the first line doesn't announce the end of the core tasks in a challenge, which has none", () => {
  expect(taskScreen(viewOf(findManifest('04-partitions-challenge')), [], 0, out)[0]).toContain('  Task 1 of 3')
})

test.each([
  ['entry', 'Edit gossip.ts:90  (the call came in at line 66)'],
  [undefined, 'gossip.ts:66  (this task starts at line 90)'],
  ['exception', 'gossip.ts:66'],
])('for a mark of kind %s outside the code of the task, the place is "%s"', (kind, heading) => {
  const place = { path: 'gossip.ts', line: 66, taskLine: 90, note: 'Ran', kind }
  expect(taskScreen({ ...viewOf(), place }, [], 0, out)).toContain(heading)
})

test('a diagram that fits on a page is not split, even if the whole failure is longer', () => {
  const drawn = sequenceLines(figure, out)
  expect(paginate(moreBlocks(viewOf(), 0, out), drawn.length, 80)).toContainEqual(drawn)
})

test('an early failure shows no points until the other tasks have been checked', () => {
  expect(taskScreen({ ...viewOf(), isChecking: true }, [], 0, out)[0]).toMatch(/of 10, checking …$/)
  expect(taskScreen(viewOf(), [], 0, out)[0]).toMatch(/of 10, 0 points$/)
})

test('a handler is quoted only if it is the code to edit', () => {
  const view = viewOf()
  const place = { ...view.place!, kind: 'entry' }
  expect(taskScreen({ ...view, place }, [], 0, out)).toContain('> 66  code')
  const elsewhere = taskScreen({ ...view, place: { ...place, taskLine: 90 } }, [], 0, out)
  expect(elsewhere).not.toContain('> 66  code')
  expect(elsewhere.join('\n')).toContain('Handled m0')
})

test('the pages have the replay line that the READMEs mention', () => {
  const failure = { message: '', details: { explanation: { replay: 'npx peerlab run' } }, seed: 11, diagram }
  const lines = moreBlocks({ ...viewOf(), current: 2, failure }, 0, out).flat()
  expect(lines).toContain('replay (seed 11): npx peerlab run 03-gossip/once')
})

function discoveryHint(task: number, hint: number, source: string): string {
  const view = { ...viewOf(findManifest('02-discovery')), current: task - 1, source }
  return taskScreen(view, [], hint, out).join(' ')
}

test.each([
  ['another name', 'readonly #connections', true],
  ['only a pasted call', 'readonly #connections; this.#connect(from)', true],
  ['the method', 'readonly #connections; #connect(peer) {}', false],
])('a hint says whether a method that it calls is missing from a file with %s', (_title, source, isMissing) => {
  const screen = discoveryHint(5, 3, `${source}; #dials; #ask; #onWelcome`)
  expect(screen.includes('Your code has no #connect, so use your own equivalent.')).toBe(isMissing)
  expect(screen).toContain('Press m for the code that this hint builds on.')
})

test.each([
  ["case 'hello':", true],
  ['this.#onPeerMessage(from, message)', false],
])('a hint says whether the line that it names is missing from `%s`', (source, isMissing) => {
  expect(discoveryHint(6, 3, source).includes('no such line')).toBe(isMissing)
})

test('an answer comes with the earlier code that the student lacks, and warns against duplicate fields', () => {
  const source =
    '#connections #connect #dials #known #onHello #onPeerMessage #samplePeers #onWelcome #ask #dialable #dial'
  const view = { ...viewOf(findManifest('02-discovery')), current: 5, source }
  const pages = (hints: number): string => moreBlocks(view, hints, out).flat().join('\n')
  expect(pages(3)).toMatch(/Copy only what[^]*#countOutbound\(\): number/)
  expect(pages(0)).not.toContain('#countOutbound')
})

test('a brace wraps together with its contents', () => {
  expect(wrap('Send a { type, peer }', 12)).toEqual(['Send a', '{ type,', 'peer }'])
})

test('a long first line is shortened before it loses the marks of the tasks', () => {
  const view = viewOf(findManifest('02-discovery'))
  const passed = view.manifest.tasks.slice(0, 7).map(({ id }) => id)
  expect(taskScreen({ ...view, current: 7, passed }, [], 0, out)[0]).toMatch(/✓ {2}✗.*Core done\. Task 8 of 11/)
})

test('the wire lab shows its live command once the core passes', () => {
  const view = viewOf(findManifest('06c-wire'))
  const ids = view.manifest.tasks.map(({ id }) => id)
  const draw = (current: number) => taskScreen({ ...view, current, passed: ids.slice(0, current) }, ['keys'], 0, out)
  expect(draw(4).join('\n')).not.toContain('peerlab live')
  expect(draw(5).join('\n')).toContain('peerlab live 06c-wire --with libp2p')
})

test("a plain diagram keeps a message's fields", () => {
  const messages = [{ ...figure.messages[0]!, detail: 'ttl 3' }]
  const text = sequenceLines({ ...figure, messages }, terminal({ isTTY: true, plain: true, columns: 200 }).out)
  expect(text[0]).toContain('sends rumor m0 (ttl 3) to node 0')
})
