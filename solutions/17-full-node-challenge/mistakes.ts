import type { Mistake } from '@peerlab/engine/judging'

export const mistakes: readonly Mistake[] = [
  {
    name: 'validates-only-the-last-block',
    changes: [['blocks.some(', 'blocks.slice(-1).some(']],
    task: 'bronze',
    says: /has an invalid signature/,
  },
  {
    name: 'imports-ranges-as-they-arrive',
    changes: [['this.#import(peer.branch)', "this.#host.report('imported', { blocks })"]],
    task: 'bronze',
    says: /without its parent/,
  },
  {
    name: 'ignores-the-window',
    changes: [
      ['options.window', 'Infinity'],
      ['reservationMs = 600', 'reservationMs = 5000'],
    ],
    task: 'bronze',
    says: /had imported up to height \d+, and requested block/,
  },
  {
    name: 'blames-a-busy-peer',
    changes: [['peer.readyAt = this.#host.now + message.retryMs', 'this.#blame(from)']],
    task: 'bronze',
    says: /blamed node \d+, which serves valid blocks/,
  },
  {
    name: 'keeps-asking-the-forger',
    changes: [['return this.#blame(from)', 'return']],
    task: 'bronze',
    says: /never reported that peer as 'blamed'/,
  },
  {
    name: 'discards-blocks-that-dont-link',
    changes: [['this.#moveToRival(sender)', 'branch.buffer.delete(block.height)']],
    task: 'bronze',
    says: /should import the best chain's 983 blocks/,
  },
  {
    name: 'asks-every-peer-for-the-same-blocks',
    changes: [['reservationMs = 600', 'reservationMs = 0']],
    task: 'gold',
    says: /the goal was met, but at [\d.]+ seconds .*the longest wait/,
  },
]
