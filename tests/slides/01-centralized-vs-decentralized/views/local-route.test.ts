import { expect, test } from 'vitest'
import { fates } from '../../../../recording/recording.ts'
import { findLocalRoute } from '../../../../slides/01-centralized-vs-decentralized/views/local-route.ts'

const packets = {
  from: [0, 0, 0, 0, 1],
  to: [4, 3, 1, 2, 3],
  arrival: [900, 5, 200, 10, 400],
  fate: [fates.delivered, fates.lost, fates.delivered, fates.delivered, fates.delivered],
}

test('follows delivered packets to the local peer with the median latency', () => {
  expect(findLocalRoute({ packets, regions: ['Europe', 'Japan', 'Europe', 'Europe', 'Europe'] })).toEqual([
    { region: 'Europe', arrivalMs: 0 },
    { region: 'Japan', arrivalMs: 200 },
    { region: 'Europe', arrivalMs: 400 },
  ])
})

test('finds no route when the sender is alone in its region', () => {
  expect(findLocalRoute({ packets, regions: ['Europe', 'Japan', 'Japan', 'Japan', 'Japan'] })).toEqual([])
})
