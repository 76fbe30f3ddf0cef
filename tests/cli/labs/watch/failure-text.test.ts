import { expect, test } from 'vitest'
import { figureLines } from '../../../../cli/labs/watch/failure-text.ts'
import { heightOf } from '../../../../cli/labs/watch/terminal-text.ts'
import { sampleFigures } from '../../../course/failures/figures.ts'
import { terminal } from '../../support/terminal.ts'

const { out } = terminal({ isTTY: true })
const figures = sampleFigures()
const draw = (figure, maxLines?: number): string[] => figureLines({ figure }, out, maxLines)

test.each(Object.values(sampleFigures('\u001b[2J long '.repeat(30))))(
  'a figure of kind $kind fits the width and has no control characters',
  (figure) => {
    for (const columns of [50, 80]) {
      const lines = figureLines({ figure }, terminal({ isTTY: true, columns }).out)
      expect(heightOf(lines, columns)).toBe(lines.length)
      expect(lines.join('')).not.toContain('\u001b')
    }
  },
)

test('a sequence that is too tall keeps the earlier change and the fault', () => {
  expect(draw(figures.sequence, 4)).toEqual([
    '          node 0               node 2               node 1',
    '          down                                      never dialed',
    '   1000 ms  ┊                    ■ removes x          │',
    '   9000 ms  ┊                    ◷ retry is due ✗ too late',
  ])
})

test('a level shrinks to fit, and points at the wrong event', () => {
  const [, plot, admitted, rejected, pointer] = draw(figures.level, 5)
  expect(plot).toMatch(/8 █+▇+▆+▅+▄+▃+▂+▁+ +burst: 8$/)
  expect(rejected).toMatch(/rejected +none$/)
  expect([admitted.indexOf('✗'), pointer.indexOf('^')]).toEqual([55, 55])
})

test('wrong and missing slots can be told apart without color', () => {
  expect(draw(figures.slots).slice(1)).toEqual([
    '  before  [node 4] [empty] +2 more',
    '  after   [✗ x] (missing: node 4) ✗ evicted',
  ])
})

test('a ranking that is too tall keeps the chosen and the wrong rows, and counts the others', () => {
  expect(
    draw(figures.ranking, 5)
      .join('\n')
      .match(/node \d|\+2 more/g),
  ).toEqual(['node 3', 'node 8', '+2 more'])
})

test('carets point at the part of a result that differs', () => {
  expect(draw(figures.calls).slice(-2)).toEqual(['    yours     [1, x, 3]', '                  ^'])
})
