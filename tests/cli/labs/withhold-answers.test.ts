import { expect, test } from 'vitest'
import { withoutAnswers } from '../../../cli/labs/withhold-answers.ts'
import { hintsElementId, serializeHints } from '../../../course/labs/text/page-hints.ts'

const code = '```\nsecret()\n```'
const tasks = `## a\n### Hint\nfirst\n### Answer\nsecret\n## b\n### Hint\n${code}\n### Hint\nsecond\n`
const hints = ['first </script>', 'second', code, 'secret'].map((text) => ({
  text,
  isAnswer: text === 'secret',
  edits: [],
}))

test.each([
  ['labs/a/tasks.md', tasks],
  ['labs/utf-16/tasks.md', Buffer.from(`\uFEFF${tasks.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['labs/a/manifest.json', JSON.stringify({ tasks: [{ hints: ['first', code, 'second'] }] })],
  ['sdk/starters/a/text.yaml', 'phrases: [first]\nhints: { a/1: second, a/answer: secret }'],
  [
    'stage/dist/practice/index.html',
    `<script type="application/json" id="${hintsElementId}">${serializeHints([{ lab: 'a', task: 'b', hints }])}</script>`,
  ],
])('%s loses its answers and keeps its other hints', (path, content) => {
  expect(String(withoutAnswers(path, content)).match(/first|second|secret/g)).toEqual(['first', 'second'])
})

test("a practice page whose hints can't be found isn't published", () => {
  expect(() => withoutAnswers('practice/index.html', 'secret')).toThrow("Couldn't find the hints")
})
