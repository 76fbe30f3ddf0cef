/** A small grid network, and the queries that a flood from its center sends. */
export const side = 5
export const requester = 12

export interface Query {
  readonly from: number
  readonly to: number
  readonly isDuplicate: boolean
}

export function neighborsOf(node: number): readonly number[] {
  const column = node % side
  const inRow = [...(column > 0 ? [node - 1] : []), ...(column < side - 1 ? [node + 1] : [])]
  return [...inRow, node - side, node + side].filter((peer) => peer >= 0 && peer < side * side)
}

/** Each node forwards its first copy to every neighbor except the sender, until the query has made `ttl` hops. */
export function flood(ttl: number): readonly Query[] {
  const queries: Query[] = []
  const seen = new Set([requester])
  let forwarders = [{ from: requester, to: requester }]
  for (let hop = 0; hop < ttl; hop++) {
    const reached: Query[] = []
    for (const { from: sender, to: node } of forwarders) {
      for (const peer of neighborsOf(node).filter((each) => each !== sender)) {
        const query = { from: node, to: peer, isDuplicate: seen.has(peer) }
        queries.push(query)
        if (!query.isDuplicate) reached.push(query)
        seen.add(peer)
      }
    }
    forwarders = reached
  }
  return queries
}
