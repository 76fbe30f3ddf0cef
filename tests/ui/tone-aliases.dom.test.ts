import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { mount } from '@vue/test-utils'
import { describe, expect, test } from 'vitest'
import { ref } from 'vue'
import NodeRow from '../../slides/02-discovery/components/NodeRow.vue'
import { renderCaption } from '../../ui/demo/beats/beat-text.ts'
import FigureNode from '../../ui/figures/FigureNode.vue'
import { useStates } from '../../ui/player/use-overview.ts'
import { mark } from '../../ui/views/marks.ts'

const readStyles = (name: string): string =>
  readFileSync(join(import.meta.dirname, `../../ui/styles/${name}.css`), 'utf8')

describe.each([
  ['a', 'good'],
  ['b', 'bad'],
  ['c', 'second'],
  ['d', 'special'],
] as const)('the tone %s is an alias of %s', (letter, name) => {
  test('in the shape of a node', () => {
    const draw = (tone: string): string[] => [
      mount(FigureNode, { props: { x: 0, y: 0, tone } }).html(),
      mount(NodeRow, { props: { tones: [tone, 'idle'], books: [[tone]], width: 90, depth: 90 } }).html(),
      mark(tone, 0, 0, 5),
    ]
    expect(draw(letter)).toEqual(draw(name))
  })

  test('in a caption', () => {
    const { parts } = renderCaption(`[old](${letter}) [new](${name})`, () => '')
    expect(parts.filter(({ tone }) => tone)).toEqual([
      { text: 'old', tone: letter },
      { text: 'new', tone: name },
    ])
  })

  test('in CSS variables and classes', () => {
    expect(readStyles('palette')).toContain(`--tone-${name}: var(--tone-${letter});`)
    expect(readStyles('figures')).toContain(`.fill-${name},\n.figure .fill-${letter} {`)
    expect(readStyles('views')).toContain(`.of-${name},\n.view-figure .of-${letter} {`)
    expect(readStyles('formula')).toContain(`.term-${name},\n.term-${letter},`)
  })

  test('in the states that a view gets', () => {
    const scenario = ref({ states: [{ tone: letter }, { tone: name }] })
    const player = { scenario, readout: ref(0), recording: ref({ statesAt: () => [0, 1] }) }
    expect(useStates(player).value).toEqual([{ tone: name }, { tone: name }])
  })
})
