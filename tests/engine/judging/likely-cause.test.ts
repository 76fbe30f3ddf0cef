import { expect, test } from 'vitest'
import { likelyCause } from '../../../engine/judging/likely-cause.ts'

const explain = (message: string) => likelyCause({ name: 'Error', message })

test('suspects a missing semicolon only if the code called something other than a name', () => {
  for (const called of ['f(...)', '[1]', '"a"', '7', 'true', 'null'])
    expect(explain(`${called} is not a function`)).toContain('semicolon')
  expect(explain('send is not a function')).toBeUndefined()
})

test('blames an undefined replyTo on the request only if the request has no requestId', () => {
  const invalid = { path: 'message.replyTo', problem: 'is undefined', undefinedField: 'replyTo' }
  const error = { name: 'NotPlainData', message: '', invalid }
  const request = { type: 'ping', requestId: 1 }
  expect(likelyCause(error, { type: 'ping' })).toContain('has no requestId')
  expect(likelyCause(error, request)).not.toContain('requestId')
})

test('points to the field when a method uses host or options as a variable', () => {
  expect(explain('host is not defined')).toContain('this.#host')
  expect(explain('options is not defined')).toContain('this.#options')
  expect(explain('localhost is not defined')).toBeUndefined()
})

test('names the part of the host that the code was probably looking for', () => {
  for (const called of ['this[#host].clearTimer', 'host.setTimeout'])
    expect(explain(`${called} is not a function`)).toContain('host.cancelTimer(name)')
  expect(explain('this.resetTimer is not a function')).toBeUndefined()
  expect(explain('storage is not defined')).toContain('this.#host.storage')
  expect(explain('peer is not defined')).toBeUndefined()
})
