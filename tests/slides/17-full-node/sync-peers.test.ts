import { expect, test } from 'vitest'
import { idleTime, listActivities } from '../../../slides/17-full-node/views/sync-peers.ts'

const requests = [
  { sentAt: 100, reply: { kind: 'best', time: 400, count: 8 } },
  { sentAt: 200, reply: { kind: 'best', time: 300, count: 0 } },
  { sentAt: 600, reply: { kind: 'busy', time: 700, count: 0, retryMs: 250 } },
]

test('a peer is idle only while it has no open request and no rate limit to wait for', () => {
  expect(idleTime(listActivities(requests, 1000), 1000)).toBe(350)
})

test('a request counts as unserved if its reply is empty or still on its way', () => {
  expect(listActivities(requests, 350)).toEqual([
    { kind: 'unserved', from: 100, to: 350 },
    { kind: 'unserved', from: 200, to: 300 },
  ])
})
