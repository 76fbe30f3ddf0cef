import { expect, test } from 'vitest'
import { drawSteps } from '../../../../engine/judging/diagram/sequence.ts'

test("a direct check shows the related steps, and uses the check's own mark", () => {
  const why = ['onStart()', 'save()', 'onStart()', 'a()', 'b()', 'c()', 'd()'].map((text, time) => ({
    node: 0,
    time,
    text,
  }))
  const { events } = drawSteps({
    kind: 'failed',
    property: '',
    expected: '',
    happened: '',
    why,
    focus: { mark: 'slot lost', related: [2, 5] },
  })
  expect(events).toMatchObject([
    { label: 'onStart()', time: 2 },
    { label: 'c()', skipped: 2 },
    { label: 'd()', fault: 'slot lost' },
  ])
})
