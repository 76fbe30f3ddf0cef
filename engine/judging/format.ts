/** Formats a node for a failure message. A negative number stands for an address that doesn't belong to any node. */

export function who(node: number): string {
  return node < 0 ? 'a nonexistent address' : `node ${node}`
}

/** Like {@link who}, but prefers the name that a scenario or a check gave the node. */
export function nameNode(node: number, nodeNames: readonly string[] | undefined): string {
  return nodeNames?.[node] ?? who(node)
}

export function names(nodes: readonly number[], word = 'node '): string {
  const shown = nodes.slice(0, 5).map((node) => (node < 0 ? 'a nonexistent address' : `${word}${node}`))
  return nodes.length > 5 ? `${shown.join(', ')} and ${nodes.length - 5} more` : shown.join(', ')
}

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`
}

/** Groups a number's thousands, as in `1,840`, whatever the system's locale. */
export function withCommas(value: number): string {
  return String(value).replace(/^\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ','))
}

export function ms(time: number): string {
  return `${Number(time.toFixed(1))} ms`
}

/** Ends the text with a period, unless it already ends a sentence. */
export function asSentence(text: string): string {
  return text.replace(/(?<![.?!])$/, '.')
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
