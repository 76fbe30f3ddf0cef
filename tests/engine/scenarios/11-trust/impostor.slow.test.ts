/** Tests a man-in-the-middle attack on encrypted channels, and the identity checks that detect it. */
import { hexToBytes } from '@noble/hashes/utils.js'
import { deriveStream, drawKeyPair, Simulation, star, type Message } from '@peerlab/engine'
import { peerIdOf, SecureChannel } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import type { ImpostorHistory } from '../../../../engine/scenarios/11-trust/impostor/world.ts'
import { act, finished, measured, statesOf } from '../../../support/scenario-runs.ts'
import { recordEvents } from '../../../support/reports.ts'

const historyOf = (
  parameters: Parameters<typeof finished>[2],
  actions: Parameters<typeof finished>[3] = [],
): ImpostorHistory =>
  finished('impostor', 3, { pairs: 1, ...parameters }, actions).world.history!() as unknown as ImpostorHistory

test('without an identity check, the router reads every message while both ends see an encrypted channel', () => {
  const run = finished('impostor', 3)
  expect(run.world.measures()).toMatchObject({ read: 1, encrypted: 1, noticed: 0 })
  expect(new Set(statesOf(run))).toEqual(new Set(['router', 'tapped']))
  const { ends, sentences } = historyOf({})
  expect(ends[0]!.code).not.toBe(ends[1]!.code)
  expect(ends[0]!.peerId).toBe(ends[1]!.peerId) // Both ends of the channel see the attacker's peer ID.
  for (const { text, sent, read, passed, heard } of sentences.filter((each) => each.heard !== null)) {
    expect(read).toEqual(text)
    expect(heard).toEqual(text)
    expect(sent.length / 2).toBe(text.length + 16)
    expect(passed).not.toBe(sent)
  }
})

test('an active attacker can replace the text of a message', () => {
  const { sentences } = historyOf({}, [act(2500, 'alter', { node: 2 })])
  expect(sentences.filter(({ text, heard }) => heard !== null && heard !== text)).toHaveLength(1)
})

test('a passive router forwards ciphertext unchanged and reads nothing', () => {
  const run = finished('impostor', 3, { router: 'listens' })
  expect(run.world.measures()).toMatchObject({ read: 0, encrypted: 1 })
  const { ends, sentences } = historyOf({ router: 'listens' })
  expect(ends[0]!.code).toBe(ends[1]!.code)
  for (const { sent, passed, read } of sentences) {
    expect(passed ?? sent).toEqual(sent)
    expect(read).toBeNull()
  }
})

describe.each(['known-key', 'peer-id', 'code'])('with check=%s', (check) => {
  test('the identity check detects an active attacker on every connection, but raises no alarm for a passive router', () => {
    const run = finished('impostor', 3, { check })
    expect(run.world.measures()).toMatchObject({ encrypted: 0, noticed: 10 })
    // Safety numbers are compared after the channel is open, so the early messages are exposed.
    expect(measured(run, 'read')).toBe(check === 'code' ? 1 : 0)
    const passive = finished('impostor', 3, { check, router: 'listens' })
    expect(passive.world.measures()).toMatchObject({ read: 0, encrypted: 1, noticed: 0 })
  })
})

test('a third node can’t close or hijack a channel, and a replayed message is delivered only once', () => {
  let sealed: Message | undefined
  const simulation = new Simulation({
    seed: 1,
    topology: star(3),
    protocol: (host, node) => new SecureChannel(host, { identity: drawKeyPair(deriveStream(1, 'identity', node)) }),
  })
  const reports = recordEvents(simulation, 0)
  simulation.observe({
    onSend: (_time, _from, _to, message) => void (message.type === 'sealed' && (sealed = message)),
  })
  const runCommand = (node: number, command: Message): void => {
    simulation.command(node, command)
    simulation.run()
  }
  runCommand(1, { type: 'dial' })
  runCommand(2, { type: 'dial' })
  runCommand(1, { type: 'say', text: 'hello' } as Message)
  simulation.inject(1, 0, sealed!)
  simulation.run()
  expect(reports).toEqual(['encrypted', 'heard', 'replayed'])
})

test('peerIdOf() produces the same peer ID as libp2p', () => {
  const key = hexToBytes('ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c')
  expect(peerIdOf(key)).toBe('12D3KooWRawPbxPtP1eZaJpumGnyWX2DcUyd3RQnydr3eAto4Az7')
})
