/** Tests birthday-paradox hole punching, in which one host opens many ports and the other host probes for them. */
import { BirthdayOpener, BirthdayProber } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { natKinds, natRun } from '../../../support/nat-traversal.ts'

const hard = 0
const easy = 1
const token = 7
const hardOutside = { ip: '198.18.0.1', port: 4001 } as const
const easyOutside = { ip: '198.18.0.2', port: 4001 } as const

/** @param guesses the ports for the probing peer to try, in order, instead of random ones */
function punch(options: { ports?: number; probes?: number; token?: number; guesses?: readonly number[] } = {}) {
  const { ports = 4, probes = 8, guesses } = options
  const run = natRun({
    sites: [{ nat: 0 }, { nat: 1 }],
    nats: [
      { ...natKinds.symmetric, ip: hardOutside.ip, ports: 'random' },
      { ...natKinds['port-restricted cone'], ip: easyOutside.ip },
    ],
    protocol: (internet) => (host, node) => {
      if (node === hard) {
        return new BirthdayOpener(host, { token, ports, peer: internet.intern(easyOutside) })
      }
      let sent = 0
      const addressAt = (port: number) => internet.intern({ ip: hardOutside.ip, port: guesses?.[sent++] ?? port })
      return new BirthdayProber(host, {
        token: options.token ?? token,
        probes,
        addressAt,
        startAt: 100,
        patience: 500,
      })
    },
  })
  return run
}

const openPorts = (run: ReturnType<typeof punch>): number[] => run.internet.mappings(hard, 50).map(({ port }) => port)

test('the peers connect when a probe hits an open port', () => {
  const dryRun = punch()
  dryRun.simulation.runUntil(50)
  const [first, second] = openPorts(dryRun)
  const run = punch({ guesses: [first! - 1, second!] })
  run.simulation.run()
  expect(run.reportsOf(easy, 'connected').map(({ detail }) => detail['probes'])).toEqual([2])
  expect(run.reportsOf(hard, 'found').length).toBe(1)
  // The prober stops once it's connected.
  expect(run.sent.filter(({ message }) => message.type === 'birthday-probe').length).toBeLessThan(8)
})

test('the probing peer gives up after its last probe, and resumes when it receives a "probe-more" command', () => {
  const run = punch({ guesses: Array.from({ length: 20 }, () => 1) })
  run.simulation.run()
  expect(run.reportsOf(easy, 'gave-up').map(({ detail }) => detail['probes'])).toEqual([8])
  run.simulation.command(easy, { type: 'probe-more', probes: 3 })
  run.simulation.run()
  expect(run.reportsOf(easy, 'gave-up').map(({ detail }) => detail['probes'])).toEqual([8, 11])
})

test('the peer that opened the ports ignores a probe with the wrong token', () => {
  const dryRun = punch()
  dryRun.simulation.runUntil(50)
  const run = punch({ token: 8, guesses: openPorts(dryRun) })
  run.simulation.run()
  expect(run.reportsOf(hard, 'stray-probe').length).toBe(4)
  expect(run.reportsOf(hard, 'found')).toEqual([])
  expect(run.reportsOf(easy, 'connected')).toEqual([])
})
