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

export function sizeFigure(length: number): BytesFigure {
  const difference = Math.abs(length - cellBytes)
  const rest: ByteField =
    length < cellBytes
      ? { label: 'rest', length: difference, emphasis: 'missing' }
      : { label: 'extra', length: difference, emphasis: 'wrong' }
  return {
    kind: 'bytes',
    name: 'The size of the cell',
    rows: [
      { label: 'expected', fields: [{ label: 'cell', length: cellBytes, emphasis: 'subject' }] },
      { label: 'yours', fields: [{ label: 'cell', length: Math.min(length, cellBytes) }, rest] },
    ],
  }
}

/** Draws a cell, and marks the part in which the bytes from `start` to `end` lie. */
export function markedCell(
  label: string,
  bytes: Uint8Array,
  { start, end }: { readonly start: number; readonly end: number },
): ByteRow {
  const field = (name: string, from: number, to: number): ByteField => ({
    label: name,
    length: to - from,
    ...(from <= start && start < to && { emphasis: 'wrong', content: previewBytes(bytes.subarray(from, to)) }),
  })
  const body =
    start < headerBytes
      ? [field('body', headerBytes, bytes.length)]
      : [field('body', headerBytes, start), field('same', start, end), field('rest', end, bytes.length)]
  const fields = [field('key', 0, keyBytes), field('nonce', keyBytes, headerBytes), ...body]
  return { label, fields: fields.filter(({ length }) => length > 0) }
}

/** @param result what the client reported, if anything */
export function responseFigure(hops: number, text: string, result: string | undefined): SlotsFigure {
  const layers = Array.from({ length: hops }, (_, i) => ({ label: `layer ${i + 1}`, detail: `path[${i}]` }))
  const reported: Slot =
    result === undefined ? { label: 'text', emphasis: 'missing' } : { label: 'text', detail: result, emphasis: 'wrong' }
  return {
    kind: 'slots',
    name: 'The response, from the outside in',
    rows: [
      { label: 'received', slots: [...layers, { label: 'text', detail: text, emphasis: 'subject' }] },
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
