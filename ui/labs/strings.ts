import type { LabProgress } from '../../stage/labs/lab-progress.ts'

/** The UI text of lab progress and the in-browser compiler. */
export const strings = {
  picture: {
    threw: (message: string, place: string | undefined): string =>
      `Your code threw an error${place === undefined ? '' : ` at ${place}`}: ${message}`,
    endless: (events: number): string =>
      `The run didn’t finish: messages or timers were still pending after ${events.toLocaleString('en')} events.`,
  },
  overview: {
    ready: 'ready',
    unchecked: (count: number, all: number) =>
      count === all ? 'not checked' : `${count} ${count === 1 ? 'task' : 'tasks'} not checked`,
    progress: ({ passed, tasks, points, maxPoints }: LabProgress) =>
      points === undefined
        ? `${passed} of ${tasks} ${tasks === 1 ? 'task' : 'tasks'}`
        : `${points} of ${maxPoints} points`,
  },
  checks: {
    tooNested: 'brackets are nested too deeply; split the code into smaller functions',
    compileTimedOut: [
      'Compiling timed out, possibly because this computer is busy. Press Check to try again.',
      'If compiling keeps timing out, undo your last change.',
    ].join(' '),
    namespace: (name: string) =>
      `Namespace "${name}" contains values, which the browser editor can’t compile. Move them to the top level of the file.`,
    json: (file: string) => `The browser editor can’t import ${file}. Check this lab with “npx peerlab lab watch”.`,
    workerFailed: 'Couldn’t start the checks in this browser.',
  },
}
