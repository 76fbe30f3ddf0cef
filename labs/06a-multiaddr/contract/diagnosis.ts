/** Finds the first component or field in which a result is wrong. */
import { firstDifference, type Data } from '@peerlab/engine'
import { fieldsOf, plural, show, type Subject, type ViolationFacts } from '@peerlab/engine/judging'
import {
  decodeMultiaddr,
  decodeVarint,
  encodeMultiaddr,
  isMultiaddrFault,
  protocolTable,
  type DialPlan,
  type MultiaddrComponent,
} from '@peerlab/engine/protocols'
import {
  compareComponents,
  compareFields,
  drawComponents,
  drawFields,
  fieldName,
  quoteBytes,
  splitFields,
  type Field,
} from './layout.ts'

export type Diagnosis = Partial<ViolationFacts> | undefined
type Components = readonly MultiaddrComponent[]

export const notBytes = 'its result is not a Uint8Array'

export function explainEncoding(components: Components, actual: Data): Diagnosis {
  if (!(actual instanceof Uint8Array)) return { but: notBytes }
  if (actual.length === 0) return { but: 'it returned 0 bytes' }
  const fields = splitFields(components)
  const wrong = fields.find(({ start, bytes }) => !startsWith(actual.subarray(start), bytes))
  if (wrong === undefined) {
    return {
      but: `it added ${plural(actual.length - encodeMultiaddr(components).length, 'byte')} after the last component`,
    }
  }
  const written = actual.subarray(wrong.start)
  const next = fields[fields.indexOf(wrong) + 1]
  const isSkipped = written.length === 0 || (next !== undefined && startsWith(written, next.bytes))
  const isOneByte = next !== undefined && startsWith(written.subarray(1), next.bytes)
  const length = isOneByte ? 1 : wrong.bytes.length
  const field = written.subarray(0, isSkipped ? 0 : length)
  return {
    should: `encodeMultiaddr() should write ${fieldName(wrong)} as ${quoteBytes(wrong.bytes)}`,
    but: isSkipped ? 'it skipped that field' : `it wrote ${quoteBytes(field)}`,
    note: isSkipped ? undefined : explainField(wrong, next, written),
    comparison: undefined,
    figure: compareFields(fields, wrong, field),
  }
}

/** @param written The result, from the offset at which the field belongs. */
function explainField(
  { component, role, bytes }: Field,
  next: Field | undefined,
  written: Uint8Array,
): string | undefined {
  if (role === 'value') {
    if (startsWith(written, Uint8Array.of(bytes.length, ...bytes)))
      return `The extra byte equals the value's length, ${bytes.length}.`
    return startsWith(written, bytes.toReversed()) ? "Those are the value's bytes in reverse." : undefined
  }
  const number = role === 'code' ? findProtocol(component).code : next!.bytes.length
  if (bytes.length > 1 && written[0] === number % 256) {
    return `Your first byte is the low 8 bits of ${number}, which takes ${bytes.length} bytes as a varint.`
  }
  if (role === 'length prefix' && written[0] === component.value.length) {
    return `The length should count the value's ${number} bytes, not its ${component.value.length} characters.`
  }
  return `The ${role} is ${number}, as a varint.`
}

export function explainComponents(expected: Components, actual: Data): Diagnosis {
  const { reason } = fieldsOf(actual)
  if (typeof reason === 'string')
    return { but: `it reported an error: ${reason}`, comparison: undefined, figure: drawComponents(expected) }
  if (!Array.isArray(actual)) return undefined
  const wrong = findWrongComponent(expected, actual)
  const index = wrong >= 0 ? wrong : Math.min(expected.length, actual.length)
  const drawing = { comparison: undefined, figure: compareComponents(expected, actual, index) }
  if (wrong >= 0) return { ...drawing, but: `it returned ${show(actual[wrong])} for ${expected[wrong]!.protocol}` }
  const missing = expected[index]
  if (missing === undefined) return { ...drawing, but: `it added ${show(actual[index])}` }
  if (missing.value === '') return { ...drawing, but: `it left out ${missing.protocol}, which takes no value` }
  const last = expected[index - 1]
  if (last === undefined) return { ...drawing, but: 'it returned no components' }
  return { ...drawing, but: `it stopped after ${last.protocol}${last.value === '' ? ', which takes no value' : ''}` }
}

