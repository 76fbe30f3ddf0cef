import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A repair may start as soon as it transfers at most 2.5 pieces per rebuilt piece.
  {
    name: 'repairs-as-soon-as-that-is-cheap',
    changes: [
      [
        'left.size - worstFire - 2 >= needed',
        'total - left.size < needed / 1.5 && left.size - Math.max(worstFire, 2) >= needed',
      ],
    ],
  },
  // The file has to survive a fire or two disk failures, but not both at once.
  {
    name: 'waits-as-long-as-it-can',
    changes: [['worstFire - 2', 'Math.max(worstFire, 2)']],
  },
  // Only the sites matter.
  {
    name: 'breaks-ties-at-random',
    changes: [['disks.filter(({ pieces })', 'this.#host.random.shuffle([...disks]).filter(({ pieces })']],
  },
]
