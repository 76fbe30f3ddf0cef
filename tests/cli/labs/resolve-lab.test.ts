import { expect, test } from 'vitest'
import { requireLab } from '../../../cli/labs/resolve-lab.ts'

test.each(['labs\\03-gossip\\\\', 'a/b/03-gossip', 'ssi'])('a lab can be named as %s', (name) => {
  expect(requireLab(name).id).toBe('03-gossip')
})

test.each(['0', '/', 'full-node/eclipse'])("%s doesn't name one lab", (name) => {
  expect(() => requireLab(name)).toThrow(`Unknown lab "${name}".`)
})
