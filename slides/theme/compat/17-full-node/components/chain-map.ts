export * from '../../../../17-full-node/components/chain-map.ts'

/** How many blocks a healthy node can appear to be behind. */
export const tolerableLag = 3
