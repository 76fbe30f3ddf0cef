import { expect, test } from 'vitest'
import { layOutNetwork } from '../../../../slides/07-nat/figures/nat-layout.ts'
import { lessons } from '../../../../slides/07-nat/figures/nat-lessons.ts'
import { NatNetwork, type Move, type NatType } from '../../../../slides/07-nat/figures/nat-network.ts'
import { PortSearch } from '../../../../slides/07-nat/figures/port-search.ts'
import { getsThrough } from '../../../../slides/07-nat/figures/punch-timing.ts'

const toBob: Move = { from: 'Alice', to: 'Bob' }
const toAlice: Move = { from: 'Bob', to: 'Alice' }

function play(lesson: keyof typeof lessons, moves: readonly Move[], Alice: NatType = 'port-restricted'): NatNetwork {
  const { types, timeout, opening } = lessons[lesson]
  return new NatNetwork({ ...types, Alice }, timeout).replay([...opening, ...moves])
}

test('the server reaches Alice only until her mapping expires', () => {
  const network = play('mapping', lessons.mapping.buttons)
  expect(network.status).toMatch(/^Delivered/)
  expect(network.isIdle).toBe(false)
  network.advance(20_000)
  expect(network.replay(lessons.mapping.opening).status).toContain('has no mapping')
})

test.each([
  ['full cone', [4001, 4001, 5000]],
  ['restricted', [4001, 5000]],
  ['port-restricted', [4001]],
  ['symmetric', []],
] as const)('a %s NAT accepts Bob’s packets from ports %j', (type, ports) => {
  const { delivered } = play('filtering', lessons.filtering.buttons, type)
  expect(delivered.filter(({ from }) => from === 'Bob').map(({ fromPort }) => fromPort)).toEqual(ports)
})

test.each([
  ['fails if Bob only waits', 'punching', [toBob, toBob], 'port-restricted', false],
  ['works once Bob has sent', 'punching', [toAlice, toBob], 'port-restricted', true],
  ['fails behind a symmetric NAT', 'symmetric', [toAlice, toBob], 'port-restricted', false],
  ['works if Alice’s NAT ignores his port', 'symmetric', [toAlice, toBob], 'restricted', true],
  ['works through the relay', 'symmetric', [{ from: 'Alice', to: 'server', relayTo: 'Bob' }], 'port-restricted', true],
] as const)('reaching Bob %s', (_, lesson, moves, type, isReached) => {
  expect(play(lesson, moves, type).delivered.some(lessons[lesson].meetsGoal)).toBe(isReached)
})

test('a dial can be early by less than the direct latency', () => {
  expect(getsThrough(275, 300)).toBe(true)
  expect(getsThrough(265, 300)).toBe(false)
})

test('a port search stops at the first open port', () => {
  const search = new PortSearch(256, 1)
  for (let i = 0; i < 3000; i++) search.probe()
  expect([...search.probed].filter((port) => search.open.has(port))).toEqual([search.latest])
})

test('two packets that are dropped at the same spot share a label', () => {
  const { buttons } = lessons.filtering
  expect(layOutNetwork(play('filtering', buttons, 'symmetric'), buttons, true).drops).toHaveLength(1)
})

test.each(Object.entries(lessons))('in %s, a drop’s label stays in the picture when two packets cross', (_, lesson) => {
  const { types, timeout, opening, buttons } = lesson
  const pairs = buttons.flatMap((first) => buttons.map((second) => [first, second]))
  for (const moves of pairs) {
    const network = new NatNetwork(types, timeout).replay(opening)
    for (const move of moves) network.send(move)
    network.advance(2000)
    for (const isNarrow of [false, true]) {
      const { drops, picture } = layOutNetwork(network, buttons, isNarrow)
      expect(drops.filter(({ label }) => label.x > picture.width || label.y > picture.height)).toEqual([])
    }
  }
})
