import { expect, test } from 'vitest'
import { matchLab, readManifestsFor } from '../../../cli/grading/lab/manifest.ts'
import { requireLab, splitTask } from '../../../cli/labs/resolve-lab.ts'
import { errorTextOf } from '../support/class-data.ts'

test.each([
  ['03-gossip', ['3', '03', 'Gossip', 'ssi', 'labs\\03-gossip\\\\', 'a/b/03-gossip', 'gossip.ts']],
  ['06c-wire', ['6c', '06C', 'labs/06c-wire/deleted.ts', 'labs/06c-wire/contract']],
  ['01-download', ['1', 'centralized', 'slides/01-centralized-vs-decentralized/']],
  ['08-dos', ['8', 'Denial of service']],
  ['16d-slow-confirmations', ['16d', '6d']],
])('%s can be named as %j', (id, names) => {
  expect(names.map((name) => requireLab(name).id)).toEqual(names.map(() => id))
})

test.each(['6', 'libp2p'])("%s lists only that module's labs", (name) => {
  expect(errorTextOf(() => requireLab(name))).toMatch(/: 06a-multiaddr, 06b-kademlia, 06c-wire$/)
})

test.each(['/', '6z', 'dht', 'rust', 'elsewhere/gossip.ts'])('%s gets no lab and no suggestion', (name) => {
  expect(() => requireLab(name)).toThrow(/^Unknown lab "[^"]+"\.$/)
})

test.each(['full-node/eclipse', '3/peer'])("the task %s doesn't select the lab that it's named like", (name) => {
  expect(() => requireLab(name)).toThrow('Expected a lab')
})

test.each(['3', '6c'])('%s selects nothing in a class without that lab', (name) => {
  expect(matchLab(readManifestsFor(['13-agreement', '16c-node-restarts']), name)).toBeUndefined()
})

test.each([['3', 'once'], ['labs/03-gossip', 'once'], ['labs/03-gossip']])('splits the task from %s', (...parts) => {
  expect(splitTask(parts.join('/'))).toEqual(parts)
})
