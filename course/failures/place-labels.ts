/** Puts each label of a diagram where it covers the least. */

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Box extends Point {
  readonly width: number
  readonly height: number
}

export interface LabelRequest {
  /** Large text above the rest. A label that has one is placed first. */
  readonly headline: string | undefined
  /** The full text, and then shorter ones for when there's no room. */
  readonly texts: readonly string[]
  /** A last resort, for when every text would hide an arrow. */
  readonly abbreviation?: string
  readonly tone: 'ink' | 'soft' | 'right' | 'wrong' | 'special'
  /** The points that the label may touch, best first. */
  readonly anchors: readonly Point[]
  /** True to prefer the left and right of an anchor to its top and bottom. */
  readonly isBeside: boolean
}

export interface Label extends Box, Pick<LabelRequest, 'tone'> {
  readonly headlines: readonly string[]
  readonly lines: readonly string[]
  readonly anchor: 'start' | 'middle' | 'end'
}

/** Estimates of a character's size in pixels, for the fonts in `styles.ts`. */
export const textChar = { width: 7.9, height: 18 }
export const headlineChar = { width: 10.6, height: 23 }

const maxLines = 2
/** More than the cost of crossing a lifeline, and less than that of lying along an arrow. */
const abbreviationCost = 600

/** Each pair is a direction from the anchor, in x and y. */
const beside = [
  [1, 0],
  [-1, 0],
  [1, -1],
  [-1, -1],
  [1, 1],
  [-1, 1],
  [0, 1],
  [0, -1],
] as const
const across = [
  [0, -1],
  [1, -1],
  [-1, -1],
  [0, 1],
  [1, 1],
  [-1, 1],
] as const

export function placeLabels(requests: readonly LabelRequest[], frame: Box, obstacles: readonly Box[]): Label[] {
  const placed: Label[] = []
  const cost = (label: Label): number =>
    10 * (label.width * label.height - overlap(label, frame)) +
    placed.reduce((sum, other) => sum + 4 * overlap(label, withMargin(other)), 0) +
    obstacles.reduce((sum, other) => sum + 2 * overlap(label, other), 0)
  for (const request of requests.toSorted((a, b) => Number(!a.headline) - Number(!b.headline))) {
    const { abbreviation } = request
    const full = candidatesFor(request)
    const abbreviated = abbreviation === undefined ? [] : candidatesFor({ ...request, texts: [abbreviation] })
    const options = [...full, ...abbreviated]
    const costs = options.map((label, rank) => cost(label) + rank + (rank < full.length ? 0 : abbreviationCost))
    placed.push(options[costs.indexOf(Math.min(...costs))]!)
  }
  return placed
}

/** Two labels that touch side by side would read as one. */
function withMargin(box: Box): Box {
  return { ...box, x: box.x - textChar.width, width: box.width + 2 * textChar.width }
}

function candidatesFor({ headline, texts, tone, anchors, isBeside }: LabelRequest): Label[] {
  const gapX = isBeside ? 16 : 2
  const gapY = isBeside ? 2 : 7
  const wrappings = texts.flatMap((text) =>
    [48, 36, 26, 16, 11].map((maxLength) => ({ maxLength, lines: wrap(text, maxLength) })),
  )
  const compact = wrappings.filter(({ lines }) => lines.length <= maxLines)
  return (compact.length > 0 ? compact : wrappings).flatMap(({ maxLength, lines }) => {
    const headlines = wrap(headline ?? '', Math.floor((maxLength * textChar.width) / headlineChar.width))
    const width = Math.max(
      ...headlines.map((line) => headlineChar.width * line.length),
      ...lines.map((line) => textChar.width * line.length),
    )
    const height = textChar.height * lines.length + headlineChar.height * headlines.length
    return anchors.flatMap((anchor) =>
      (isBeside ? beside : across).map(([dx, dy]): Label => {
        const x = anchor.x + dx * gapX + ((dx - 1) * width) / 2
        const y = anchor.y + dy * (isBeside && dx === 0 ? gapX : gapY) + ((dy - 1) * height) / 2
        return {
          headlines,
          tone,
          lines,
          x,
          y,
          width,
          height,
          anchor: (['end', 'middle', 'start'] as const)[dx + 1]!,
        }
      }),
    )
  })
}

/** Breaks after a comma if it can, and otherwise at a space, so a long word gets a line of its own. */
function wrap(text: string, maxLength: number): string[] {
  const clause = `\\S.{0,${maxLength - 1}}(?:$|(?<=,)(?= ))`
  const words = `\\S.{0,${maxLength - 1}}(?= )`
  return text.match(new RegExp(`${clause}|${words}|\\S+`, 'g')) ?? []
}

/** Returns the area that two boxes share. */
export function overlap(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return Math.max(0, width) * Math.max(0, height)
}

export function around({ x, y }: Point, radius: number): Box {
  return { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }
}

/** Returns evenly spaced points on a line, including both ends. */
export function along(start: Point, end: Point, steps: number): Point[] {
  return Array.from({ length: steps + 1 }, (_, i) => ({
    x: start.x + ((end.x - start.x) * i) / steps,
    y: start.y + ((end.y - start.y) * i) / steps,
  }))
}
