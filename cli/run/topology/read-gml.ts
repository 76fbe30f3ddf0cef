import { GraphProblem, isLatencyName, latencyOf, type FileLink, type GraphFile } from './graph-file.ts'

/** A key and its value: a text, or a list of more. */
interface Entry {
  readonly key: string
  readonly value: string | readonly Entry[]
  readonly line: number
}

/** Himsolt, "GML: a portable graph file format", 1997: keys with numbers, texts in quotation marks, and lists in brackets. */
const token = /"([^"]*)"|([[\]])|([^\s[\]"]+)/g

/** Nodes go by their labels, which are what people gave them. */
export function readGml(text: string): GraphFile {
  const graph = listAt(entriesOf(text), 'graph', 1)
  const isDirected = graph.some(({ key, value }) => key === 'directed' && value === '1')
  const labels = new Map<string, string>()
  const links: FileLink[] = []
  for (const { key, value, line } of graph) {
    if (typeof value === 'string') continue
    const field = (name: string): string => {
      const found = value.find((entry) => entry.key === name)?.value
      if (typeof found !== 'string') throw new GraphProblem(line, `${key} has no ${name}`)
      return found
    }
    if (key === 'node') {
      const id = field('id')
      const label = value.find((entry) => entry.key === 'label')?.value
      labels.set(id, typeof label === 'string' ? label : id)
    } else if (key === 'edge') {
      const latency = value.find((entry) => isLatencyName(entry.key))
      links.push({
        from: field('source'),
        to: field('target'),
        latency: typeof latency?.value === 'string' ? latencyOf(latency.value, latency.line) : undefined,
        isDirected,
        line,
      })
    }
  }
  const labelOf = (id: string): string => labels.get(id) ?? id
  return {
    nodes: [...labels.values()],
    links: links.map((link) => ({ ...link, from: labelOf(link.from), to: labelOf(link.to) })),
  }
}

function listAt(entries: readonly Entry[], key: string, line: number): readonly Entry[] {
  const found = entries.find((entry) => entry.key === key)?.value
  if (found === undefined || typeof found === 'string') throw new GraphProblem(line, `there is no ${key} [ … ]`)
  return found
}

function entriesOf(text: string): readonly Entry[] {
  // Comments stay as empty lines, so that lines keep their numbers.
  const code = text.replace(/^[ \t]*#.*$/gm, '')
  const tokens = code.matchAll(token)
  let [at, line] = [0, 1]
  const next = (): RegExpExecArray | undefined => {
    const { value, done } = tokens.next()
    if (done === true) return undefined
    for (; at < value.index; at++) if (code[at] === '\n') line++
    return value
  }
  const list = (isTop: boolean): readonly Entry[] => {
    const entries: Entry[] = []
    for (;;) {
      const found = next()
      if (found === undefined && !isTop) throw new GraphProblem(line, 'a "]" is missing at the end')
      if (found === undefined || found[2] === ']') return entries
      const [, , , key] = found
      if (key === undefined) throw new GraphProblem(line, `${found[0].slice(0, 80)} stands where a key is expected`)
      const begin = line
      const value = next()
      if (value === undefined || value[2] === ']') throw new GraphProblem(line, `${key.slice(0, 80)} has no value`)
      entries.push({ key, line: begin, value: value[2] === '[' ? list(false) : (value[1] ?? value[3]!) })
    }
  }
  return list(true)
}
