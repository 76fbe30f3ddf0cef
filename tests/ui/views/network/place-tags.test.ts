import { expect, test } from 'vitest'
import { placeTags } from '../../../../ui/views/network/place-tags.ts'

/** Returns the side of node 0 that its tag is on. */
function sideOf(...nodes: readonly (readonly [x: number, y: number])[]): readonly number[] {
  const [x, y] = [0, 1].map((axis) => Float32Array.from(nodes, (node) => node[axis]!))
  const [tag] = placeTags(new Map([[0, 'AB']]), { x: x!, y: y!, radius: 10, width: 400, height: 300 })
  return [Math.sign(tag!.left + tag!.width / 2 - x![0]!), Math.sign(tag!.top + tag!.height / 2 - y![0]!)]
}

test('a name tag goes below its node unless it would hide another node or leave the view', () => {
  expect(sideOf([200, 100])).toEqual([0, 1])
  expect(sideOf([200, 100], [200, 125])).toEqual([0, -1])
  expect(sideOf([385, 100], [385, 125], [385, 75])).toEqual([-1, 0])
})

test('a name tag hides a node rather than a label, and keeps clear of a large node', () => {
  const places = { x: Float32Array.of(200, 200), y: Float32Array.of(100, 55), radius: 10, width: 400, height: 300 }
  const below = { left: 100, top: 85, width: 200, height: 100 }
  const [tag] = placeTags(new Map([[0, 'AB']]), { ...places, radiusOf: (node) => (node === 0 ? 30 : 80) }, [below])
  expect(tag).toEqual({ node: 0, text: 'AB', left: 181, top: 46, width: 38, height: 22 })
})
