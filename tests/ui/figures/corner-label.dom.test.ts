import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import CornerLabel from '../../../ui/figures/CornerLabel.vue'

const near = { x: 48, y: 140 }
const far = { x: 250, y: 36 }
const blocker = { x: 50, y: 90 }

test.each([
  ['goes to the nearest mark', [far, near], [], [48, 36, 48, 140]],
  ['skips a mark behind an obstacle', [far, near], [blocker], [48, 36, 250, 36]],
  ['follows the edge if every mark is blocked', [near], [blocker], [8, 36, 8, 140, 48, 140]],
  [
    'never goes back through the label',
    [{ x: 90, y: 20 }, near],
    [blocker, { x: 70, y: 28 }],
    [8, 36, 8, 140, 48, 140],
  ],
])('the line %s', (_, points, obstacles, expected) => {
  const box = { width: 600, height: 400 }
  const label = mount(CornerLabel, {
    props: { corner: 'top-left', tone: 'dead', text: 'down', box, points, obstacles },
  })
  expect(
    label
      .get('path')
      .attributes('d')
      .match(/[\d.]+/g)
      .map(Number),
  ).toEqual(expected)
})
