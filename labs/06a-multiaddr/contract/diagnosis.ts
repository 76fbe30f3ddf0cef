/** Finds the first component or field in which a result is wrong. */
import { firstDifference, type Data } from '@peerlab/engine'
import { fieldsOf, plural, show, type ViolationFacts } from '@peerlab/engine/judging'
import { encodeMultiaddr, type DialPlan, type MultiaddrComponent } from '@peerlab/engine/protocols'

type Diagnosis = Pick<ViolationFacts, 'but' | 'note'> | undefined

export const notBytes = 'its result is not a Uint8Array'

/** Enough to show a component's code, its length, and the start of its value. */
const quotedBytes = 5

export function formatBytes(value: Data): string {
  if (!(value instanceof Uint8Array)) return show(value)
  return Array.from(value, (byte) => byte.toString(16).padStart(2, '0')).join(' ') || 'no bytes'
}

export function explainEncoding(components: readonly MultiaddrComponent[], actual: Data): Diagnosis {
  if (!(actual instanceof Uint8Array)) return { but: notBytes }
  if (actual.length === 0) return { but: 'it returned 0 bytes' }
  let offset = 0
  for (const component of components) {
    const expected = encodeMultiaddr([component])
    const written = actual.subarray(offset, offset + expected.length)
    const wrong = expected.findIndex((byte, i) => byte !== written[i])
    if (wrong >= 0) {
      const quote = (bytes: Uint8Array): string => formatBytes(bytes.subarray(0, Math.max(quotedBytes, wrong + 1)))
      return {
        but: `the ${component.protocol} component is wrong at offset ${offset + wrong}`,
        note: `It should start with ${quote(expected)} (hex), and yours has ${quote(written)}. ${explainByte(component, written, wrong)}`,
      }
    }
    offset += expected.length
  }
  return { but: `it added ${plural(actual.length - offset, 'byte')} after the last component` }
}

/** @param wrong The offset of the first wrong byte, from the start of the component. */
function explainByte(component: MultiaddrComponent, written: Uint8Array, wrong: number): string {
  const expected = encodeMultiaddr([component])
  const codeLength = expected.findIndex((byte) => byte < 0x80) + 1
  const valueLength = expected.length - codeLength - 1
  const isLengthByte = wrong === codeLength && expected[wrong] === valueLength
  return isLengthByte && written[wrong] === component.value.length
    ? `The length should count the value's ${valueLength} bytes, not its ${component.value.length} characters.`
    : 'Codes and lengths are varints.'
}

export function explainComponents(expected: readonly MultiaddrComponent[], actual: Data): Diagnosis {
  const { reason } = fieldsOf(actual)
  if (typeof reason === 'string') return { but: `it reported an error: ${show(reason)}` }
  if (!Array.isArray(actual)) return undefined
  const wrong = expected.findIndex(
    (component, i) => i < actual.length && firstDifference(component, actual[i]) !== undefined,
  )
  if (wrong < 0) return { but: `it returned ${plural(actual.length, 'component')}` }
  return {
    but: `it returned ${show(actual[wrong])} for ${expected[wrong]!.protocol}`,
    note: `That component should be ${show(expected[wrong])}.`,
  }
}

export function explainPlan(expected: DialPlan, actual: Data): Diagnosis {
  if (typeof actual === 'string') return { but: `it refused with ${show(actual)}` }
  if (typeof actual !== 'object' || actual === null) return undefined
  const wanted = fieldsOf(expected)
  const returned = fieldsOf(actual)
  const field = Object.keys({ ...wanted, ...returned }).find(
    (name) => firstDifference(wanted[name], returned[name]) !== undefined,
  )
  if (field === undefined) return undefined
  return { but: `its ${field} is ${show(returned[field])} instead of ${show(wanted[field])}` }
}
