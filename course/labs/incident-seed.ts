/** Each student diagnoses a different run of an incident, which a personal seed selects. */

/** Lower seeds are reserved for slides and chapters, which show their answers. */
export const minIncidentSeed = 1000

/** Returns six random digits, which are easy to copy into a diagnosis. */
export const drawIncidentSeed = (): number => 100_000 + (crypto.getRandomValues(new Uint32Array(1))[0]! % 900_000)

/** Returns undefined unless the text is a seed that the labs accept. */
export function parseIncidentSeed(text: string): number | undefined {
  const seed = /^\d+$/.test(text.trim()) ? Number(text) : NaN
  return Number.isSafeInteger(seed) && seed >= minIncidentSeed ? seed : undefined
}

/** Returns the seed in a diagnosis's source code, if it states exactly one as a plain number. */
export function findSeed(sources: readonly string[]): number | undefined {
  const code = sources.join('\n').replaceAll(/\/\/.*|\/\*[^]*?(?:\*\/|$)/g, '')
  const values = Array.from(code.matchAll(/\bseed['"]?\s*:([^,}\n]*)/g), ([, value]) => value!.trim())
  return values.length === 1 && /^\d[\d_]*$/.test(values[0]!) ? Number(values[0]!.replaceAll('_', '')) : undefined
}

/** Goes beside the score of a lab with `assignsSeed`, because the same file earns nothing on another seed. */
export function describeScoreSeed(mainFile: string): string {
  const seed = findSeed([mainFile])
  const name = seed === undefined ? 'the seed in diagnosis()' : `seed ${seed}`
  return `This score is for ${name}. A class may require the seed that it assigned to you.`
}
