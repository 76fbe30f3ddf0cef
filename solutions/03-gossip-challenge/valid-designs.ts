import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // The goal doesn't forbid delivering a rumor twice.
  {
    name: 'delivers-every-copy',
    changes: [
      [
        'const first = this',
        "this.#host.report('delivered', { id: copy.id, payload: copy.payload })\nconst first = this",
      ],
    ],
  },
]