function findWrongComponent(expected: Components, actual: readonly Data[]): number {
  return expected.findIndex((component, i) => i < actual.length && firstDifference(component, actual[i]) !== undefined)
}

/** Finds the bytes that a decoder rejected or misread. */
export function explainDecoding(components: Components, actual: Data, code: Subject): Diagnosis {
  if (Array.isArray(actual)) return explainMisreadValue(components, actual)
  const { at } = fieldsOf(actual)
  if (typeof at !== 'number') return undefined
  const fields = splitFields(components)
  const { length } = encodeMultiaddr(components)
  const field = fields.findLast(({ start }) => start <= at)
  if (field === undefined || at >= length)
    return { note: `The error is at offset ${at}, and the input has only ${length} bytes.` }
  return {
    should: `decodeMultiaddr() should accept a valid ${field.component.protocol} component`,
    note: at === field.start ? probeDecoder(components, field, code) : explainEarlyError(fields, field, at),
    comparison: undefined,
    figure: drawFields(fields, field, `rejected at offset ${at}`),
  }
}

/** An error in the middle of a field means that the decoder lost its place. */
function explainEarlyError(fields: readonly Field[], field: Field, at: number): string {
  const distance = field.start + field.bytes.length - at
  const place = `Offset ${at} is ${plural(distance, 'byte')} before ${fieldName(field)} ends`
  const previous = fields[fields.indexOf(field) - 1]
  if (field.role !== 'value' || previous === undefined) return `${place}.`
  return `${place}, and its ${previous.role} takes ${plural(previous.bytes.length, 'byte')}.`
}

/** Any bytes are a valid peer ID, so a decoder's result for one shows which bytes it read. */
const samplePeer: Components = [{ protocol: 'p2p', value: '2k3wnRXey' }]

/** Decodes similar inputs, to find out what makes the decoder reject a valid field. */
function probeDecoder(components: Components, field: Field, code: Subject): string | undefined {
  const decode = (input: Components): Data => {
    const reply = code.call('decodeMultiaddr', [encodeMultiaddr(input)])
    return reply.ok ? reply.value : null
  }
  const { component, role, start, bytes } = field
  if (firstDifference([component], decode([component])) === undefined)
    return 'In a separate call, it decoded the same component correctly at offset 0.'
  if (role === 'length prefix') return `Offset ${start} is the length prefix. The value starts after it.`
  if (role === 'code') return `The code is ${findProtocol(component).code}, in ${plural(bytes.length, 'byte')}.`
  const { at } = fieldsOf(decode([...components, { protocol: 'ws', value: '' }]))
  if (typeof at === 'number' && at > start)
    return 'In a separate call, it accepted this value when another component followed it.'
  const peer = decode(samplePeer)
  const note = Array.isArray(peer) ? explainMisreadValue(samplePeer, peer)?.note : undefined
  return note && `A separate call decoded a p2p component. ${note}`
}

/** Describes the bytes that were read in place of a value. */
function describeRange(field: Field, { from, to }: { readonly from: number; readonly to: number }): string {
  const shifts = { starts: from - field.start, stops: to - field.start - field.bytes.length }
  const errors = Object.entries(shifts)
    .filter(([, shift]) => shift !== 0)
    .map(([verb, shift]) => `${verb} ${plural(Math.abs(shift), 'byte')} ${shift < 0 ? 'early' : 'late'}`)
  const isPrefixed = typeof findProtocol(field.component).size !== 'number'
  return `When it reads ${isPrefixed ? 'a length-prefixed' : 'this'} value, it ${errors.join(' and ')}.`
}

function explainMisreadValue(components: Components, actual: readonly Data[]): Diagnosis {
  const index = findWrongComponent(components, actual)
  const fields = splitFields(components)
  const field = fields.find(({ component, role }) => component === components[index] && role === 'value')
  const { protocol, value } = fieldsOf(actual[index])
  if (field === undefined || protocol !== field.component.protocol || value === field.component.value) return undefined
  const input = encodeMultiaddr(components)
  const end = field.start + field.bytes.length
  const { toText } = findProtocol(field.component)
  const shifts = [0, -1, 1, -2, 2]
  const ends = [...shifts.map((shift) => end + shift), input.length, field.bytes.length]
  const source = shifts
    .flatMap((shift) => [end + shift, ...ends].map((to) => ({ from: field.start + shift, to })))
    .filter(({ from, to }) => from >= 0 && from < to && to <= input.length)
    .find(({ from, to }) => typeof value === 'string' && toText(input.slice(from, to)) === value)
  return {
    should: `decodeMultiaddr() should read ${fieldName(field)} as ${show(field.component.value)}`,
    but: `it returned ${show(value)}`,
    note: source && describeRange(field, source),
    comparison: undefined,
    figure: drawFields(fields, field, 'misread'),
  }
}

