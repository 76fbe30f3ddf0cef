/** What a lab's code sees of addresses where the run's records and contacts name nodes by their numbers. */
import { Run, type Address, type Data, type Host, type Message } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { LabAddresses } from '../../../engine/scenarios/lab-addresses.ts'

const size = 50
const addresses = new LabAddresses(size, 7, ['writer', 'closest'])

/** What the code of a lab gets, and what the run gets of what the code says. */
function exchange(received: Message, said: (seen: Message) => { readonly to: Address; readonly message: Message }) {
  const sent: { readonly to: number; readonly message: Message }[] = []
  let seen: Message | undefined
  const host = { address: 3, neighbors: [4, 5], send: (to: Address, message: Message) => sent.push({ to, message }) }
  const node = addresses.protocolOn(host as unknown as Host, null, (own) => ({
    onMessage: (_from, message) => {
      seen = message
      const { to, message: answer } = said(message)
      own.send(to, answer)
    },
  }))
  node.onMessage(4 as Address, received)
  return { seen: seen as unknown as { readonly [name: string]: Data }, sent: sent[0]! }
}

const entry = (writer: unknown) => ({ type: 'x', time: 3, writer }) as unknown as Message
const writerOf = (message: Message) => (message as unknown as { readonly writer: number }).writer

test('a number in a field for addresses is a random address for the code, and comes back as the number', () => {
  const received = { type: 'x', time: 3, entries: [{ writer: 8 }], closest: [1, 2] } as unknown as Message
  const { seen, sent } = exchange(received, (message) => ({ to: 9 as Address, message }))
  expect(seen['time']).toBe(3)
  expect(Math.min(...(seen['closest'] as number[]))).toBeGreaterThan(size)
  expect(sent.message).toEqual(received)
})

test('the higher of two nodes has the higher address, and a number past the last node one that is higher still', () => {
  const seen = Array.from({ length: size + 5 }, (_, writer) =>
    writerOf(exchange(entry(writer), (message) => ({ to: 0 as Address, message })).seen as unknown as Message),
  )
  expect(new Set(seen).size).toBe(seen.length)
  expect(seen).toEqual([...seen].sort((a, b) => a - b))
})

test('an address that the code made up leads to no node', () => {
  const half = 2 ** 47
  for (let guess = 0; guess < size; guess++) {
    for (const to of [guess, half + guess] as Address[]) {
      const { sent } = exchange(entry(1), () => ({ to, message: entry(to) }))
      expect(sent.to).toBeGreaterThanOrEqual(size)
      expect(writerOf(sent.message)).toBeGreaterThanOrEqual(size)
    }
  }
})

test.each(['partition', 'kademlia'])('in %s the code of a lab sees no number of a node', (scenario) => {
  const seen: number[] = []
  const substitute = (host: Host) => ({
    onStart: () => void seen.push(host.address, ...Array.from(host.neighbors)),
    onMessage: () => undefined,
  })
  const parameters = scenario === 'partition' ? { records: 'register', duration: 10 } : { duration: 10 }
  new Run({ scenario, seed: 1, parameters }, { substitute }).finish()
  expect(Math.min(...seen)).toBeGreaterThan(10_000)
})
