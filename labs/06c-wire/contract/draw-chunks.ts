import type { ByteField, ByteRow, BytesFigure } from '@peerlab/engine/judging'
import type { Step } from './script.ts'

const maxRows = 3

/** Draws the decoded chunks around the first cut, if there is one. */
export function drawChunks(steps: readonly Step[], cuts: readonly number[]): BytesFigure | undefined {
  const rows: ByteRow[] = []
  let fields: ByteField[] = []
  const cutRows: number[] = []
  const endChunk = (): void => {
    if (fields.length > 0) rows.push({ label: `chunk ${rows.length + 1}`, fields })
    fields = []
  }
  const cutChunk = (): void => {
    if (fields.length > 0) cutRows.push(rows.length)
    endChunk()
  }
  let offset = 0
  for (const { send = [] } of steps) {
    for (const { bytes, summary: _, ...meaning } of send) {
      const inside = cuts.map((cut) => cut - offset).filter((cut) => cut > 0 && cut < bytes.length)
      let start = 0
      if (cuts.includes(offset)) cutChunk()
      for (const cut of inside) {
        fields.push({ ...meaning, length: cut - start, emphasis: 'subject' })
        cutChunk()
        start = cut
      }
      if (start === 0) fields.push({ ...meaning, length: bytes.length })
      else fields.push({ label: `more ${meaning.label}`, length: bytes.length - start, emphasis: 'subject' })
      offset += bytes.length
    }
    endChunk()
  }
  const [firstCut] = cutRows
  if (firstCut === undefined) return undefined
  return { kind: 'bytes', name: 'What the peer sent', rows: rows.slice(firstCut, firstCut + maxRows) }
}

/** Says where a cut falls, such as `after byte 3 of the 12-byte DATA header`. */
export function describeCut(steps: readonly Step[], cut: number): string {
  let offset = cut
  for (const { label, bytes } of steps.flatMap(({ send = [] }) => send)) {
    if (offset === 0) return `before the ${label}`
    if (offset < bytes.length) return `after byte ${offset} of the ${bytes.length}-byte ${label}`
    offset -= bytes.length
  }
  return 'at the end'
}
