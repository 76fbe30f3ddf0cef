import { describeDialFailure, multiaddrOf, planDial } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'

test.each([
  ['/tcp/4001', 'missing host'],
  ['/ip4/1.2.3.4', 'missing tcp or udp'],
  ['/ip4/1.2.3.4/udp/4001', 'invalid transport'],
  ['/ip4/1.2.3.4/tcp/4001/quic-v1', 'invalid transport'],
  ['/ip4/1.2.3.4/tcp/443/tls', 'invalid transport'],
  ['/ip4/1.2.3.4/tcp/4001/p2p-circuit', 'missing relay target'],
  ['/ip4/1.2.3.4/tcp/4001/p2p/a/p2p/b', 'unexpected p2p'],
])('describes the failure to dial %s as "%s"', (address, description) => {
  expect(describeDialFailure(planDial(multiaddrOf(address)) as string)).toBe(description)
})

test('returns a custom reason from lab code unchanged', () => {
  expect(describeDialFailure('my own reason')).toBe('my own reason')
})
