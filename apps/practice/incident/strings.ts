/** UI strings for an incident lab's page. */
export const strings = {
  position: (index: number, count: number) => `Task ${index + 1} of ${count}`,
  instructions: 'Instructions and hints',
  choose: 'Choose…',
  invalidNumber: 'Enter a number without a unit, such as 4250.',
  invalidTime: 'Enter a time, such as 4250 ms or 4.25 s.',
  readAs: (value: number, unit: string) => `Your answer is ${value} ${unit}.`,
  notEditable: 'Enter your answers in the code, because diagnosis() doesn’t return a plain object.',
  fix: 'Change the node. Each edit replays this run with your code.',
  outsideCause:
    'If the cause is outside the node, your mitigation is the fix. This run leaves it out, so choose Check.',
  alteredOutage: 'Your code changes the outage, but this task is about the original.',
  showOriginal: 'Show the original',
  openCode: 'Open the code',
  panes: { task: 'Task', code: 'Code' },
  hide: (pane: string) => `Hide the ${pane}`,
  replays: 'Editing replays the outage',
  addGraph: '+ Add a graph',
  graphHelp: 'Try these in onMessage. The last argument splits a graph into lines.',
  graphExamples:
    "this.#host.count('messages', from)\nif (message.type === 'query') this.#host.observe('depth', message.depth, from)",
  otherSeed: (stated: number, shown: number) =>
    `The dashboard shows seed ${shown}, but your answers and Check are for seed ${stated}.`,
  oldFix: 'Your old fix may hide this outage. Whatever you clear stays in the editor’s history.',
  clearAnswers: 'Clear the answers',
  clearAll: 'Clear the answers, the fix, and my graphs',
  backTo: (seed: number) => `Back to seed ${seed}`,
} as const
