import { LocalSubject } from '@peerlab/engine/judging'
import { Discovery } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { Tracer } from '../../recording/debugger/tracer.ts'

class Node {
  part: Discovery

  constructor(host) {
    this.part = new Discovery(host, {})
  }

  onMessage(): void {}
}

class Heir extends Discovery {}

function fieldsSeenBy(subject: LocalSubject) {
  subject.create({
    class: 'Node',
    node: 0,
    address: 1,
    neighbors: [],
    stream: [1, 2, 3, 4],
    storage: [],
    options: {},
  })
  return subject.inspect(0).fields.entries
}

const partSeenBy = (subject: LocalSubject) => fieldsSeenBy(subject)[0][1]

test('the debugger sees inside a built-in part', () => {
  expect(partSeenBy(new Tracer().attach(() => ({ Node }))).entries.map(([name]) => name)).toContain('known')
})

test("the checks don't count a built-in part's state as the student's", () => {
  expect(partSeenBy(new LocalSubject({ Node })).text).toContain('contents not available')
})

test("the debugger sees the state that a student's class inherits from a built-in one", () => {
  expect(fieldsSeenBy(new Tracer().attach(() => ({ Node: Heir }))).map(([name]) => name)).toContain('known')
})
