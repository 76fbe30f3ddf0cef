import { useKeyHere } from '../../page/keys.ts'

export interface SliderState {
  readonly value: number
  /** Defaults to 0. */
  readonly min?: number
  readonly max: number
  /** Defaults to 1. */
  readonly step?: number
  /** Swaps the up and down keys, for a handle whose value grows toward the bottom of the picture. */
  readonly growsDownward?: boolean
}

/** Handles the keys of a range input for an element with `role="slider"`. `moveTo` may get a value that's out of range. */
export function onSliderKey(event: KeyboardEvent, slider: SliderState, moveTo: (value: number) => void): void {
  const { value, min = 0, max, step = 1, growsDownward } = slider
  const up = growsDownward ? -step : step
  const stepsPerPage = Math.ceil((max - min) / step / 10)
  useKeyHere(event, {
    ArrowLeft: () => moveTo(value - step),
    ArrowRight: () => moveTo(value + step),
    ArrowUp: () => moveTo(value + up),
    ArrowDown: () => moveTo(value - up),
    PageUp: () => moveTo(value + stepsPerPage * up),
    PageDown: () => moveTo(value - stepsPerPage * up),
    Home: () => moveTo(min),
    End: () => moveTo(max),
  })
}
