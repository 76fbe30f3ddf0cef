/** What the pictures of onion routing and of a handshake compute from a recording. */
import type { HandshakeHistory, OnionHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { record } from '../../../recording/record.ts'
import { journeyAt, packetAt, postsAt } from '../../../slides/12-privacy/views/onion-path.ts'
import { flightsOf } from '../../../slides/15-futures/views/flights.ts'

test('a relay knows its neighbors on the path, and only the last one the question', () => {
  const history = record({ scenario: 'onion', seed: 3, parameters: { clients: 1 } }).history as unknown as OnionHistory
  const journey = journeyAt(history, 0, 5000)!
  const { client, relays, site, text, asked, answered, legs } = journey
  const way = [client, ...relays, site]
  const last = postsAt(journey, answered!)
  expect(last.map(({ node }) => node)).toEqual(way)
  expect(last.map(({ from }) => from)).toEqual([null, ...way.slice(0, -1)])
  expect(last.map(({ to }) => to)).toEqual([...way.slice(1), null])
  expect(last.map(({ reads }) => reads)).toEqual([text, null, null, text, text])
  const reached = postsAt(journey, asked).filter(({ hasCome }) => hasCome)
  expect(
    reached.map(({ node }) => node),
    'nodes that the request has reached',
  ).toEqual([client])
  // Three layers at first, none at the site, three again on the last way back.
  const layers = legs.map(({ sent }) => packetAt(journey, sent)!)
  expect(layers.map((packet) => packet.layers)).toEqual([3, 2, 1, 0, 0, 1, 2, 3])
  expect(layers.map((packet) => packet.at)).toEqual([0, 1, 2, 3, 4, 3, 2, 1])
  expect(packetAt(journey, answered!)).toBeUndefined()
})

test('what a server sends at once is one flight', () => {
  const history = record({ scenario: 'handshake', seed: 1 }).history as unknown as HandshakeHistory
  const { answerBytes } = history.clients[1]!
  const answer = flightsOf(history).filter(({ from, bytes }) => from === 3 && bytes > 0)
  expect(answer.map(({ packets, bytes }) => [packets, bytes])).toEqual([
    [10, history.windowBytes],
    [1, answerBytes - history.windowBytes],
  ])
})
