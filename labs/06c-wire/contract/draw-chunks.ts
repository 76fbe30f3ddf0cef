import type { ByteField, ByteRow, BytesFigure } from '@peerlab/engine/judging'
import type { Step } from './script.ts'

const maxRows = 3
const endings = { close: 'before its FIN', reset: 'before its RST', lastBytes: 'together with its FIN' }

/** Draws the decoded chunks around the first cut, or the last chunks if nothing was cut. */
export function drawChunks(steps: readonly Step[], cuts: readonly number[]): BytesFigure | undefined {
  const rows: ByteRow[] = []
  let fields: ByteField[] = []
  const endChunk = (fault?: string): void => {
    if (fields.length > 0) rows.push({ label: `chunk ${rows.length + 1}`, fields, ...(fault && { fault }) })
    fields = []
  }
  let offset = 0
  for (const { send = [] } of steps) {
    for (const { bytes, ...meaning } of send) {
      const inside = cuts.map((cut) => cut - offset).filter((cut) => cut > 0 && cut < bytes.length)
      let start = 0
      if (cuts.includes(offset)) endChunk(`cut before the ${meaning.label}`)
      for (const cut of inside) {
        fields.push({ ...meaning, length: cut - start, emphasis: 'subject' })
        endChunk(`cut after byte ${cut} of the ${bytes.length}-byte ${meaning.label}`)
        start = cut
      }
      if (start === 0) fields.push({ ...meaning, length: bytes.length })
      else fields.push({ label: 'the rest', length: bytes.length - start, emphasis: 'subject' })
      offset += bytes.length
    }
    endChunk()
  }
  if (rows.length === 0) return undefined
  const firstCut = rows.findIndex(({ fault }) => fault !== undefined)
  const shown = firstCut < 0 ? rows.slice(-2) : rows.slice(firstCut, firstCut + maxRows)
  const end = steps.find((step) => step.end !== undefined)?.end
  const name = end === undefined ? 'What the peer sent' : `What the peer sent ${endings[end]}`
  return { kind: 'bytes', name, rows: shown }
}
