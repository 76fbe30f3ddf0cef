import type { Token } from 'markdown-it'

const predictionTag = /<(Predict|PredictResult)\b((?:[^>"]|"[^"]*")*?)\s*(\/?)>/g

/**
 * Rewrites `<Predict question="…" :options="…" :answer="…" />`, which decks also accept, to pass one `prediction`. A
 * `<PredictResult />` without props refers to the preceding question.
 */
export function expandPredictions(module: string, tokens: readonly Token[]): void {
  let latest: string | undefined
  for (const token of tokens.filter(({ type }) => type.startsWith('html_')))
    token.content = token.content.replace(predictionTag, (tag, name: string, attributes: string, end: string) => {
      const props = readProps(attributes)
      if (name === 'Predict') latest = props.get('prediction') ?? predictionFrom(module, props)
      return props.has('prediction') || latest === undefined ? tag : `<${name} :prediction="${latest}" ${end}>`
    })
}

/** Maps each prop to its value as an expression that can be placed inside double quotes. */
function readProps(attributes: string): ReadonlyMap<string, string> {
  return new Map(
    Array.from(attributes.matchAll(/(:?)([\w-]+)="([^"]*)"/g), ([, bound, name, value]) => [
      name!,
      bound === ':' ? value! : `'${value!.replace(/\s+/g, ' ').replace(/['\\]|&#39;|&apos;/g, '\\$&')}'`,
    ]),
  )
}

function predictionFrom(module: string, props: ReadonlyMap<string, string>): string {
  const fields = ['question', 'options', 'answer']
  const missing = fields.find((name) => !props.has(name))
  if (missing !== undefined)
    throw new Error(`<Predict> has no "${missing}". Pass question, :options, and :answer, or a single :prediction.`)
  const id = props.get('id') ?? `'${module}/' + ${props.get('question')}`
  return `{ id: ${id}, ${fields.map((name) => `${name}: ${props.get(name)}`).join(', ')} }`
}
