import type { Insertion, Shift } from './syntax-tree.ts'

const base64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

/** Returns the `mappings` of a source map for the result of `withInsertions`. No insertion may have a line break. */
export function mapInsertions(source: string, insertions: readonly Insertion[]): string {
  // Each token gets a segment, because a later transform's map is only as precise as this one.
  const tokens = [...source.matchAll(/\w+|\S|\n/g)].map(({ index }): Insertion => [index, ''])
  const lines: string[][] = [[]]
  let lineStart = 0
  let shift = 0
  let previous = [0, 0, 0, 0]
  for (const [offset, text, origin] of [...insertions, ...tokens].sort(([a], [b]) => a - b)) {
    if (text === '' && source[offset] === '\n') {
      lines.push([])
      lineStart = offset + 1
      shift = 0
      previous[0] = 0
      continue
    }
    const column = offset - lineStart
    const segment = [column + shift, 0, (origin?.line ?? lines.length) - 1, origin?.column ?? column]
    lines.at(-1)!.push(segment.map((value, i) => toVlq(value - previous[i]!)).join(''))
    previous = segment
    shift += text.length
  }
  return lines.map((segments) => segments.join(',')).join(';')
}

/** Updates a source map after `withInsertions` has edited its generated code. Inserted text maps to the code at its position. */
export function shiftColumns<T extends { readonly mappings: string }>(map: T, shifts: readonly Shift[]): T {
  let next = 0
  const lines = map.mappings.split(';').map((segments, line) => {
    while (next < shifts.length && shifts[next]!.line < line) next++
    if (shifts[next]?.line !== line) return segments
    let column = 0
    // A segment's first number is its generated column, relative to the previous segment's.
    return segments.replace(/([g-z\d+/]*[A-Za-f])([^,]*)/g, (_, first: string, rest: string) => {
      let distance = fromVlq(first)
      column += distance
      while (shifts[next]?.line === line && shifts[next]!.column < column) distance += shifts[next++]!.length
      return toVlq(distance) + rest
    })
  })
  return { ...map, mappings: lines.join(';') }
}

/** Ignores the sign bit, because generated columns never decrease. */
function fromVlq(digits: string): number {
  return [...digits].reduceRight((value, digit) => 32 * value + (base64.indexOf(digit) % 32), 0) >> 1
}

function toVlq(value: number): string {
  let rest = value < 0 ? 1 - 2 * value : 2 * value
  let digits = ''
  for (; rest >= 32; rest >>= 5) digits += base64[32 + (rest % 32)]
  return digits + base64[rest]
}