/** Relates an error's wrong offset to the words before the right one. */
export function explainTextOffset(text: string, expected: number, reported: number): string | undefined {
  const words = text.slice(0, expected).split('/').filter(Boolean)
  let names = 0
  let next = 0
  while (next < words.length) {
    const protocol = words[next]
    next += protocolTable.find(({ name }) => name === protocol)?.size === 0 ? 1 : 2
    names++
  }
  const shortfall = expected - reported
  const counts = { 'protocol names': names, values: words.length - names, 'names and values': words.length }
  const matches = Object.entries(counts).filter(([, count]) => count > 1 && count === Math.abs(shortfall))
  if (matches.length !== 1) return undefined
  return `That's 1 too ${shortfall > 0 ? 'few' : 'many'} for each of the ${Math.abs(shortfall)} ${matches[0]![0]} before the error.`
}

/** Draws the invalid component, split at the error. */
export function drawInvalidBytes(input: Uint8Array, at: number, fault: string, subject: Subject): Diagnosis {
  let start = at
  while (start > 0 && isMultiaddrFault(decodeMultiaddr(input.slice(0, start)))) start--
  const code = decodeVarint(input, start)
  const codeEnd = isMultiaddrFault(code) ? at : Math.min(at, code.end)
  const protocol = isMultiaddrFault(code) ? undefined : protocolTable.find((each) => each.code === code.value)
  const isInVarint = at === start || (at === codeEnd && typeof protocol?.size !== 'number')
  const parts = [
    { label: `${protocol?.name} code`, from: start, to: codeEnd },
    { label: 'length prefix', from: codeEnd, to: at },
    { label: `from offset ${at}`, from: at, to: input.length },
  ]
  const fields = parts
    .filter(({ from, to }) => from < to)
    .map(({ label, from, to }) => ({
      label,
      length: to - from,
      content: quoteBytes(input.subarray(from, to)),
      ...(from === at && { emphasis: 'subject' as const }),
    }))
  return {
    comparison: undefined,
    figure: {
      kind: 'bytes',
      name: `The end of the ${input.length}-byte input, in hex`,
      rows: [{ label: `from byte ${start}`, fields, fault }],
    },
    ...(isInVarint && misreadsVarint(input, at, subject) && { method: 'decodeVarint' }),
  }
}

/** Tells an error that decodeVarint() missed from one that its caller ignored. */
function misreadsVarint(input: Uint8Array, at: number, code: Subject): boolean {
  const reply = code.call('decodeVarint', [input, at])
  if (!reply.ok) return true
  const expected = fieldsOf(decodeVarint(input, at))
  return ['value', 'end', 'at'].some((field) => fieldsOf(reply.value)[field] !== expected[field])
}

export function explainVarintBytes(value: number, expected: Uint8Array, actual: Data): string {
  const rule =
    'Each byte (shown in hex) holds 7 bits, least significant first. Its top bit is set if another byte follows.'
  if (!(actual instanceof Uint8Array) || actual.length === 0) return rule
  if (startsWith(expected, actual)) return 'Your last byte has its continuation bit (0x80) set, but no byte follows.'
  if (value >= 2 ** 32) return 'This value needs more than 32 bits, and smaller values were encoded correctly.'
  if (actual.length !== expected.length) return rule
  if (actual[1] !== expected[1] && actual[1] === value >> 8)
    return `Your second byte is ${value} divided by 256, not by 128.`
  const hasGroups = (bytes: Uint8Array): boolean => bytes.every((byte, i) => byte % 128 === expected[i]! % 128)
  if (hasGroups(actual)) return 'Only the continuation bit (0x80) differs. It belongs on every byte except the last.'
  return hasGroups(actual.toReversed())
    ? 'Your 7-bit groups are in reverse order. Put the least significant first.'
    : rule
}

