import {
  act,
  each,
  inject,
  neverReported,
  reported,
  sent,
  stalledAt,
  violation,
  type Awaited,
} from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { describeFailure, drop, vote } from './sync-lab.ts'

const facts = { should: 'It should work', but: "it didn't" }

function waits(node: number, awaited: Awaited = { message: { type: 'body', block: 'm1' } }) {
  return {
    title: 'imports m1',
    check: (evidence) =>
      reported(evidence, 'imported', { node }).some(({ detail }) => detail.block === 'm1')
        ? undefined
        : violation('import', { ...facts, ...stalledAt(evidence, node, awaited) }),
  }
}

/** Node 1 can only get a block from node 0, and the second request or body on that link is the one for m1. */
const isolated = act(0, 'crash', { node: 2 })
const setsTimer = "this.host.setTimer('ask/' + block, 1000, block)"

const omissions = {
  'the awaited message arrives, and is ignored': [
    waits(1),
    { changes: [["'body' && !this.have.has(block)", "'body' && !this.have.size"]], actions: [isolated] },
  ],
  'the node hears of the item, and never asks': [
    waits(1),
    { changes: [['!this.asked.has(block)', "!this.asked.has('m0') && !this.have.has('m0')"]], actions: [isolated] },
  ],
  'a request is lost, and there is no timer': [
    waits(1),
    { changes: [[setsTimer, '']], actions: [isolated, drop(1, 0, 'request', 2)] },
  ],
  'a reply is lost, and the state for the retry is gone': [
    waits(1),
    {
      changes: [['this.asked.delete(block)', 'this.asked.clear()']],
      actions: [
        isolated,
        drop(0, 1, 'body', 2),
        act(0, 'delay-packet', { from: 0, to: 1, type: 'body', nth: 1, ms: 500 }),
      ],
    },
  ],
  "another item's handler cancels the timer": [
    waits(1),
    {
      changes: [
        ['this.asked.delete(block)', "this.host.cancelTimer('ask/m1')"],
        ['if (this.asked.has(block))', 'if (!this.have.has(block))'],
      ],
      actions: [
        isolated,
        drop(0, 1, 'body', 2),
        act(0, 'delay-packet', { from: 0, to: 1, type: 'body', nth: 1, ms: 500 }),
      ],
    },
  ],
  'a restart loses the request': [
    waits(1),
    { actions: [isolated, drop(1, 0, 'request', 2), act(600, 'crash', { node: 1 }), act(700, 'restart', { node: 1 })] },
  ],
  'a peer ignores every request': [
    waits(1),
    { changes: [["'request' && this.have.has(block)", "'request' && block === 'm0'"]], actions: [isolated] },
  ],
  'a peer answers only once, and that answer is lost': [
    waits(1),
    {
      changes: [["'request' && this.have.has(block)", "'request' && this.have.delete(block)"]],
      actions: [isolated, act(0, 'crash', { node: 5 }), drop(0, 1, 'body', 2)],
    },
  ],
  'a node two hops away keeps the item': [
    waits(3),
    {
      changes: [
        [
          'of Array.from(this.host.neighbors)',
          'of this.asked.size || this.relays ? [] : Array.from(this.host.neighbors)',
        ],
        ['this.asked.set(block, peer)', 'this.asked.set(block, peer); this.relays = true'],
      ],
    },
  ],
  "the sender is missing another node's vote": [waits(1), { code: vote, actions: [drop(0, 5, 'prepare', 2)] }],
  'the sender has every vote': [waits(1), { code: vote, changes: [['=== 2', '=== 3']] }],
  'the node later sends the same message the other way': [
    waits(1, { message: { type: 'body', block: 'm1' }, from: 0 }),
    { code: vote, actions: [drop(0, 1, 'body', 2), inject(900, 1, 0, { type: 'body', block: 'm1' })] },
  ],
  'the sender only ever sent other items': [
    waits(1, { message: { type: 'body', block: 'm1' }, from: 0 }),
    {
      code: vote,
      changes: [
        ['block: id', "block: 'm0'"],
        ['onCommand({ id }) {', "onCommand({ id }) { if (id === 'm0')"],
      ],
    },
  ],
}

test('an omission is drawn where the trail of its item ends', async () => {
  let text = ''
  for (const [title, [property, options]] of Object.entries(omissions))
    text += `# ${title}\n${await describeFailure(property, options)}\n\n`
  await expect(text).toMatchFileSnapshot('snapshots/omissions.txt')
})

test('each() marks the packet that it selected, after the earlier copy', async () => {
  const asksOnce = each(
    'asks once',
    (evidence) => sent(evidence, 'request', { node: 1 }).slice(3),
    () => violation('once', facts),
  )
  const changes = [['this.asked.delete(block)', '']]
  expect(await describeFailure(asksOnce, { changes, actions: [isolated] })).toMatchInlineSnapshot(`
    "At 341 ms, \`onMessage\` added block m1 to \`have\`.
    At 267 ms, node 1: gets announce from node 0; sends request (block m1) to node 0.
    At 307 ms, node 0: receives request from node 1; sends body (block m1) to node 1.
    At 341 ms, node 1: receives body from node 0; reports imported (block m1); adds block m1 to have; sends announce (block m1) to node 0.
    At 1267 ms, node 1: timer "ask/m1"; sends request (block m1) to node 0 (wrong message).
    > this.host.send(peer, { type: 'request', block })"
  `)
})

test('neverReported() draws the first report next to its repeat', async () => {
  const importsOnce = neverReported('imports once', 'imported', ({ node, time }) => node === 1 && time > 1000)
  const changes = [
    ['this.asked.delete(block)', ''],
    ["'body' && !this.have.has(block)", "'body'"],
  ]
  expect(await describeFailure(importsOnce, { changes, actions: [isolated] })).toMatchInlineSnapshot(`
    "The rule is that imports once.
    At 207 ms, \`onMessage\` added block m0 to \`have\`, which still had it at the failure.
    At 172 ms, node 0: sends body (block m0) to node 1.
    At 207 ms, node 1: receives body from node 0; reports imported (block m0); adds block m0 to have; sends announce (block m0) to node 0.
    At 1176 ms, node 0: sends body (block m0) to node 1.
    At 1236 ms, node 1: receives body from node 0; reports imported (block m0) (reported again).
    > this.host.report('imported', { block })"
  `)
})

test('a violation without a place gets no figure, no state, and no line', async () => {
  expect(await describeFailure({ title: 'works', check: () => violation('works', facts) }, {})).toBe('')
})

test('stalledAt() rejects an address in place of an index', async () => {
  await expect(describeFailure(waits(123_456_789), {})).rejects.toThrow(
    "stalledAt takes a node's index, from 0 to 5, but got 123456789; use nodeAt to convert an address",
  )
})
