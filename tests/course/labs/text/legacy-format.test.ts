import { expect, test } from 'vitest'
import { labText } from '../../../../course/labs/lab-text.ts'

const tasks = ['send', 'stop', 'extra'].map((id) => ({
  id,
  title: `Title of ${id}`,
  points: 5,
  tier: 'core' as const,
  hints: [],
}))
const readme = `# A lab

## Why

It matters.

## Start

Open the file.

## Core

- **\`send\`: say hello.** Call \`host.send\` with
  a [greeting](#whats-sent).

  Do it once.

## What's sent

One byte.

| task | points | requirement |
|---|---|---|
| \`send\` | 5 | at most 2 packets |
| \`stop\` | 5 | The node goes idle. |

## See it run

Try it.
`

const read = (text: string) => labText({ readme: text }, { id: 'a', tasks }, 'terminal')

test('a task gets its list item, its row, and the section it links to', () => {
  expect(read(readme).tasks[0]).toEqual({
    hints: [],
    id: 'send',
    text: 'Call `host.send` with\na greeting.\n\nDo it once.',
    requirement: 'At most 2 packets.',
    details: "## What's sent\n\nOne byte.",
    uses: ['host.send'],
  })
})

test('the intro and the outro share the sections that remain', () => {
  const { intro, outro } = read(readme)
  expect(intro).toBe("## Why\n\nIt matters.\n\n## What's sent\n\nOne byte.")
  expect(outro).toBe('## See it run\n\nTry it.')
})

test('a task without an item falls back to its row, and then to its title', () => {
  const [, stop, extra] = read(readme).tasks
  expect(stop!.text).toBe('The node goes idle.')
  expect(extra!.text).toBe('Title of extra.')
})

test('if no task has an item, each one gets all of the instructions as its details', () => {
  const text = read('# A lab\n## Why\nIt matters.\n## Start\nForward every post.')
  expect(text.tasks[1]!.details).toBe('## Start\n\nForward every post.')
})

test('hints come from the manifest, even beside an unrelated tasks.md', () => {
  const lab = { id: 'a', tasks: [{ ...tasks[0], hints: ['Think', '```\nsend()\n```'] }] }
  const [{ hints }] = labText({ readme, tasks: '## To do\n### Later' }, lab, 'terminal').tasks
  expect(hints).toMatchObject([{ text: 'Think', isAnswer: false }, { isAnswer: true }])
})
