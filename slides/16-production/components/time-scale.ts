// The time axis that this module's pictures share. Times are in milliseconds from the start of the slot.
export const deadlineMs = 4000
export const slotMs = 12_000

export interface TimeScale {
  readonly from: number
  readonly until: number
  /** Times outside the axis map to its ends. */
  readonly x: (time: number) => number
  readonly timeAt: (x: number) => number
}

export function timeScale(from: number, until: number, left: number, right: number): TimeScale {
  const clamp = (share: number): number => Math.max(0, Math.min(1, share))
  return {
    from,
    until,
    x: (time) => left + (right - left) * clamp((time - from) / (until - from)),
    timeAt: (x) => from + (until - from) * clamp((x - left) / (right - left)),
  }
}

export const seconds = (millis: number): string => `${Number((millis / 1000).toFixed(2))}\u00A0s`
