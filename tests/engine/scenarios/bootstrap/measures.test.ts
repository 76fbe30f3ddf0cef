import { scenarios } from '@peerlab/engine'
import { expect, test } from 'vitest'

test('a measure called expected says of what, and in words what it leaves out', () => {
  for (const { id, measures } of scenarios) {
    const names = measures.map(({ name }) => name)
    for (const { name, label, expects, assumes } of measures) {
      const isFormula = /^expected|^predicted|Expected$/.test(name) || label.startsWith('expected')
      // A bound is no mean.
      if (isFormula && !/at (least|most)/.test(label)) expect(names, `${id}: ${name}`).toContain(expects)
      if (assumes !== undefined) expect(label, `${id}: ${name}`).not.toBe('expected')
    }
  }
})
