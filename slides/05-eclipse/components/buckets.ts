import { toneName } from '@peerlab/ui/figures'

/** Who is behind an address: an honest node (`good`), the attacker (`bad`), nobody (`dead`), or unverified (`idle`). */
export type Owner = 'good' | 'bad' | 'dead' | 'idle'

/** A deck may write an owner's tone as a letter. */
export const ownerName = (owner: Owner): Owner => toneName(owner) as Owner
export type Buckets = readonly (readonly Owner[])[]

export interface AddressMark {
  readonly owner: Owner
  readonly x: number
  readonly y: number
  readonly r: number
}

/**
 * Places every address in a grid of buckets, which fill from the bottom.
 *
 * @param cell the size of one bucket, in pixels
 * @param slots the number of addresses to make room for in each bucket. A fuller bucket raises it.
 */
export function placeAddresses(
  buckets: Buckets,
  columns: number,
  cell: { readonly width: number; readonly height: number },
  slots = 1,
): AddressMark[] {
  const capacity = Math.max(slots, ...buckets.map(({ length }) => length))
  const inset = 0.1 * Math.min(cell.width, cell.height)
  const width = cell.width - 2 * inset
  const height = cell.height - 2 * inset
  const perRow = Math.min(capacity, Math.max(1, Math.round(Math.sqrt((capacity * width) / height))))
  const stepX = width / perRow
  const stepY = height / Math.ceil(capacity / perRow)
  return buckets.flatMap((owners, bucket) =>
    owners.map(ownerName).map((owner, slot) => ({
      owner,
      x: (bucket % columns) * cell.width + inset + ((slot % perRow) + 0.5) * stepX,
      y: (Math.floor(bucket / columns) + 1) * cell.height - inset / 2 - (Math.floor(slot / perRow) + 0.5) * stepY,
      r: Math.min(stepX, stepY) * (owner === 'good' || owner === 'idle' ? 0.36 : 0.48),
    })),
  )
}

/** Makes up a table for a static figure, by scattering `pattern` over `count` buckets. `undefined` leaves one empty. */
export function sampleBuckets(count: number, pattern: readonly (Owner | undefined)[]): Buckets {
  return Array.from({ length: count }, (_, i) => {
    const owner = pattern[((7 * i * i + 3 * i) % 257) % pattern.length]
    return owner ? [owner] : []
  })
}

/** Returns the middle of one of the `count` buckets of a `BucketGrid`, in pixels. */
export function bucketCenter(
  bucket: number,
  count: number,
  { columns, width, height }: Record<'columns' | 'width' | 'height', number>,
): { readonly x: number; readonly y: number } {
  return {
    x: (((bucket % columns) + 0.5) * width) / columns,
    y: ((Math.floor(bucket / columns) + 0.55) * height) / Math.ceil(count / columns),
  }
}
