/** A man in the middle of encrypted channels: what he reads, who notices him, and what he cannot do. */
import { hexToBytes } from '@noble/hashes/utils.js'
import { deriveStream, drawKeyPair, Simulation, star, type Message } from '@peerlab/engine'
import { peerIdOf, SecureChannel } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, statesOf } from '../../support/scenario-runs.ts'

interface Seen {
  readonly ends: readonly { readonly node: number; readonly code: string; readonly peerId: string }[]
  readonly sentences: readonly {
    readonly node: number
    readonly text: string
    readonly sent: string
    readonly read: string | null
    readonly passed: string | null
    readonly heard: string | null
  }[]
}

const seen = (parameters: Parameters<typeof finished>[2], actions: Parameters<typeof finished>[3] = []): Seen =>
  finished('impostor', 3, { pairs: 1, ...parameters }, actions).world.history!() as unknown as Seen

test('without a check both ends see an encrypted channel, and the router reads every sentence', () => {
  const run = finished('impostor', 3)
  expect(run.world.measures()).toMatchObject({ read: 1, encrypted: 1, noticed: 0 })
  expect(new Set(statesOf(run))).toEqual(new Set(['router', 'tapped']))
  const { ends, sentences } = seen({})
  expect(ends[0]!.code).not.toBe(ends[1]!.code)
  expect(ends[0]!.peerId).toBe(ends[1]!.peerId) // of the impostor
  for (const { text, sent, read, passed, heard } of sentences.filter((each) => each.heard !== null)) {
    expect(read).toEqual(text)
    expect(heard).toEqual(text)
    expect(sent.length / 2).toBe(text.length + 16)
    expect(passed).not.toBe(sent)
  }
})

test('it can put its own words into the mouth of the other', () => {
  const { sentences } = seen({}, [act(2500, 'alter', { node: 2 })])
  expect(sentences.filter(({ text, heard }) => heard !== null && heard !== text)).toHaveLength(1)
})

test('who only listens reads nothing, and passes on what it gets', () => {
  const run = finished('impostor', 3, { router: 'listens' })
  expect(run.world.measures()).toMatchObject({ read: 0, encrypted: 1 })
  const { ends, sentences } = seen({ router: 'listens' })
  expect(ends[0]!.code).toBe(ends[1]!.code)
  for (const { sent, passed, read } of sentences) {
    expect(passed ?? sent).toEqual(sent)
    expect(read).toBeNull()
  }
})

describe.each(['known-key', 'peer-id', 'code'])('whoever checks the %s', (check) => {
  test('notices the impostor, and talks on where there is none', () => {
    const run = finished('impostor', 3, { check })
    expect(run.world.measures()).toMatchObject({ encrypted: 0, noticed: 10 })
    // Codes are compared in a channel that is open already.
    expect(measured(run, 'read')).toBe(check === 'code' ? 1 : 0)
    const alone = finished('impostor', 3, { check, router: 'listens' })
    expect(alone.world.measures()).toMatchObject({ read: 0, encrypted: 1, noticed: 0 })
  })
})

test('a stranger neither ends nor takes over a channel, and what is replayed is heard once', () => {
  const reports: string[] = []
  let sealed: Message | undefined
  const simulation = new Simulation({
    seed: 1,
    topology: star(3),
    protocol: (host, node) => new SecureChannel(host, { identity: drawKeyPair(deriveStream(1, 'identity', node)) }),
  })
  simulation.observe({
    onReport: (_time, node, event) => void (node === 0 && reports.push(event)),
    onSend: (_time, _from, _to, message) => void (message.type === 'sealed' && (sealed = message)),
  })
  const order = (node: number, command: Message): void => {
    simulation.command(node, command)
    simulation.run()
  }
  order(1, { type: 'dial' })
  order(2, { type: 'dial' })
  order(1, { type: 'say', text: 'hello' } as Message)
  simulation.inject(1, 0, sealed!)
  simulation.run()
  expect(reports).toEqual(['encrypted', 'heard', 'replayed'])
})

test('a PeerId is that of libp2p', () => {
  const key = hexToBytes('ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c')
  expect(peerIdOf(key)).toBe('12D3KooWRawPbxPtP1eZaJpumGnyWX2DcUyd3RQnydr3eAto4Az7')
})
