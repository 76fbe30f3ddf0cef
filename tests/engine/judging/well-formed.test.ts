import { bytes, listOf, orNull, record, whole, type Address, type Data, type Host } from '@peerlab/engine'
import { describeMalformed, findMismatch, gather, inject, LocalSubject, wellFormed } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'

function check({ sends = 1, reports = 1 }: { sends?: Data; reports?: Data }) {
  function Hello(host: Host<{ type: string; n: Data }>) {
    return {
      onMessage(from: Address) {
        host.send(from, { type: 'welcome', n: sends })
        host.report('greeted', { n: reports })
      },
    }
  }
  const spec = { scenario: 'hello', seed: 1, actions: [inject(300, 1, 0, { type: 'welcome' })] }
  const fields = { n: whole() }
  const property = wellFormed({ messages: { hello: fields, welcome: fields }, reports: { greeted: fields } })
  return property.check(gather(spec, new LocalSubject({ Hello }), 'Hello'))
}

test("wellFormed doesn't blame the code for injected messages or those of built-in nodes", () => {
  expect(check({})).toBeUndefined()
})

test('wellFormed names the field of a message or report that has the wrong type', () => {
  expect(check({ sends: '1' })?.happened).toContain('message.n is "1"')
  expect(check({ reports: [1] })?.happened).toContain('detail.n is [1]')
})

test('findMismatch points to the innermost invalid value', () => {
  const shape = listOf(orNull(record({ id: bytes })), 0, 3)
  expect(findMismatch([null, { id: [1] }], shape, 'result')).toEqual({
    path: 'result[1].id',
    wanted: 'a Uint8Array',
    actual: '[1]',
    expected: 'result[1].id to be a Uint8Array',
    happened: 'result[1].id is [1]',
  })
})

test.each([
  [{ type: 'have', pieces: [3, 16] }, 'Its `pieces[1]` must be an integer (0 to 15).'],
  [{ type: 'constructor' }, 'The protocol has no such type.'],
  [{ type: 'have', pieces: [15] }, undefined],
])('describeMalformed explains %j as %s', (message, reason) => {
  expect(describeMalformed(message, { have: { pieces: listOf(whole(0, 15), 0, 16) } })).toBe(reason)
})
