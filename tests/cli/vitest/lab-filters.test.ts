import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { parseCLI } from 'vitest/node'
import { labsMatchedByAccident, selectsLabs } from '../../../cli/vitest/lab-filters.ts'
import { writeFiles } from '../support/class.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { createTempDir } from '../../support/temp-dir.ts'

restoreAfterEach()

function createClone(): string {
  const root = createTempDir()
  const labs = {
    '03-gossip': 'gossip',
    '03-gossip-challenge': 'broadcast',
    '08b-scoring': 'score-params',
    '16c-node-restarts': 'gossip-router',
  }
  for (const [lab, name] of Object.entries(labs))
    writeFiles(root, { [`labs/${lab}/manifest.json`]: '{}', [`labs/${lab}/${name}.test.ts`]: '' })
  vi.spyOn(process, 'cwd').mockReturnValue(root)
  return root
}

const isForLabs = (args: string): boolean => selectsLabs(createClone(), parseCLI(`vitest run ${args}`.trim()))

test.each([
  'labs',
  './labs/03-gossip/',
  'labs/election',
  'labs/03-gossip --shard=1/2',
  '03-gossip',
  '03',
  'gossip',
  'scoring',
  'gossip.test.ts',
  'Gossip.test.ts:8',
  '03-gossip/gossip.test.ts',
  'broadcast.test.ts labs/08b-scoring',
  '-t 03-gossip/once',
])('"vitest run %s" runs the labs in a clone', (args) => {
  expect(isForLabs(args)).toBe(true)
})

test.each([
  '',
  'tests/engine/core',
  'core',
  'tests/labs/03-gossip',
  'labs/message-board',
  'protocols/gossip.test.ts',
  'gossip tests/engine',
  '--project=quick* gossip',
  '--project=quick* labs/03-gossip',
  '--shard=1/2',
  '--shard=1/2 gossip',
  '-t gossip',
])('"vitest run %s" runs our own tests in a clone', (args) => {
  expect(isForLabs(args)).toBe(false)
})

test('an absolute path selects its lab', () => {
  const root = createClone()
  expect(selectsLabs(root, { filter: [join(root, 'labs', '03-gossip')], options: {} })).toBe(true)
})

test.each([
  [['labs/03-gossip'], ['03-gossip-challenge']],
  [['gossip'], ['03-gossip-challenge', '16c-node-restarts']],
  [['03-gossip', '03-gossip-challenge'], []],
  [['03-gossip', 'broadcast.test.ts'], []],
  [['labs/16c-node-restarts/gossip'], []],
  [['03'], []],
])('the filters %j leave out the labs %j, which they match without naming them', (filters, labs) => {
  expect(labsMatchedByAccident(createClone(), filters)).toEqual(labs)
})
