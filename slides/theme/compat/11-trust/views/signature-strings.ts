/** UI strings for the signed records and man-in-the-middle views. */

export const recordsStrings = {
  name: 'versions',
  label: (latest: number, all: number) => `${latest} of the last ${all} reads returned the latest version.`,
  responses: 'versions seen',
  result: 'result',
  outcomes: { latest: 'latest', stale: 'stale', none: 'none', forged: 'forged' },
  invalid: { forged: '?', nothing: '–' },
  refused: (times: number) => `rejected ${times} ${times === 1 ? 'time' : 'times'}`,
  forge: 'forge a newer version',
  replay: 'replay version 1',
} as const

export const impostorStrings = {
  name: 'conversation',
  label: (read: number, all: number) => `The router has read ${read} of the ${all} messages between Ann and Ben.`,
  names: ['Ann', 'Ben'],
  router: 'router',
  states: { encrypted: 'encrypted', refused: 'aborted', closed: 'closed', none: 'connecting' },
  keys: ['key 1', 'key 2'],
  sees: 'The router sees',
  nothing: 'no messages',
  changed: (text: string) => `changed: ${text}`,
  compare: 'compare safety numbers',
  alter: 'tamper with next message',
} as const
