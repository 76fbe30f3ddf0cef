import { findScenario, type Tone } from '@peerlab/engine'
import type { PictureColumn, PictureRun } from './lab-picture.ts'

export interface Comparison extends PictureColumn {
  readonly label: string
  /** The value of a full bar. */
  readonly max: number
  /** One for each run. `share` is the length of its bar, from 0 to 1. */
  readonly cells: readonly { readonly text: string; readonly share: number; readonly tone: Tone }[]
}

/** Reads each of a scene's columns from one or more of its runs, on a common scale. */
export function compareRuns(runs: readonly PictureRun[]): Comparison[] {
  const { scene, spec } = runs[0]!
  const { measures } = findScenario(spec.scenario)
  return scene.columns.map((column) => {
    const readings = runs.map((run) => run.read(column))
    const fullScale = column.max ?? column.limit ?? (readings[0]!.isShare ? 1 : 0)
    const max = Math.max(fullScale, ...readings.map(({ number }) => number || 0))
    return {
      ...column,
      max,
      label: column.label ?? measures.find(({ name }) => name === column.value)?.label ?? column.value,
      cells: readings.map(({ text, number }, i) => ({
        text,
        share: Math.max(0, number / max) || 0,
        tone: runs[i]!.goalTone(column.value) ?? column.tone ?? 'good',
      })),
    }
  })
}
