/** Tests the data that the onion routing and handshake views derive from a recording. */
import type { HandshakeHistory, OnionHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { record } from '../../../recording/record.ts'
import { journeyAt, packetAt } from '../../../slides/12-privacy/views/onion-path.ts'
import { flightsOf } from '../../../slides/15-futures/views/flights.ts'

test('a packet loses one layer of encryption at each relay, and its response gains one', () => {
  const history = record({ scenario: 'onion', seed: 3, parameters: { clients: 1 } }).history as unknown as OnionHistory
  const journey = journeyAt(history, 0, 5000)!
  const { answered, legs } = journey
  // The cell starts with three encryption layers, has none at the destination site, and has three again on the last hop
  // of the response.
  const layers = legs.map(({ sent }) => packetAt(journey, sent)!)
  expect(layers.map((packet) => packet.layers)).toEqual([3, 2, 1, 0, 0, 1, 2, 3])
  expect(layers.map((packet) => packet.at)).toEqual([0, 1, 2, 3, 4, 3, 2, 1])
  expect(packetAt(journey, answered!)).toBeUndefined()
})

test('flightsOf() groups the packets that a server sends at the same time', () => {
  const history = record({ scenario: 'handshake', seed: 1 }).history as unknown as HandshakeHistory
  const { answerBytes } = history.clients[1]!
  const answer = flightsOf(history).filter(({ from, bytes }) => from === 3 && bytes > 0)
  expect(answer.map(({ packets, bytes }) => [packets, bytes])).toEqual([
    [10, history.windowBytes],
    [1, answerBytes - history.windowBytes],
  ])
})
