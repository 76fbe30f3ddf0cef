/** UI text for the partition, pieces, and replicas views. */

export const sidesStrings = {
  name: 'both sides',
  label: 'The state of each side of the network.',
  isCut: 'The network is partitioned.',
  isWhole: 'The network is connected.',
  noBlock: 'no blocks yet',
  sides: { near: 'near side', far: 'far side' },
  nodes: (nodes: number) => `${nodes} ${nodes === 1 ? 'node' : 'nodes'}`,
  followers: (nodes: number) => `followed by ${nodes}`,
  discarded: (blocks: number) => `${blocks} ${blocks === 1 ? 'block' : 'blocks'} discarded`,
  known: (nodes: number, of: number) => `on ${nodes} of ${of}`,
  pay: (to: string) => `pay ${to}`,
  reversed: (to: string) => `pay ${to}: reversed`,
  overwritten: 'overwritten',
  missing: 'missing',
  payment: (to: string, near: number, far: number, hasVanished: boolean) =>
    `The payment to ${to} is confirmed on ${near} nodes on the near side and ${far} on the far side` +
    (hasVanished ? '; it was reversed.' : '.'),
} as const

export const piecesStrings = {
  name: 'pieces',
  label: (complete: number, nodes: number, lost: number) =>
    `Pieces by node: ${complete} of ${nodes} nodes have the whole file, and ${lost} of the pieces aren’t stored on any node.`,
} as const

export const copiesStrings = {
  name: 'replicas',
  label: (objects: number, lost: number) => `The replicas of ${objects} objects over time. ${lost} objects are lost.`,
} as const
