import { describe, expect, it } from 'vitest'
import { parseRevision, revisionsOf } from '../../../../cli/grading/lab/revisions.ts'

describe("the capstone's revision", () => {
  it.each([
    ['is the latest in a new class', undefined, 3],
    ['is 1 in a class from 493f770', {}, 1],
    ['is 2 in a class from 3a8eec4', { revisions: { '16g-on-call': 2 } }, 2],
    ['is 1 in a class from 493f770 that 3a8eec4 graded again', { revisions: { '16g-on-call': 1 } }, 1],
    ["is the instructor's choice once it's stored", { revisions: { '16g-on-call': 2, '17-full-node': 1 } }, 1],
  ])('%s', (_title, terms, revision) => {
    expect(revisionsOf(terms)['17-full-node']).toBe(revision)
  })
})

describe('parseRevision', () => {
  it('accepts a revision for each of several labs', () => {
    expect(parseRevision('16g=2, 17-full-node=1')).toEqual({ '16g-on-call': 2, '17-full-node': 1 })
  })

  it("names the entry that doesn't exist", () => {
    expect(() => parseRevision('16g-on-call=1,17-full-node=9')).toThrow('Invalid value "17-full-node=9"')
  })

  it('rejects two revisions of one lab', () => {
    expect(() => parseRevision('17-full-node=1,17-full-node=2')).toThrow('both 17-full-node=1 and 17-full-node=2')
  })
})
