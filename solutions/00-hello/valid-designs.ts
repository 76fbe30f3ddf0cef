import type { ValidDesign } from '@peerlab/engine/judging'

export const validDesigns: readonly ValidDesign[] = [
  // A message may have more fields than the task names.
  {
    name: 'adds-a-field',
    changes: [["{ type: 'welcome' }", "{ type: 'welcome', at: this.#host.now }"]],
  },
]
