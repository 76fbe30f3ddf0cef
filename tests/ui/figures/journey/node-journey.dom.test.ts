import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import NodeJourney from '../../../../ui/figures/journey/NodeJourney.vue'

test.each([
  ['start', []],
  ['discovery', ['how?']],
  ['partitions', ['bootnodes', 'gossip', 'how?']],
  ['end', ['bootnodes', 'gossip', 'one full copy', 'anchors', 'libp2p', 'hole punching', 'per-peer limits']],
])('at the stage "%s", names only the solutions that the audience has seen', (stage, expected) => {
  const solutions = mount(NodeJourney, { props: { stage } }).findAll('.job .bold-text')
  expect(solutions.map((solution) => solution.text())).toEqual(expected)
})

test.each([
  ['discovery', 0],
  ['gossip', 3],
  ['nat', 3],
  ['dos', 4],
])('at the stage "%s", your node has %i connections', (stage, count) => {
  expect(mount(NodeJourney, { props: { stage } }).findAll('.connection')).toHaveLength(count)
})
