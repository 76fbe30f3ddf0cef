/** The picture of an address: where each component stands, and under which one a dial dies. */
import { Run } from '@peerlab/engine'
import type { DialerLook } from '@peerlab/engine/scenarios'
import { describe, expect, test } from 'vitest'
import { columnsOf, deadAt } from '../../../../slides/06-libp2p/views/address-parts.ts'
import { watchedNodes } from '../../../../recording/inspections.ts'

function dialersOf(parameters: Record<string, string | boolean> = {}): readonly DialerLook[] {
  const run = new Run({ scenario: 'multiaddr', seed: 7, parameters })
  run.finish()
  return watchedNodes(run.scenario).map((node) => run.world.inspect(node) as DialerLook)
}

/** The component under which a dialer's dial of an address died; undefined for one that lives. */
function deathOf(dialers: readonly DialerLook[], name: string, address: number): string | undefined {
  const dial = dialers.find((dialer) => dialer.name === name)!.dials.find((each) => each.address === address)!
  return dial.connected ? undefined : dial.parts[deadAt(dial)]!.protocol
}

describe('a dial dies', () => {
  const whole = dialersOf()

  test.each([
    ['browser', 0, 'tcp'],
    ['browser', 1, 'quic-v1'],
    ['server without DNS', 2, 'dns4'],
    ['sensor', 3, 'ws'],
    ['server', 4, 'tcp'],
    ['server where UDP is blocked', 1, 'udp'],
    ['sensor', 6, 'p2p-circuit'],
    ['server', 0, undefined],
  ])('of the %s to address %i under %s', (name, address, protocol) => {
    expect(deathOf(whole, name, address)).toBe(protocol)
  })

  test('under the component that is missing', () => {
    for (const without of ['ip4', 'tcp', 'quic-v1', 'p2p-circuit']) {
      const dialers = dialersOf({ without })
      const broken = dialers[0]!.dials.filter(({ parts }) => parts.some(({ isGone }) => isGone))
      expect(broken.length).toBeGreaterThan(0)
      for (const { address } of broken) expect(deathOf(dialers, 'server', address)).toBe(without)
    }
  })

  test('under the peer id when somebody else answers', () => {
    expect(deathOf(dialersOf({ impostor: true }), 'server', 0)).toBe('p2p')
  })
})

test('the components of every address stand side by side and fit the picture', () => {
  for (const { parts } of dialersOf()[0]!.dials) {
    const columns = columnsOf(parts, 736, 8)
    expect(columns.at(-1)!.left + columns.at(-1)!.width).toBeLessThanOrEqual(736.001)
    for (const [i, { left }] of columns.entries()) {
      if (i > 0) expect(left).toBeCloseTo(columns[i - 1]!.left + columns[i - 1]!.width + 8, 6)
    }
  }
})
