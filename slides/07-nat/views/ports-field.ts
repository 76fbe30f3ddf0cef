/** Lays out an address's ports as a 256 × 256 grid, showing which are open, probed, and hit. */
import type { PunchingOddsInspection } from '@peerlab/engine/scenarios'
import type { Recording } from '../../../recording/recording.ts'

export interface PortsField {
  readonly open: readonly number[]
  readonly probed: readonly number[]
  /** The open port that a probe hit, once the reply has arrived. */
  readonly hit: number | undefined
}

// The view shows the first pair in the run.
const hard = 0
const easy = 1
const cells = 256

export function portsAt(recording: Recording, time: number): PortsField | undefined {
  const [one, other] = [hard, easy].map(
    (node) => recording.inspectionAt(node, time) as PunchingOddsInspection | undefined,
  )
  if (one === undefined || other === undefined) return undefined
  const { probes, probed } = other
  return { open: one.openPorts, probed, hit: probes === null ? undefined : probed[probes - 1] }
}

interface Size {
  readonly width: number
  readonly height: number
}

/** Returns the center of a port's cell. */
export function cellOf(port: number, { width, height }: Size): { readonly x: number; readonly y: number } {
  return { x: (((port % cells) + 0.5) * width) / cells, y: ((Math.floor(port / cells) + 0.5) * height) / cells }
}

/** Returns one SVG path that repeats the relative path `shape` at each port. */
export function marksOf(ports: readonly number[], size: Size, shape: string): string {
  return ports
    .map((port) => cellOf(port, size))
    .map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}${shape}`)
    .join('')
}
