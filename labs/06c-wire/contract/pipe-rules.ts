/** Expectations that several protocols share. */
import { concatBytes } from '@noble/hashes/utils.js'
import { plural } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { violation, type Expectation, type Marks } from './script.ts'

const maxDecodedBytes = 400

export function closes(name: string, when: string): Expectation {
  return ({ isClosed }) => {
    if (isClosed) return undefined
    return violation('wire/close', {
      should: `${name}() should close its side ${when}`,
      but: 'it left it open',
      missing: 'close()',
    })
  }
}

export function staysOpen(name: string, reason: string): Expectation {
  return ({ isClosed }) => {
    if (!isClosed) return undefined
    return violation('wire/stay-open', {
      should: `${name}() should keep its side open ${reason}`,
      but: 'it closed it',
      wrong: 'close',
    })
  }
}

/** Points at the call that would have left a pipe `open`, `ended`, or `reset`, or at the one that was made instead. */
export function markEnding(actual: string, expected: string): Marks {
  const call = (ending: string): string => (ending === 'reset' ? 'receiveReset()' : 'receiveEnd()')
  return actual === 'open' ? { missing: call(expected) } : { mark: call(actual) }
}

/** Skips anything that isn't bytes, because the values come from the code under test. */
export function joinBytes(values: readonly unknown[]): Uint8Array {
  return concatBytes(...values.filter((value) => value instanceof Uint8Array))
}

/** Stands for the greeting that a protocol writes as soon as it gets the pipe. */
export const protocolStart = 'protocol starts'

/** Decodes what a negotiation wrote. Bytes that aren't a line end the list. */
export function splitLines(bytes: Uint8Array): string[] {
  const lines: string[] = []
  let rest = wire.bytesToAscii(bytes.subarray(0, maxDecodedBytes))
  while (rest !== '') {
    const length = rest.charCodeAt(0)
    if (rest.startsWith(wire.greeting)) {
      lines.push(protocolStart)
      rest = rest.slice(wire.greeting.length)
    } else if (rest[length] === '\n') {
      lines.push(rest.slice(1, length))
      rest = rest.slice(length + 1)
    } else {
      return [...lines, 'bytes that are not a line']
    }
  }
  return lines
}

/** Describes bytes that aren't the expected ones. */
export function describeWrongBytes(actual: Uint8Array, expected: Uint8Array): string {
  if (actual.length === 0) return 'nothing'
  if (actual.length < expected.length) {
    const matchesAt = (offset: number): boolean => actual.every((byte, i) => byte === expected[offset + i])
    if (matchesAt(0)) return `only the first ${plural(actual.length, 'byte')}`
    if (matchesAt(expected.length - actual.length)) return `only the last ${plural(actual.length, 'byte')}`
  }
  if (actual.length !== expected.length) return plural(actual.length, 'byte')
  return `bytes that differ from offset ${actual.findIndex((byte, i) => byte !== expected[i])}`
}
