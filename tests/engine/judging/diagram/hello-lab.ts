import { runInThisContext } from 'node:vm'
import {
  each,
  firstFinding,
  gather,
  inject,
  LocalSubject,
  received,
  TaskRecorder,
  type Expectation,
  type SequenceFigure,
} from '@peerlab/engine/judging'

export const hello = inject(10, 3, 1, { type: 'hello', id: 'h1' })

export function recorderFor(source: string): TaskRecorder {
  const exports = runInThisContext(source, { filename: 'lab.ts' }) as Record<string, unknown>
  return new TaskRecorder(
    async () => new LocalSubject(exports),
    () => undefined,
  )
}

/** Draws the failure at node 1's last injected hello. The handler is on line 3, and its body starts on line 5. */
export async function draw(
  body: string[],
  expectation: Expectation | ((run) => Expectation),
  actions = [hello],
  helper: string[] = [],
) {
  const source = [
    '({ Hello: class Hello {',
    '  constructor(host) { this.host = host; this.seen = new Set(); this.all = [] }',
    '  onMessage(from, { id }) {',
    '    if (!id) return',
    ...body.map((line) => `    ${line}`),
    '  }',
    ...helper,
    '  #decide() {}',
    '  onTimer() {}',
    '} })',
  ].join('\n')
  const recorder = recorderFor(source)
  const spec = { scenario: 'hello', seed: 1, parameters: { size: 8 }, actions }
  const property = each(
    'reacts',
    (run) =>
      received(run, 'hello')
        .filter(({ from }) => from > 1)
        .slice(-1),
    (_, run) => (typeof expectation === 'function' ? expectation(run) : expectation),
  )
  const finding = firstFinding(gather(spec, await recorder.subject(), 'Hello'), [property])!
  const diagram = (await recorder.annotate(finding, { 'lab.ts': source })).diagram!
  return { ...diagram, figure: diagram.figure as SequenceFigure }
}

export const send = (n: number): string => `this.host.send(from, { type: 'welcome', n: ${n} })`
export const prose = {
  expected: 'node 1 to behave',
  happened: 'node 1 said "No. Never". It told all but node 6',
  cause: 'Why?',
}
