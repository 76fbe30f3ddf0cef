import { compileFunction } from 'node:vm'
import { expect, test } from 'vitest'
import { loopListenerName } from '../../../../compiler/labs/loop-listener.ts'
import { reportLoops } from '../../../../compiler/labs/report-loops.ts'
import { LoopWatch } from '../../../../ui/labs/code/loop-watch.ts'

test.each([
  ['the outer loop', 2000, 300, 1],
  ['the inner loop', 2, 50_000, 2],
  ['no loop in a quick call', 2, 300, undefined],
])('suspects %s', (_, outer, inner, expected) => {
  const script = reportLoops(`for (let i = 0; i < ${outer}; i++)\n  for (let j = 0; j < ${inner}; j++);`)
  const suspects: number[] = []
  let now = 0
  const watch = new LoopWatch(
    () => now,
    ({ line }) => suspects.push(line),
  )
  compileFunction(script, [loopListenerName]).call(undefined, (line: number, iterations: number) => {
    now += 10
    watch.onLoop({ file: 'lab.ts', line }, iterations)
  })
  expect(suspects.at(-1)).toBe(expected)
})
