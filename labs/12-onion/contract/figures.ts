/** Draws cells as their fields, and circuits as their relays. */
import type { ByteField, ByteRow, BytesFigure, Emphasis, Slot, SlotsFigure } from '@peerlab/engine/judging'
import { cellBytes } from '@peerlab/engine/protocols'

export const keyBytes = 32
export const nonceBytes = 12
export const headerBytes = keyBytes + nonceBytes

export function previewBytes(bytes: Uint8Array): string {
  const shown = Array.from(bytes.subarray(0, 3), (byte) => byte.toString(16).padStart(2, '0'))
  return shown.join(' ') + (bytes.length > shown.length ? '…' : '')
}

/** The fields of a cell as a relay receives it. */
export function cellFields(paddingBytes: number, ciphertext: Pick<ByteField, 'content'> = {}): ByteField[] {
  return [
    { label: 'key', length: keyBytes },
    { label: 'nonce', length: nonceBytes },
    { label: 'ciphertext', length: cellBytes - headerBytes - paddingBytes, emphasis: 'subject', ...ciphertext },
    ...(paddingBytes > 0 ? [{ label: 'padding', length: paddingBytes }] : []),
  ]
}

/** Compares two layouts, and marks the fields whose length or position is wrong. */
export function layoutFigure(name: string, expected: readonly ByteField[], actual: readonly ByteField[]): BytesFigure {
  const marked = actual.map((field, i): ByteField => {
    const wanted = expected[i]
    if (field.label === wanted?.label && field.length === wanted.length) return field
    return wanted && field.length === 0 ? { ...wanted, emphasis: 'missing' } : { ...field, emphasis: 'wrong' }
  })
  const rows = [
    { label: 'expected', fields: expected.filter(({ length }) => length > 0) },
    { label: 'yours', fields: marked.filter(({ length }) => length > 0) },
  ]
  return { kind: 'bytes', name, rows }
}

export function paddedFields(layersLength: number, length: number): ByteField[] {
  return [
    { label: 'layers', length: Math.min(layersLength, length) },
    { label: 'padding', length: Math.max(0, length - layersLength) },
  ]
}

/** @param layersLength The length without padding, if it's known. */
export function sizeFigure(length: number, layersLength?: number): BytesFigure {
  const fields = (total: number): ByteField[] =>
    layersLength === undefined ? [{ label: 'cell', length: total }] : paddedFields(layersLength, total)
  return layoutFigure('The cell', fields(cellBytes), fields(length))
}

export function zeroPaddingFigure(cell: Uint8Array, layersLength: number): BytesFigure {
  const layers = { label: 'layers', length: layersLength }
  const padding = { label: 'padding', length: cell.length - layersLength }
  const rows: ByteRow[] = [
    { label: 'expected', fields: [layers, { ...padding, content: 'random' }] },
    {
      label: 'yours',
      fields: [layers, { ...padding, content: previewBytes(cell.subarray(layersLength)), emphasis: 'wrong' }],
    },
  ]
  return { kind: 'bytes', name: 'The cell', rows }
}

/** Compares what a relay might use to recognize a replay. */
export function headersFigure(node: number, earlier: Uint8Array, dropped: Uint8Array): SlotsFigure {
  const header = (cell: Uint8Array): Slot[] => [
    { label: 'public key', detail: previewBytes(cell) },
    { label: 'nonce', detail: previewBytes(cell.subarray(keyBytes)), emphasis: 'subject' },
  ]
  const rows = [
    { label: 'earlier cell', slots: header(earlier) },
    { label: 'this cell', slots: header(dropped), fault: 'dropped' },
  ]
  return { kind: 'slots', name: `Two cells that node ${node} received`, rows }
}

/** Draws a cell, and marks the part in which the bytes from `start` to `end` lie. */
export function markedCell(
  label: string,
  bytes: Uint8Array,
  { start, end }: { readonly start: number; readonly end: number },
  emphasis: Emphasis = 'wrong',
): ByteRow {
  const field = (name: string, from: number, to: number): ByteField => ({
    label: name,
    length: to - from,
    ...(from <= start && start < to && { emphasis, content: previewBytes(bytes.subarray(from, to)) }),
  })
  const body =
    start < headerBytes
      ? [field('body', headerBytes, bytes.length)]
      : [field('body', headerBytes, start), field('repeated', start, end), field('body', end, bytes.length)]
  const fields = [field('key', 0, keyBytes), field('nonce', keyBytes, headerBytes), ...body]
  return { label, fields: fields.filter(({ length }) => length > 0) }
}

/** @param result what the client reported, if anything */
export function responseFigure(hops: number, text: string, result: string | undefined): SlotsFigure {
  const layers = Array.from({ length: hops }, (_, i) => ({
    label: `path[${i}]`,
    detail: i === 0 ? 'peel first' : 'peel next',
  }))
  const reported: Slot =
    result === undefined ? { label: 'text', emphasis: 'missing' } : { label: 'text', detail: result, emphasis: 'wrong' }
  return {
    kind: 'slots',
    name: 'The response, from the outside in',
    rows: [
      {
        label: 'received',
        slots: [...layers, { label: 'text', ...(result !== undefined && { detail: text }), emphasis: 'subject' }],
      },
      { label: 'reported', slots: [reported] },
    ],
  }
}

export interface DrawnCircuit {
  readonly label: string
  readonly relays: readonly number[]
  /** The position of the relay to mark. */
  readonly marked: number
  readonly emphasis?: Emphasis
}

export function circuitsFigure(name: string, circuits: readonly DrawnCircuit[]): SlotsFigure {
  const rows = circuits.slice(0, 4).map(({ label, relays, marked, emphasis = 'wrong' }) => ({
    label,
    slots: relays.slice(0, 8).map((relay, i): Slot => ({ label: `node ${relay}`, ...(i === marked && { emphasis }) })),
  }))
  return { kind: 'slots', name: `${name}, from entry to exit`, rows }
}
