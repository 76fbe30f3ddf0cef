import { Run, Trace } from '@peerlab/engine'
import { explainPacket, explainRumor, stepsAround, type SentPacket } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'

/** Runs push gossip with 30% loss, and records every packet that was sent or dropped. */
function lossyRun(until?: number) {
  const trace = new Trace()
  const sent: (SentPacket & { readonly isLost: boolean })[] = []
  const watch = {
    onSend: (_time: number, from: number, to: number, _message: unknown, _arrival: number, cause: number) =>
      void sent.push({ cause, from, to, isLost: false }),
    onDrop: (_time: number, from: number, to: number, _message: unknown, _reason: string, cause: number) =>
      void sent.push({ cause, from, to, isLost: true }),
  }
  const run = new Run(
    { scenario: 'gossip', seed: 7, parameters: { style: 'push', loss: 0.3 } },
    { observe: () => [trace, watch] },
  )
  run.finish(until === undefined ? {} : { until })
  return { trace, sent, now: run.session.simulation.now }
}

test("explainPacket returns the causal chain that ends in a packet's delivery or drop", () => {
  const { trace, sent } = lossyRun()
  expect(new Set(sent.map(({ isLost }) => isLost)).size).toBe(2)
  for (const { isLost, ...packet } of sent) {
    const { answer, steps } = explainPacket(trace, packet)
    const { from, to } = packet
    if (isLost) expect(answer).toMatch(new RegExp(`^node ${from} sent rumor .* to node ${to}, and it was lost: loss$`))
    else expect(answer).toMatch(new RegExp(`^node ${to} got rumor .* from node ${from} at `))
    expect(steps[0]!.text).toMatch(/^was told to publish/)
    expect(steps.at(-1)!.node).toBe(isLost ? from : to)
    for (const [i, step] of steps.entries()) expect(step.time).toBeGreaterThanOrEqual(steps[i - 1]?.time ?? 0)
  }
})

test('explainPacket reports an undelivered packet as in flight', () => {
  const { trace, sent } = lossyRun(60)
  const answers = sent.filter(({ isLost }) => !isLost).map((packet) => explainPacket(trace, packet).answer)
  expect(answers.filter((answer) => answer.endsWith('is still in flight')).length).toBeGreaterThan(0)
  expect(answers.filter((answer) => answer.includes(' got ')).length).toBeGreaterThan(0)
})

test('explainRumor() explains how each node received a message, or why the message never reached the node', () => {
  const trace = new Trace()
  const parameters = { style: 'push', fanout: 1, ttl: 6, loss: 0.3, size: 40 }
  const run = new Run({ scenario: 'gossip', seed: 1, parameters }, { observe: () => [trace] })
  run.finish()
  const { topology, size } = run.session.simulation
  const id = publishedIn(trace)
  const answers = Array.from({ length: size }, (_, node) => {
    const { answer, steps } = explainRumor(trace, topology, node, id)
    const state = run.world.state(node)
    if (state === 'publisher')
      expect(answer).toMatch(new RegExp(`^node ${node} has had ${id} since .*: it was published there$`))
    else if (state === 'informed') {
      expect(answer).toMatch(new RegExp(`^node ${node} has had ${id} since .*: node \\d+ sent it$`))
      expect(steps.at(-1)).toMatchObject({ node, text: expect.stringMatching(/^got rumor/) })
    } else expect(answer).toMatch(new RegExp(`^node ${node} never received ${id}: `))
    return answer.replace(/\d+/g, '0')
  })
  for (const reason of ['dropped (loss)', 'never sent it to node 0', 'none of its neighbors has it']) {
    expect(answers.filter((answer) => answer.includes(reason)).length, reason).toBeGreaterThan(0)
  }
  expect(explainRumor(trace, topology, 0, 'else').answer).toBe('no node has else: it was never published')
})

test('stepsAround returns the steps before and after a given time, in order', () => {
  const { trace } = lossyRun()
  const times = [...trace.events()].map(({ time }) => time)
  const middle = times[times.length >> 1]!
  const end = times.at(-1)!
  for (const [time, after] of [
    [middle, 3],
    [end, 0],
  ] as const) {
    const shown = stepsAround(trace, time, 3).map((step) => step.time)
    expect(shown).toEqual(shown.toSorted((a, b) => a - b))
    expect(shown.filter((each) => each <= time)).toHaveLength(3)
    expect(shown.length).toEqual(3 + after)
  }
})

function publishedIn(trace: Trace): string {
  const { subject } = [...trace.events()].find(({ kind }) => kind === 'command')!
  return (subject as { readonly id: string }).id
}