/** Narrows the headline to the part of the result that's wrong. */
export function explainDecodedVarint(
  input: Uint8Array,
  at: number,
  expected: { readonly value: number; readonly end: number },
  actual: Data,
): Diagnosis {
  const { value, end, reason } = fieldsOf(actual)
  if (reason !== undefined) {
    const note = expected.value === 0 ? 'A single 00 byte is the shortest encoding of 0.' : undefined
    return { but: `it reported an error: ${show(reason)}`, note }
  }
  if (value === undefined) return undefined
  const bytes = input.subarray(at, expected.end)
  if (value !== expected.value && at > 0 && value === fieldsOf(decodeVarint(input, 0)).value) {
    return { but: `it read ${show(value)}`, note: "That's the varint at offset 0." }
  }
  if (value !== expected.value && typeof end === 'number' && end > at && end !== expected.end) {
    return {
      but: `it ${end < expected.end ? 'stopped after' : 'read all of'} ${quoteBytes(input.subarray(at, end))}`,
      note: 'A varint ends with its first byte below 0x80.',
    }
  }
  if (value !== expected.value)
    return { but: `it read ${show(value)}`, note: explainVarint(bytes, expected.value, actual) }
  if (end === expected.end) return undefined
  return {
    should: `A ${bytes.length}-byte varint at offset ${at} should have \`end\` ${expected.end}`,
    but: `decodeVarint() returned ${show(end)}`,
    note:
      end === bytes.length
        ? "That's the varint's length, without its offset."
        : '`end` is the offset just after the last byte.',
  }
}

/** Names the misreading that gives a wrong value, if there's exactly one. */
function explainVarint(bytes: Uint8Array, expected: number, actual: Data): string | undefined {
  const { value } = fieldsOf(actual)
  if (value === expected) return undefined
  const sum = (digits: Uint8Array, base: number): number =>
    digits.reduce((total, digit, i) => total + digit * base ** i, 0)
  const groups = bytes.map((byte) => byte % 128)
  const matches = Object.entries({
    'the continuation bit counts as part of the value': sum(bytes, 128),
    'each byte shifts by 8 bits instead of 7': sum(groups, 256),
    'the first byte is the most significant': sum(groups.toReversed(), 128),
    'the bytes are added without shifting': sum(groups, 1),
    'each byte replaces the total instead of adding to it': groups.at(-1)! * 128 ** (groups.length - 1),
    'every byte is shifted 7 bits too far': expected * 128,
    'the last byte is left out': sum(groups.subarray(0, -1), 128),
    'the value is cut to 32 bits': expected | 0,
  }).filter(([, result]) => result === value)
  return matches.length === 1 ? `That's the result if ${matches[0]![0]}.` : undefined
}

export function explainPlan(components: Components, expected: DialPlan, actual: Data): Diagnosis {
  if (typeof actual === 'string')
    return { but: `it refused with ${show(actual)}`, comparison: undefined, figure: drawComponents(components) }
  if (typeof actual !== 'object' || actual === null) return undefined
  const wanted = fieldsOf(expected)
  const returned = fieldsOf(actual)
  const field = Object.keys({ ...wanted, ...returned }).find(
    (name) => firstDifference(wanted[name], returned[name]) !== undefined,
  )
  if (field === undefined) return undefined
  const findSource = (value: unknown) =>
    components.find((component) => component.value !== '' && component.value === value)
  const source = findSource(returned[field])
  const correct = wanted[field]
  const isUnconverted = typeof correct === 'number' && returned[field] === String(correct)
  return {
    should: `The plan's \`${field}\` should be ${show(wanted[field])}`,
    but: `planDial() set it to ${isUnconverted ? 'the string ' : ''}${show(returned[field])}`,
    note:
      source && !isUnconverted
        ? `That's the value of component ${components.indexOf(source) + 1}, ${source.protocol}.`
        : undefined,
    comparison: undefined,
    figure: drawComponents(components, findSource(typeof correct === 'number' ? String(correct) : correct)),
  }
}

function findProtocol({ protocol }: MultiaddrComponent): (typeof protocolTable)[number] {
  return protocolTable.find(({ name }) => name === protocol)!
}

function startsWith(bytes: Uint8Array, prefix: Uint8Array): boolean {
  return prefix.every((byte, i) => byte === bytes[i])
}
