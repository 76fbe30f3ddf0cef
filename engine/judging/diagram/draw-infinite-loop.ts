import type { FailureDiagram } from './failure-diagram.ts'
import type { Position } from './search-source.ts'

/** Describes code that had to be stopped. There's no figure, because the run can't be repeated. */
export function drawInfiniteLoop({ file, line }: Position): FailureDiagram {
  return {
    sentence: { should: 'Your code should return', but: `it was still running at ${file}:${line} when it was stopped` },
    note: 'Is it an infinite loop? Each pass has to change what the condition tests, because nothing else runs and no time passes until your code returns.',
    setting: '',
    code: { file, line, note: 'Still running here', kind: 'exception' },
  }
}
