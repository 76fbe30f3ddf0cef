import { expect, test } from 'vitest'
import { taskPlace } from '../../../course/labs/task-place.ts'

function placeIn(lines: readonly string[], opens: readonly string[] = [], other = '') {
  const tasks = [{ id: 'relay', title: '', points: 0, tier: 'core' as const, hints: [], opens }]
  return taskPlace({ files: ['a.ts', 'b.ts'], exports: ['Node'], tasks }, 'relay', {
    'a.ts': lines.join('\n'),
    'b.ts': other,
  })
}

test('opens at the marker in the method, and skips a signature and a call with the same name', () => {
  const lines = [
    'interface A {',
    '  send(): void',
    '}',
    'send()',
    'class Node {',
    '  // TODO',
    '  send(',
    '    to,',
    '  ) {',
    '    // TODO',
    '  }',
    '}',
  ]
  expect(placeIn(lines, ['send'])).toEqual({ file: 'a.ts', line: 10, ranges: [{ from: 7, to: 11 }] })
})

test.each(['  onMessage(from) {', '    fn on_message(&mut self) {', 'func (n *Node) OnMessage(from Address) {'])(
  'finds onMessage in the unfinished code %j',
  (line) => expect(placeIn(['', line], ['onMessage']).line).toBe(2),
)

test('a qualified name skips the method of an earlier class', () => {
  expect(placeIn(['class A {', '  run() {}', '}', 'class B {', '  run() {}', '}'], ['B.run']).line).toBe(5)
})

test('opens the file that has the declaration', () => {
  expect(placeIn(['// TODO'], ['merge'], '\nexport const merge = () => []')).toMatchObject({ file: 'b.ts', line: 2 })
})

test.each([
  ["the task's marker", ['', '// TODO (join)', '// TODO (relay)'], 3],
  ['the first marker', ['class Node {', '// TODO', '// TODO'], 2],
  ['the export', ['', 'export class Node {}'], 2, true],
  ['the first line', [], 1, true],
])('falls back to %s if the method is gone', (_, lines, line, isFallback?: boolean) => {
  expect(placeIn(lines, ['renamed'])).toEqual({ file: 'a.ts', line, ranges: [], isFallback })
})
