import { deriveStream } from '@peerlab/engine'
import { Tween, type Point } from '@peerlab/ui/figures'

export const sites = ['Oslo', 'Lima', 'Pune']
export const disksPerSite = 4
/** The first pieces are the photo's strips, and the rest are parity. Any this many recover the photo. */
export const needed = 4

/** The piece that each disk holds. */
export type Placement = ReadonlyMap<number, number>

export const placementOn = (disks: readonly number[]): Map<number, number> =>
  new Map(disks.map((disk, piece) => [disk, piece]))
export const siteOf = (disk: number): number => Math.floor(disk / disksPerSite)
export const siteX = (site: number, width: number): number =>
  width / 2 + (site - 1) * Math.min(170, width / sites.length)

export function diskPoint(disk: number, width: number): Point {
  return { x: siteX(siteOf(disk), width) + (disk % 2 ? 25 : -25), y: disk % disksPerSite < 2 ? 204 : 264 }
}

/** The disks that fail each month. The double failure catches an owner who leaves no margin. */
export const monthlyFailures = [1, 1, 1, 2, 1, 1, 1, 1]
export const fullPlacement: Placement = placementOn([0, 1, 4, 8, 2, 5, 6, 9])

/** A 4-of-8 file whose disks keep failing. A repair puts a new disk in each failed one's place. */
export class AgingPhoto extends Tween {
  placement = fullPlacement
  month = 0
  /** The number of pieces that each repair rebuilt. */
  readonly repairs: number[] = []
  /** The disks that this month's repair wrote to. */
  rebuilt: number[] = []

  get failed(): number[] {
    return [...fullPlacement.keys()].filter((disk) => !this.placement.has(disk))
  }

  /** In pieces, both downloaded and uploaded. */
  get traffic(): number {
    return this.repairs.reduce((sum, count) => sum + needed + count, 0)
  }

  get isLost(): boolean {
    return this.placement.size < needed
  }

  get isOver(): boolean {
    return this.isLost || this.month === monthlyFailures.length
  }

  age(): this {
    const failing = deriveStream(1, 'failures', this.month).sample(
      [...this.placement.keys()],
      monthlyFailures[this.month]!,
    )
    this.placement = new Map([...this.placement].filter(([disk]) => !failing.includes(disk)))
    this.rebuilt = []
    this.month++
    return this
  }

  repair(): void {
    if (this.isOver || this.failed.length === 0) return
    this.rebuilt = this.failed
    this.repairs.push(this.rebuilt.length)
    this.placement = fullPlacement
    this.play(1600)
  }
}
