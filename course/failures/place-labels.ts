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
  /** Large text above the rest. */
  readonly headline: string | undefined
  /** The full text, and then shorter ones for when there's no room. */
  readonly texts: readonly string[]
  /** A last resort, for when every text would hide an arrow. */
  readonly abbreviation?: string
  /** The start of the text, which is set in bold. */
  readonly keyword?: string | undefined
  readonly tone: 'ink' | 'soft' | 'right' | 'wrong' | 'special'
  /** The points that the label may touch, best first. */
  readonly anchors: readonly Point[]
  /** True to prefer the left and right of an anchor to its top and bottom. */
  readonly isBeside: boolean
  /** Areas in which the label would seem to belong to something else. */
  readonly ambiguous?: readonly Box[]
}

export interface Label extends Box, Pick<LabelRequest, 'tone' | 'keyword'> {
  readonly headlines: readonly string[]
  readonly lines: readonly string[]
  readonly anchor: 'start' | 'middle' | 'end'
}

/** Estimates of a character's size in pixels, for the fonts in `styles.ts`. */
export const textChar = { width: 7.9, height: 18 }
export const headlineChar = { width: 10.6, height: 23 }

/** In pixels. A keyword is set in bold, which is wider. */
const boldAllowance = 8
const maxLines = 2
/** In pixels. A centered label that moved further would no longer seem to belong to its anchor. */
const maxSlide = 45
const passCount = 3
const rankCost = 0.3
/** More than the cost of crossing a lifeline, and less than that of lying along an arrow. */
const abbreviationCost = 800
const omissionCost = 100
const ambiguityCost = 200
const headlineLineCost = 120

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
const above = [
  [0, -1],
  [1, -1],
  [-1, -1],
] as const
const below = [
  [0, 1],
  [1, 1],
  [-1, 1],
] as const

interface Option {
  readonly label: Label
  readonly cost: number
}

/** Returns the labels that have a headline first. */
export function placeLabels(requests: readonly LabelRequest[], frame: Box, obstacles: readonly Box[]): Label[] {
  const choices = requests
    .toSorted((a, b) => Number(!a.headline) - Number(!b.headline))
    .map((request) => listOptions(request, frame, obstacles))
  const placed: Label[] = []
  // Each label starts in its best position, and the cost of covering another label rises with each pass.
  for (let pass = 0; pass < passCount; pass++) {
    for (const [i, options] of choices.entries()) {
      const others = placed.toSpliced(i, 1).map(withMargin)
      const costs = options.map(({ label, cost }) => cost + pass * 4 * coveredArea(label, others))
      placed[i] = options[costs.indexOf(Math.min(...costs))]!.label
    }
  }
  return placed
}

/** Prices each position as if there were no other labels. */
function listOptions(request: LabelRequest, frame: Box, obstacles: readonly Box[]): Option[] {
  const { abbreviation, ambiguous = [] } = request
  const full = candidatesFor(request)
  const abbreviated = abbreviation === undefined ? [] : candidatesFor({ ...request, texts: [abbreviation] })
  return [...full, ...abbreviated].map((candidate, rank) => {
    const label = candidate.anchor === 'middle' ? slideInto(frame, candidate) : candidate
    const areaOutside = label.width * label.height - overlap(label, frame)
    const cost =
      rank * rankCost +
      40 * areaOutside +
      2 * coveredArea(label, obstacles) +
      (label.lines.join(' ') === request.texts[0] ? 0 : omissionCost) +
      headlineLineCost * label.headlines.length +
      (coveredArea(label, ambiguous) > 0 ? ambiguityCost : 0) +
      (rank < full.length ? 0 : abbreviationCost)
    return { label, cost }
  })
}

function slideInto(frame: Box, label: Label): Label {
  const x = Math.max(frame.x, Math.min(label.x, frame.x + frame.width - label.width))
  return Math.abs(x - label.x) <= maxSlide ? { ...label, x } : label
}

function coveredArea(label: Box, boxes: readonly Box[]): number {
  return boxes.reduce((sum, box) => sum + overlap(label, box), 0)
}

/** Two labels that touch side by side would read as one. */
function withMargin(box: Box): Box {
  return { ...box, x: box.x - textChar.width, width: box.width + 2 * textChar.width }
}

function candidatesFor({ headline, texts, keyword, tone, anchors, isBeside }: LabelRequest): Label[] {
  const gapX = isBeside ? 16 : 2
  const gapY = isBeside ? 2 : 7
  // A fault is usually the last arrow, which leaves room below it.
  const across = headline === undefined ? [...above, ...below] : [...below, ...above]
  const wrappings = texts.flatMap((text) =>
    [48, 36, 26, 16, 11].map((maxLength) => ({ maxLength, lines: wrap(text, maxLength) })),
  )
  const compact = wrappings.filter(({ lines }) => lines.length <= maxLines)
  return (compact.length > 0 ? compact : wrappings).flatMap(({ maxLength, lines }) => {
    const headlines = wrap(headline ?? '', Math.floor((maxLength * textChar.width) / headlineChar.width))
    const width = Math.max(
      ...headlines.map((line) => headlineChar.width * line.length),
      ...lines.map((line, i) => textChar.width * line.length + (i === 0 && keyword ? boldAllowance : 0)),
    )
    const height = textChar.height * lines.length + headlineChar.height * headlines.length
    return anchors.flatMap((anchor) =>
      (isBeside ? beside : across).map(([dx, dy]): Label => {
        const x = anchor.x + dx * gapX + ((dx - 1) * width) / 2
        const y = anchor.y + dy * (isBeside && dx === 0 ? gapX : gapY) + ((dy - 1) * height) / 2
        return {
          headlines,
          keyword,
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
