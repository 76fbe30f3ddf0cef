/** Expectations that several protocols share. */
import { concatBytes } from '@noble/hashes/utils.js'
import { plural, violation } from '@peerlab/engine/judging'
import type { Expectation } from './script.ts'

export function closes(name: string, when: string): Expectation {
  return ({ isClosed }) => {
    if (isClosed) return undefined
    return violation('wire/close', { should: `${name}() should close its side ${when}`, but: 'it left it open' })
  }
}

export function staysOpen(name: string, reason: string): Expectation {
  return ({ isClosed }) => {
    if (!isClosed) return undefined
    return violation('wire/stay-open', { should: `${name}() should keep its side open ${reason}`, but: 'it closed it' })
  }
}

/** Skips anything that isn't bytes, because the values come from the code under test. */
export function joinBytes(values: readonly unknown[]): Uint8Array {
  return concatBytes(...values.filter((value) => value instanceof Uint8Array))
}

/** Describes bytes that aren't the expected ones. */
export function describeWrongBytes(actual: Uint8Array, expected: Uint8Array): string {
  if (actual.length === 0) return 'nothing'
  if (actual.length !== expected.length) return plural(actual.length, 'byte')
  return `bytes that differ from offset ${actual.findIndex((byte, i) => byte !== expected[i])}`
}
