import type { Figure } from '@peerlab/engine/judging'

/** One figure of each kind. `text` goes wherever a student's value can end up. */
export function sampleFigures(text = 'x') {
  return {
    sequence: {
      kind: 'sequence',
      nodes: [
        { node: 0, label: 'node 0', downtime: [{ from: 0 }] },
        { node: 2, label: 'node 2' },
        { node: 1, label: 'node 1', neglected: 'never dialed' },
      ],
      events: [
        { time: 1000, node: 2, kind: 'timer', label: '', change: `removes ${text}`, skipped: 0 },
        { time: 2000, node: 2, kind: 'timer', label: 'timer "beat"', skipped: 0 },
      ],
      messages: [{ from: 2, to: 0, label: text, sentAt: 1, status: 'lost' }],
      timers: [{ node: 2, label: 'retry', setAt: 1, dueTime: 9000, fault: 'too late' }],
    },
    level: {
      kind: 'level',
      name: 'Tokens',
      points: [
        { time: 1000, value: 8 },
        { time: 2000, value: 0 },
      ],
      thresholds: [{ value: 8, label: 'burst' }],
      tracks: [
        { label: 'admitted', times: [1000, 2000] },
        { label: 'rejected', times: [] },
      ],
      fault: { time: 2000, value: 0, label: text },
    },
    slots: {
      kind: 'slots',
      name: 'Bucket 3',
      rows: [
        { label: 'before', slots: [{ label: 'node 4' }, { isEmpty: true }], omitted: 2 },
        {
          label: 'after',
          slots: [
            { label: text, emphasis: 'wrong' },
            { label: 'node 4', emphasis: 'missing' },
          ],
          fault: 'evicted',
        },
      ],
    },
    ranking: {
      kind: 'ranking',
      name: 'Pieces',
      rows: [
        { label: 'node 3', value: 4, choice: 'unchoked' },
        { label: 'node 4', value: 3 },
        { label: 'node 5', value: 2 },
        { label: 'node 8', value: 1, fault: text },
      ],
      cutoff: { count: 1, label: 'best' },
    },
    bytes: {
      kind: 'bytes',
      name: 'Cell',
      rows: [
        {
          label: 'yours',
          fields: [
            { label: 'key', length: 32 },
            { label: 'nonce', length: 12, content: text, emphasis: 'wrong' },
          ],
        },
      ],
    },
    measurement: { kind: 'measurement', name: text, value: 5.001, limit: 5, bound: 'max' },
    calls: { kind: 'calls', calls: [{ call: 'f()', expected: '[1, 2, 3]', actual: `[1, ${text}, 3]`, passed: false }] },
  } satisfies Record<Figure['kind'], Figure>
}
