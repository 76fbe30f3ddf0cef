import type { FailureDiagram } from './failure-diagram.ts'
import { truncate } from './labels.ts'
import type { Position } from './search-source.ts'

/** Describes code that had to be stopped. There's no figure, because the run can't be repeated. */
export function drawInfiniteLoop({ file, line }: Position, call?: string): FailureDiagram {
  const input = call === undefined ? '' : `The call was ${truncate(call, 120)}. `
  return {
    sentence: { should: 'Your code should return', but: `it was still running at ${file}:${line} when it was stopped` },
    note:
      `${input}Is it an infinite loop? Each pass has to change what the condition tests, ` +
      `because nothing else runs and no time passes until your code returns.`,
    setting: '',
    code: { file, line, note: 'Still running here', kind: 'exception' },
  }
}
