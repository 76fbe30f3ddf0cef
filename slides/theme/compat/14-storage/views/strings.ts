/** UI text for this module's views. */
export const providerStrings = {
  name: 'providers',
  copies: 'nodes with the page',
  records: 'nodes with a provider record',
  succeeded: 'successful reads',
  failed: 'failed reads',
  hours: (hours: number) => (hours === 0 ? '0' : `${hours} h`),
  label: (copies: number, records: number) =>
    `${copies} nodes have the page, and ${records} have a provider record for it.`,
} as const

export const codingStrings = {
  name: 'files',
  code: (needed: number, total: number) => `files coded ${needed}-of-${total}`,
  copies: (count: number) => `files with ${count === 1 ? 'one replica' : `${count} replicas`}`,
  needed: (count: number) => `need ${count}`,
  unreadable: (count: number) => `${count} unreadable now`,
} as const

export const repairStrings = {
  name: 'pieces',
  left: 'pieces left',
  months: 'months',
  needed: (count: number) => `lost below ${count}`,
  repairs: (count: number) => `${count} ${count === 1 ? 'repair' : 'repairs'}`,
  fetched: (count: number) => `${count.toLocaleString('en')} fetched`,
  made: (count: number) => `${count.toLocaleString('en')} rebuilt`,
  label: (left: number, repairs: number) => `The file has ${left} pieces left after ${repairs} repairs.`,
} as const

export const unitStrings = {
  name: 'work units',
  right: (count: number) => `${count} correct work units`,
  wrong: (count: number) => `${count} accepted but wrong`,
} as const

export const learningStrings = {
  name: 'models',
  shared: (round: number) => `global model, round ${round}`,
  mistakes: (accuracy: number) => `${100 - Math.round(100 * accuracy)}% misclassified`,
  devices: (shown: number, all: number) => `${shown} of ${all} local models`,
  label: (round: number, maliciousCount: number) =>
    `The global model after ${round} rounds. Malicious devices: ${maliciousCount}.`,
} as const
