/** Splits a multiaddr into its fields, and draws them. */
import type { Data } from '@peerlab/engine'
import {
  fieldsOf,
  show,
  type Emphasis,
  type Slot,
  type ByteField,
  type BytesFigure,
  type SlotsFigure,
} from '@peerlab/engine/judging'
import { encodeMultiaddr, protocolTable, type MultiaddrComponent } from '@peerlab/engine/protocols'

export interface Field {
  readonly component: MultiaddrComponent
  readonly role: 'code' | 'length prefix' | 'value'
  /** The offset in the whole multiaddr. */
  readonly start: number
  readonly bytes: Uint8Array
}

const quotedBytes = 4
const quotedCharacters = 16

export function formatBytes(value: Data): string {
  if (!(value instanceof Uint8Array)) return show(value)
  return Array.from(value, (byte) => byte.toString(16).padStart(2, '0')).join(' ') || 'no bytes'
}

export function quoteBytes(bytes: Uint8Array): string {
  return `${formatBytes(bytes.subarray(0, quotedBytes))}${bytes.length > quotedBytes ? '…' : ''}`
}

export function fieldName({ component, role }: Field): string {
  return `the ${component.protocol} ${role}`
}

/** Leaves out empty fields. */
export function splitFields(components: readonly MultiaddrComponent[]): Field[] {
  return components.flatMap((component, i) => {
    const start = encodeMultiaddr(components.slice(0, i)).length
    const bytes = encodeMultiaddr([component])
    const { size } = protocolTable.find(({ name }) => name === component.protocol)!
    const codeEnd = varintLength(bytes)
    const prefixEnd = typeof size === 'number' ? codeEnd : codeEnd + varintLength(bytes.subarray(codeEnd))
    const fields: Field[] = [
      { component, role: 'code', start, bytes: bytes.subarray(0, codeEnd) },
      { component, role: 'length prefix', start: start + codeEnd, bytes: bytes.subarray(codeEnd, prefixEnd) },
      { component, role: 'value', start: start + prefixEnd, bytes: bytes.subarray(prefixEnd) },
    ]
    return fields.filter((field) => field.bytes.length > 0)
  })
}

function varintLength(bytes: Uint8Array): number {
  return bytes.findIndex((byte) => byte < 0x80) + 1
}

function drawField({ role, bytes }: Field, emphasis?: Emphasis): ByteField {
  return { label: role, length: bytes.length, content: quoteBytes(bytes), ...(emphasis && { emphasis }) }
}

/** Draws the component that has the marked field. */
export function drawFields(fields: readonly Field[], marked: Field, fault: string): BytesFigure {
  const own = fields.filter(({ component }) => component === marked.component)
  const drawn = own.map((field) => drawField(field, field === marked ? 'subject' : undefined))
  const rows = [{ label: `from byte ${own[0]!.start}`, fields: drawn, fault }]
  return { kind: 'bytes', name: `The input's ${marked.component.protocol} component, in hex`, rows }
}

/** Draws a component's correct bytes above those that were written. Both rows end at the wrong field. */
export function compareFields(fields: readonly Field[], wrong: Field, written: Uint8Array): BytesFigure {
  const own = fields.filter(({ component }) => component === wrong.component)
  const correct = own.slice(0, own.indexOf(wrong)).map((field) => drawField(field))
  const last = written.length === 0 ? drawField(wrong, 'missing') : drawField({ ...wrong, bytes: written }, 'wrong')
  const rows = [
    { label: 'expected', fields: [...correct, drawField(wrong, 'subject')] },
    { label: 'yours', fields: [...correct, last] },
  ]
  return { kind: 'bytes', name: `The ${wrong.component.protocol} component up to its ${wrong.role}, in hex`, rows }
}

/** Draws each byte of the input at its offset, and highlights the varint. */
export function drawVarint(input: Uint8Array, start: number, end: number): SlotsFigure {
  const maxBytes = 8
  const slots = Array.from(input, (byte, offset): Slot => ({
    label: formatBytes(Uint8Array.of(byte)),
    detail: `at ${offset}`,
    ...(offset >= start && offset < end && { emphasis: 'subject' }),
  }))
  return {
    kind: 'slots',
    name: 'The input, in hex',
    rows: [{ label: 'bytes', slots: slots.slice(0, end + 1).slice(-maxBytes) }],
  }
}

function shorten(value: unknown): string {
  const text = typeof value === 'string' ? value : show(value)
  return text.length > quotedCharacters ? `${text.slice(0, quotedCharacters)}…` : text
}

function drawComponent(component: unknown, emphasis?: Emphasis): Slot {
  const { protocol, value } = fieldsOf(component)
  return { label: shorten(protocol), ...(value !== '' && { detail: shorten(value) }), ...(emphasis && { emphasis }) }
}

/** Draws both lists around the index at which they first differ. */
export function compareComponents(
  expected: readonly MultiaddrComponent[],
  actual: readonly Data[],
  index: number,
): SlotsFigure {
  const draw = (components: readonly unknown[], emphasis: Emphasis): Slot[] =>
    components.map((each, i) => drawComponent(each, i === index ? emphasis : undefined)).slice(0, index + 2)
  const missing = index < actual.length ? [] : [drawComponent(expected[index], 'missing')]
  const rows = [
    { label: 'expected', slots: draw(expected, 'subject') },
    { label: 'yours', slots: [...draw(actual, 'wrong'), ...missing] },
  ]
  return { kind: 'slots', name: 'Components', rows }
}

/** Draws the text just before and after each offset. */
export function drawOffsets(
  text: string,
  offsets: { readonly expected: number; readonly yours?: number },
): SlotsFigure {
  const rows = Object.entries(offsets).map(([name, at]) => {
    const start = Math.max(0, at - quotedCharacters)
    const before = at <= 0 ? [] : [{ label: `${start > 0 ? '…' : ''}${text.slice(start, at)}` }]
    const edge = at === text.length ? '(the end)' : '(outside the text)'
    const after: Slot = {
      label: at >= 0 && at < text.length ? shorten(text.slice(at)) : edge,
      emphasis: name === 'yours' ? 'wrong' : 'subject',
    }
    return { label: `${name}: ${at}`, slots: [...before, after] }
  })
  return { kind: 'slots', name: 'The input, split at the error', rows }
}

/** Draws the components, with those of a relay circuit in a second row. */
export function drawComponents(
  components: readonly MultiaddrComponent[],
  subject?: MultiaddrComponent,
  emphasis: Emphasis = 'subject',
): SlotsFigure {
  const slots = components.map((component) => drawComponent(component, component === subject ? emphasis : undefined))
  const circuit = components.findIndex(({ protocol }) => protocol === 'p2p-circuit')
  const rows =
    circuit < 0
      ? [{ label: 'address', slots }]
      : [
          { label: 'relay', slots: slots.slice(0, circuit) },
          { label: 'circuit', slots: slots.slice(circuit) },
        ]
  return { kind: 'slots', name: 'The components of the input', rows }
}
