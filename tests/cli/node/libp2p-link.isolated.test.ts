/**
 * A libp2p node still starts timers a second after it has stopped. In a shared process, they would land on the fake
 * clock of a later file's test, so this file has a process of its own.
 */
import { expect, onTestFinished, test } from 'vitest'
import { createDialer, listen, parseMultiaddr, shutDown } from '../../../cli/node/libp2p-link.ts'
import { Switch } from '../../../network/host/switch.ts'
import { decodeMessage } from '../../../network/wire/codec.ts'
import { keysOf } from '../support/network.ts'

async function startListener(port = '0') {
  const hub = new Switch({ now: () => 0, onLeave: () => {} })
  const listener = await listen(keysOf('Ada').secretKey, parseMultiaddr(port, '--listen'), hub.accept.bind(hub))
  onTestFinished(() => shutDown(listener))
  return listener.getMultiaddrs()[0]!
}

test.each([
  ['malformed', 10],
  ['oversized', 70_000],
])("tells a peer that it's dropped because its frame is %s", async (reason, length) => {
  const { dial, libp2p } = await createDialer(keysOf('Bo').secretKey, await startListener())
  onTestFinished(() => shutDown(libp2p))
  const { promise, resolve, reject } = Promise.withResolvers()
  const onFrame = (bytes: Uint8Array): void => {
    const frame = decodeMessage(bytes)
    if (frame.type === 'challenge') link.send(new Uint8Array(length))
    else resolve(frame)
  }
  const link = dial({ onFrame, onClose: reject, onViolation: reject })
  expect(await promise).toMatchObject({ type: 'drop', reason })
})

test('explains that the port is in use', async () => {
  const port = (await startListener()).getComponents()[1]!.value
  await expect(startListener(port)).rejects.toThrow('because the port is in use')
})

test('challenges twelve nodes that dial at once from one IP address', async () => {
  const address = await startListener()
  const dialers = await Promise.all(
    Array.from({ length: 12 }, (_, i) => createDialer(keysOf(`${i}`).secretKey, address)),
  )
  const frames = dialers.map(({ dial, libp2p }) => {
    onTestFinished(() => shutDown(libp2p))
    return new Promise<Uint8Array>((onFrame, reject) => dial({ onFrame, onClose: reject, onViolation: reject }))
  })
  for (const frame of await Promise.all(frames)) expect(decodeMessage(frame).type).toBe('challenge')
})

test.each([
  ['/ip6/::1/tcp/4001', ['--listen', '--connect']],
  ['/dns/localhost/tcp/4001', ['--connect']],
  ['/dns6/localhost/tcp/4001', ['--connect']],
  ['/ip4/127.0.0.1/tcp/4001/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA', ['--connect']],
  ['/ip4/127.0.0.1/tcp/4001/ws', []],
  ['/ip4/127.0.0.1/udp/4001', []],
])('accepts %s only for %j', (text, flags) => {
  for (const flag of flags) expect(parseMultiaddr(text, flag).toString()).toBe(text)
  for (const flag of ['--listen', '--connect'].filter((each) => !flags.includes(each)))
    expect(() => parseMultiaddr(text, flag)).toThrow(`for ${flag}`)
})

test.each([
  ['--listen', 'C:/Program Files/Git/ip4/127.0.0.1/tcp/4001', '/ip4/127.0.0.1/tcp/4001'],
  ['--connect', 'D:/msys64/dns/localhost/tcp/4001', '/dns/localhost/tcp/4001'],
  ['--connect', String.raw`C:\Git\ip6\0;0;0;0;0;0;0;1\tcp\4001`, '/ip6/::1/tcp/4001'],
] as const)('recovers the address for %s that Git Bash turned into %s', (flag, text, address) => {
  expect(parseMultiaddr(text, flag).bytes).toEqual(parseMultiaddr(address, flag).bytes)
})

test("tells the switch a node's IP address, delivers its frames in order, and reports that it hung up", async () => {
  const events: unknown[] = []
  const closed = Promise.withResolvers()
  const listener = await listen(keysOf('Ada').secretKey, parseMultiaddr('0', '--listen'), (inbound, source) => {
    events.push(source)
    for (const byte of [1, 2]) inbound.send(Uint8Array.of(byte))
    return { onFrame: ([byte]) => events.push(byte) === 3 && link.close(), onClose: closed.resolve }
  })
  onTestFinished(() => shutDown(listener))
  const { dial, libp2p } = await createDialer(keysOf('Bo').secretKey, listener.getMultiaddrs()[0]!)
  onTestFinished(() => shutDown(libp2p))
  const link = dial({ onFrame: (frame) => link.send(frame), onClose() {} })
  await closed.promise
  expect(events).toEqual(['127.0.0.1', 1, 2])
})
