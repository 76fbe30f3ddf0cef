import type { FailureDiagram } from './failure-diagram.ts'
import type { Position } from './search-source.ts'

/** Describes code that had to be stopped. There's no figure, because the run can't be repeated. */
export function drawInfiniteLoop({ file, line }: Position): FailureDiagram {
  return {
    sentence: { should: 'Your code should return', but: `it was still running at ${file}:${line} when it was stopped` },
    note: 'Is it an infinite loop? While a handler runs, no message arrives, no timer fires, and host.now stands still.',
    setting: '',
    code: { file, line, note: 'Still running here', kind: 'exception' },
  }
}
