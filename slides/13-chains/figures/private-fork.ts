import { branches, type Branch, type ForkBlock } from './fork.ts'

/** A miner that withholds its blocks. The others follow the longest published chain, and keep their own in a tie. */
export class PrivateFork {
  readonly blocks: { readonly branch: Branch; readonly parent: number; readonly height: number }[] = []
  /** The index of the block that each side mines on, or -1 before the first. */
  readonly tips = { yours: -1, public: -1 }

  get lead(): number {
    return this.heightOf('yours') - this.heightOf('public')
  }

  /** The side that mined each block of the public chain, oldest first. */
  get rewards(): Branch[] {
    return this.#chainTo(this.tips.public).map((index) => this.blocks[index]!.branch)
  }

  heightOf(branch: Branch): number {
    return this.blocks[this.tips[branch]]?.height ?? 0
  }

  mine(branch: Branch): void {
    this.blocks.push({ branch, parent: this.tips[branch], height: this.heightOf(branch) + 1 })
    this.tips[branch] = this.blocks.length - 1
  }

  /** Returns whether the other miners switch to your branch. */
  publish(): boolean {
    if (this.lead <= 0) return false
    this.tips.public = this.tips.yours
    return true
  }

  abandon(): void {
    this.tips.yours = this.tips.public
  }

  /** The number of block heights that a picture needs, including the blocks that are being mined. */
  get columns(): number {
    return Math.max(this.heightOf('yours'), this.heightOf('public')) + 1
  }

  /**
   * @param step the horizontal distance between blocks
   * @param isMining adds the block that each side is working on
   */
  layOut(step: number, isMining: boolean): ForkBlock[] {
    const accepted = this.#chainTo(this.tips.public)
    const secret = this.#chainTo(this.tips.yours)
    const xOf = (height: number): number => 36 + step * (height - 0.5)
    const found = this.blocks.map(({ branch, parent, height }, i): ForkBlock => ({
      x: xOf(height),
      branch,
      parent,
      state: accepted.includes(i) ? 'accepted' : secret.includes(i) ? 'pending' : 'stale',
      lines: [String(height)],
    }))
    const next = branches.map((branch): ForkBlock => ({
      x: xOf(this.heightOf(branch) + 1),
      branch,
      parent: this.tips[branch],
      state: 'next',
    }))
    return isMining ? [...found, ...next] : found
  }

  #chainTo(tip: number): number[] {
    return tip < 0 ? [] : [...this.#chainTo(this.blocks[tip]!.parent), tip]
  }
}
